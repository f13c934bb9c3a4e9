package kvstore.fields;

/**
 * A labelled byte range of a file.
 *
 * @param offset the file offset of the first byte
 * @param length the number of bytes, at least one
 * @param name such as {@code payload length}
 * @param type how the bytes are decoded
 * @param note a remark, such as {@code a tombstone}; may be empty
 * @param validity the result of validating the bytes, if they can be validated on their own
 */
public record Field(long offset, long length, String name, FieldType type, String note, Validity validity) {
    public Field {
        if (offset < 0 || length < 1) {
            throw new IllegalArgumentException(
                    "a field needs a valid offset and at least one byte: offset=" + offset + ", length=" + length);
        }
    }

    /** Returns the offset after the last byte. */
    public long end() {
        return offset + length;
    }
}
