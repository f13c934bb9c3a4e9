package kvstore.admin.inspect;

import java.io.IOException;
import java.util.Arrays;
import kvstore.fields.Field;
import kvstore.io.ReadFile;

/** A read-ahead buffer for the bytes of fields, which are requested in file order. */
final class FieldBytes {
    private static final int STEP_BYTES = 64 << 10;

    private final ReadFile file;
    private final long size;
    private final byte[] bytes = new byte[STEP_BYTES];
    private long start;
    private int length;

    FieldBytes(ReadFile file) throws IOException {
        this.file = file;
        this.size = file.size();
    }

    /** Returns the file's size at construction. */
    long fileBytes() {
        return size;
    }

    /**
     * Returns a slice of a field.
     *
     * @param from the offset within the field
     * @param most the maximum length
     */
    byte[] of(Field field, long from, int most) throws IOException {
        long offset = field.offset() + from;
        int wanted = (int) Math.min(most, field.end() - offset);
        if (offset + wanted > size) { // past the end of the file, the buffer holds stale bytes
            throw new IllegalStateException(
                    "a field extends past the end of its file: end=" + field.end() + ", size=" + size);
        }
        if (offset < start || offset + wanted > start + length) {
            load(offset);
        }
        int at = (int) (offset - start);
        return Arrays.copyOfRange(bytes, at, at + wanted);
    }

    private void load(long offset) throws IOException {
        length = 0;
        int read = (int) Math.min(STEP_BYTES, size - offset);
        file.read(offset, bytes, 0, read);
        start = offset;
        length = read;
    }
}
