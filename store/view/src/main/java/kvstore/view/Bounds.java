package kvstore.view;

import kvstore.KeyRange;
import kvstore.Limits;

/**
 * The stored keys of a map or submap.
 *
 * @param keys the keys that the map may contain
 * @param closed the same range with both endpoints included, because a submap may repeat an exclusive bound
 */
record Bounds(KeyRange keys, KeyRange closed) {
    /** Returns the keys that follow a key in the given direction. */
    static KeyRange after(byte[] key, boolean inclusive, boolean descending) {
        byte[] bound = inclusive == descending ? KeyRange.only(key).to() : key;
        return descending ? KeyRange.of(null, bound) : KeyRange.of(bound, null);
    }

    /** Returns the bounds of the submap that follows a key in the given direction. */
    Bounds narrow(byte[] key, boolean inclusive, boolean descending) {
        return new Bounds(
                keys.intersection(after(key, inclusive, descending)),
                closed.intersection(after(key, true, descending)));
    }

    /** Returns the bounds of the submap whose keys start with a prefix. */
    Bounds withPrefix(byte[] prefix) {
        return within(KeyRange.prefix(prefix));
    }

    /** Returns the bounds of the submap that follows all keys with a prefix in the given direction. */
    Bounds fromPrefix(byte[] prefix, boolean inclusive, boolean descending) {
        byte[] bound = inclusive == descending ? KeyRange.prefix(prefix).to() : prefix;
        if (bound == null) { // no key follows those with this prefix
            return descending ? this : within(KeyRange.of(prefix, prefix));
        }
        return within(descending ? KeyRange.of(null, bound) : KeyRange.of(bound, null));
    }

    private Bounds within(KeyRange range) {
        return new Bounds(keys.intersection(range), closed.intersection(range));
    }

    /** Returns whether the key is in range and has a length that a store accepts. */
    boolean mayContain(byte[] key) {
        return key.length > 0 && key.length <= Limits.MAX_KEY_BYTES && keys.contains(key);
    }

    /** Returns the key if it is valid as a new key or as an inclusive bound, or else as an exclusive bound. */
    byte[] check(byte[] key, boolean inclusive) {
        if (!(inclusive ? keys : closed).contains(key)) {
            throw new IllegalArgumentException(
                    KeyRange.only(key).describe() + " is outside the submap, which has " + keys.describe());
        }
        return key;
    }
}
