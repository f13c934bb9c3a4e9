package kvstore;

import java.util.Arrays;
import kvstore.codec.Printable;
import org.jspecify.annotations.Nullable;

/**
 * A range of keys. The lower bound is inclusive, the upper one exclusive; {@code null} means no bound. Immutable, with
 * copied arrays.
 */
public final class KeyRange {
    /** The smallest key. */
    private static final byte[] FIRST_KEY = {0};

    private static final KeyRange ALL = new KeyRange(null, null);

    /** A range without keys. */
    private static final KeyRange NONE = new KeyRange(FIRST_KEY, FIRST_KEY);

    private static final int DESCRIBED_BYTES = 64;

    private final byte @Nullable [] from;
    private final byte @Nullable [] to;

    private KeyRange(byte @Nullable [] from, byte @Nullable [] to) {
        this.from = from;
        this.to = to;
    }

    /** Returns the range of all keys. */
    public static KeyRange all() {
        return ALL;
    }

    /**
     * Returns the range from {@code from}, inclusive, to {@code to}, exclusive.
     *
     * @throws IllegalArgumentException if {@code from} is after {@code to}; equal bounds are an empty range
     */
    public static KeyRange of(byte @Nullable [] from, byte @Nullable [] to) {
        if (from != null && to != null && Arrays.compareUnsigned(from, to) > 0) {
            throw new IllegalArgumentException("a range must not end before it starts: from=" + Arrays.toString(from)
                    + ", to=" + Arrays.toString(to));
        }
        return new KeyRange(from == null ? null : from.clone(), to == null ? null : to.clone());
    }

    /** Returns the range of all keys with this prefix. An empty prefix means every key. */
    public static KeyRange prefix(byte[] prefix) {
        return new KeyRange(prefix.clone(), firstAfterPrefix(prefix));
    }

    /** Returns the range that contains only this key. */
    public static KeyRange only(byte[] key) {
        return new KeyRange(key.clone(), Arrays.copyOf(key, key.length + 1));
    }

    /** The lower bound, or {@code null}. */
    public byte @Nullable [] from() {
        return from == null ? null : from.clone();
    }

    /** The upper bound, or {@code null}. */
    public byte @Nullable [] to() {
        return to == null ? null : to.clone();
    }

    public boolean contains(byte[] key) {
        return (from == null || Arrays.compareUnsigned(key, from) >= 0)
                && (to == null || Arrays.compareUnsigned(key, to) < 0);
    }

    /** Returns whether the range cannot contain any key. */
    public boolean isEmpty() {
        return to != null && Arrays.compareUnsigned(start(), to) >= 0;
    }

    /** Returns the key if the range contains {@linkplain #only only that key}, and otherwise {@code null}. */
    public byte @Nullable [] onlyKey() {
        boolean single = from != null
                && to != null
                && from.length > 0
                && from.length <= Limits.MAX_KEY_BYTES
                && to.length == from.length + 1
                && to[from.length] == 0
                && Arrays.equals(from, 0, from.length, to, 0, from.length);
        return single ? from() : null;
    }

    /** Returns the keys of this range that are greater than a key, such as the last one of the previous page. */
    public KeyRange after(byte[] key) {
        return intersection(new KeyRange(only(key).to, null));
    }

    /** Returns the keys of this range that are less than a key, for the next page of a descending scan. */
    public KeyRange before(byte[] key) {
        return intersection(of(null, key));
    }

    /** Returns the keys that are in both ranges. */
    public KeyRange intersection(KeyRange other) {
        KeyRange both = new KeyRange(startsBefore(other) ? other.from : from, endsBefore(other) ? to : other.to);
        return both.isEmpty() ? NONE : both;
    }

    /** Returns the smallest key at or after the lower bound. The caller must not modify the array. */
    byte[] start() {
        return from == null || from.length == 0 ? FIRST_KEY : from;
    }

    private boolean startsBefore(KeyRange other) {
        return Arrays.compareUnsigned(start(), other.start()) < 0;
    }

    private boolean endsBefore(KeyRange other) {
        return to != null && (other.to == null || Arrays.compareUnsigned(to, other.to) < 0);
    }

    /** Describes the range for a message, such as {@code the key "a"} or {@code the range from "a" to "b"}. */
    public String describe() {
        byte[] key = onlyKey();
        return key != null
                ? "the key " + quoted(key)
                : "the range from " + (from == null ? "the start" : quoted(from)) + " to "
                        + (to == null ? "the end" : quoted(to));
    }

    private static String quoted(byte[] key) {
        String shown = Printable.of(key, 0, Math.min(key.length, DESCRIBED_BYTES));
        return '"' + shown + (key.length > DESCRIBED_BYTES ? "…" : "") + '"';
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof KeyRange range && Arrays.equals(from, range.from) && Arrays.equals(to, range.to);
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(from) + Arrays.hashCode(to);
    }

    @Override
    public String toString() {
        return "KeyRange[" + Arrays.toString(from) + ", " + Arrays.toString(to) + ")";
    }

    /**
     * Increments the prefix's last byte that is not 0xFF and truncates after it. Returns {@code null} if all bytes are
     * 0xFF.
     */
    private static byte @Nullable [] firstAfterPrefix(byte[] prefix) {
        for (int last = prefix.length - 1; last >= 0; last--) {
            if (prefix[last] != (byte) 0xFF) {
                byte[] bound = Arrays.copyOf(prefix, last + 1);
                bound[last]++;
                return bound;
            }
        }
        return null;
    }
}
