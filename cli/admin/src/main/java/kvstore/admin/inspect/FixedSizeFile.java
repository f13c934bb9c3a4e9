package kvstore.admin.inspect;

import java.io.IOException;
import kvstore.io.ReadFile;

/**
 * A view of a file with a fixed size, so that the parser and the renderer agree even if the file is being appended to.
 * Closing the view does not close the file.
 */
record FixedSizeFile(ReadFile file, long size) implements ReadFile {
    static FixedSizeFile of(ReadFile file) throws IOException {
        return new FixedSizeFile(file, file.size());
    }

    @Override
    public void read(long position, byte[] bytes, int offset, int length) throws IOException {
        file.read(position, bytes, offset, length);
    }

    @Override
    public void checkReadable() throws IOException {
        file.checkReadable();
    }

    @Override
    public boolean isCold() {
        return file.isCold();
    }

    @Override
    public void close() {}
}
