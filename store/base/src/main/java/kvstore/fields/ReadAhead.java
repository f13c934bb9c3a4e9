package kvstore.fields;

import java.io.IOException;
import kvstore.codec.LittleEndian;
import kvstore.io.ReadFile;

/** A read-ahead buffer for reading integers from a file in ascending offset order. */
public final class ReadAhead {
    private static final int STEP_BYTES = 64 << 10;

    private final ReadFile file;
    private final long end;
    private final byte[] bytes = new byte[STEP_BYTES];
    private long start;
    private int length;

    /** @param end the offset at which reading stops */
    public ReadAhead(ReadFile file, long end) {
        this.file = file;
        this.end = end;
    }

    public int getInt(long offset) throws IOException {
        return LittleEndian.getInt(bytes, at(offset, Integer.BYTES));
    }

    private int at(long offset, int needed) throws IOException {
        if (offset < start || offset + needed > start + length) {
            length = 0;
            int read = (int) Math.min(STEP_BYTES, end - offset);
            file.read(offset, bytes, 0, read);
            start = offset;
            length = read;
        }
        return (int) (offset - start);
    }
}
