package kvstore.etcd.mvcc;

import com.google.protobuf.ByteString;
import java.util.Comparator;
import kvstore.KeyRange;

/**
 * A key range in etcd's notation.
 *
 * @param key the inclusive start
 * @param end the exclusive end; empty to select only {@code key}; a single zero byte for no upper bound
 */
public record KeySpan(ByteString key, ByteString end) {
    public static final Comparator<ByteString> KEY_ORDER = KeySpan::compare;

    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

    public static final KeySpan ALL = new KeySpan(ZERO, ZERO);

    /** Unsigned lexicographic order. Protobuf's comparator iterates byte by byte, which is slow for long prefixes. */
    private static int compare(ByteString a, ByteString b) {
        int index = a.asReadOnlyByteBuffer().mismatch(b.asReadOnlyByteBuffer());
        return index < 0 || index == Math.min(a.size(), b.size())
                ? Integer.compare(a.size(), b.size())
                : Byte.compareUnsigned(a.byteAt(index), b.byteAt(index));
    }

    public static KeySpan only(ByteString key) {
        return new KeySpan(key, ByteString.EMPTY);
    }

    /** Returns the span of all keys with a prefix, which must not be empty. */
    public static KeySpan prefix(ByteString prefix) {
        byte[] end = KeyRange.prefix(prefix.toByteArray()).to();
        return new KeySpan(prefix, end == null ? ZERO : ByteString.copyFrom(end));
    }

    /** Returns the part of this span, which must be a range, after a key. */
    public KeySpan after(ByteString last) {
        return new KeySpan(last.concat(ZERO), end);
    }

    public boolean isSingleKey() {
        return end.isEmpty();
    }

    boolean isUnbounded() {
        return end.equals(ZERO);
    }

    public boolean isEmpty() {
        return !contains(key);
    }

    public boolean contains(ByteString other) {
        return isSingleKey()
                ? key.equals(other)
                : KEY_ORDER.compare(other, key) >= 0 && (isUnbounded() || KEY_ORDER.compare(other, end) < 0);
    }

    boolean overlaps(KeySpan other) {
        return !isEmpty() && !other.isEmpty() && (contains(other.key) || other.contains(key));
    }

    /** Converts this span for a permission check. An empty span counts as its first key. */
    public KeyRange toKeyRange() {
        return isSingleKey() || isEmpty()
                ? KeyRange.only(key.toByteArray())
                : KeyRange.of(key.toByteArray(), isUnbounded() ? null : end.toByteArray());
    }
}
