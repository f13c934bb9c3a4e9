package kvstore.internal;

import java.util.Arrays;
import kvstore.KeyRange;

/** Operations on ranges that the API does not offer. */
final class KeyRanges {
    /** A range without keys. */
    static final KeyRange NONE = KeyRange.of(new byte[] {0}, new byte[] {0});

    private KeyRanges() {}

    /** Returns the smallest key at or after the lower bound. */
    static byte[] start(KeyRange range) {
        byte[] from = range.from();
        return from == null || from.length == 0 ? new byte[] {0} : from;
    }

    /** Returns the smallest range that contains both ranges. */
    static KeyRange span(KeyRange one, KeyRange other) {
        KeyRange first = Arrays.compareUnsigned(start(one), start(other)) < 0 ? one : other;
        byte[] end = one.to();
        byte[] otherEnd = other.to();
        if (end == null || otherEnd == null) {
            return KeyRange.of(first.from(), null);
        }
        return KeyRange.of(first.from(), Arrays.compareUnsigned(end, otherEnd) < 0 ? otherEnd : end);
    }
}
