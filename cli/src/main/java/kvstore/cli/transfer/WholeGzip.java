package kvstore.cli.transfer;

import java.io.IOException;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.apache.commons.io.input.BoundedInputStream;

/** Decompresses a gzip file whose last member must end the file. The JDK takes a corrupt header of a later member for the end. */
final class WholeGzip extends GZIPInputStream {
    private static final int TRAILER_BYTES = 8;

    private final BoundedInputStream file;

    /** The file offset after the inflater's input. */
    private long filledBytes;

    WholeGzip(BoundedInputStream file, int bufferBytes) throws IOException {
        super(file, bufferBytes);
        this.file = file;
    }

    @Override
    protected void fill() throws IOException {
        super.fill();
        filledBytes = file.getCount();
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        int count = super.read(bytes, offset, length);
        if (count < 0 && (file.getCount() != filledBytes - inf.getRemaining() + TRAILER_BYTES || file.read() >= 0)) {
            throw new ZipException("other bytes follow the last intact member");
        }
        return count;
    }
}
