package kvstore.codec;

import java.util.Arrays;
import kvstore.codec.Operations.Kind;

/**
 * A zero-copy cursor over encoded {@link Operations}. Keys and values are exposed as offsets into the array.
 *
 * <pre>{@code
 * cursor.reset(operations);
 * while (cursor.next()) { … cursor.keyOffset() … }
 * if (cursor.malformed()) { … }
 * }</pre>
 *
 * <p>The input need not be valid: the cursor stops at invalid bytes and reports {@link #malformed}. A cursor that is
 * reused through {@code reset} allocates nothing.
 */
public final class OperationCursor {
    private static final byte[] NO_BYTES = {};

    private byte[] bytes = NO_BYTES;
    private int at;
    private int end;
    private Kind kind = Kind.PUT;
    private boolean malformed;
    private int keyOffset;
    private int keyLength;
    private int valueOffset;
    private int valueLength;

    public OperationCursor reset(Operations operations) {
        return reset(operations.array(), 0, operations.byteSize());
    }

    public OperationCursor reset(byte[] bytes, int offset, int length) {
        this.bytes = bytes;
        this.at = offset;
        this.end = offset + length;
        this.malformed = false;
        return this;
    }

    /** Drops the reference to the operations, so that a reused cursor does not keep a large batch on the heap. */
    public void release() {
        var _ = reset(NO_BYTES, 0, 0);
    }

    /** Advances to the next operation. Returns {@code false} at the end, or if the operation is malformed. */
    public boolean next() {
        if (malformed || at == end) {
            return false;
        }
        Kind decoded = Kind.of(bytes[at]);
        if (decoded == null) {
            malformed = true;
            return false;
        }
        kind = decoded;
        keyLength = Varint.get(bytes, at + 1, end);
        keyOffset = at + 1 + Varint.size(Math.max(keyLength, 0));
        if (keyLength <= 0 || keyLength > end - keyOffset) {
            malformed = true;
            return false;
        }
        valueOffset = keyOffset + keyLength;
        valueLength = 0;
        if (decoded.hasValue()) {
            int length = Varint.get(bytes, valueOffset, end);
            valueOffset += Varint.size(Math.max(length, 0));
            if (length < 0 || length > end - valueOffset) {
                malformed = true;
                return false;
            }
            valueLength = length;
        }
        at = valueOffset + valueLength;
        return true;
    }

    /** Returns whether the cursor stopped early at a malformed operation. */
    public boolean malformed() {
        return malformed;
    }

    /** Returns the array offset of the first byte not yet consumed. */
    public int offset() {
        return at;
    }

    /** Returns the number of bytes not yet consumed. */
    public int remaining() {
        return end - at;
    }

    public byte[] bytes() {
        return bytes;
    }

    public Kind kind() {
        return kind;
    }

    /**
     * Returns whether the operation is a delete. To handle every kind of operation, switch on {@link #kind} instead.
     */
    public boolean isDelete() {
        return kind == Kind.DELETE;
    }

    public int keyOffset() {
        return keyOffset;
    }

    public int keyLength() {
        return keyLength;
    }

    public int valueOffset() {
        return valueOffset;
    }

    /** Returns the length of the value, or 0 for a delete. */
    public int valueLength() {
        return valueLength;
    }

    /** Returns a copy of the key. */
    public byte[] key() {
        return Arrays.copyOfRange(bytes, keyOffset, keyOffset + keyLength);
    }

    /** Returns a copy of the value. */
    public byte[] value() {
        return Arrays.copyOfRange(bytes, valueOffset, valueOffset + valueLength);
    }
}
