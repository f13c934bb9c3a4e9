package kvstore.table;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import kvstore.CorruptionException;
import kvstore.codec.Crc32c;
import kvstore.io.Closing;
import kvstore.io.Disk;
import kvstore.io.ReadFile;

/** An open table file. The footer is read and verified on open, and the other sections on demand. Thread-safe. */
final class TableFile implements Closeable {
    private final Path path;
    private final ReadFile file;
    private final TableFooter footer;
    private final long size;

    private TableFile(Path path, ReadFile file, TableFooter footer) throws IOException {
        this.path = path;
        this.file = file;
        this.footer = footer;
        this.size = file.size();
    }

    /** Opens a file for a one-time read of all or part of it. */
    static TableFile open(Disk disk, Path path) throws IOException {
        ReadFile file = disk.openRead(path);
        try {
            return new TableFile(path, file, TableFooter.read(path, file));
        } catch (IOException | RuntimeException | Error e) {
            Closing.after(e, file);
            throw e;
        }
    }

    /** Wraps an already open file. The footer is not validated. */
    static TableFile over(Path path, ReadFile file, TableFooter footer) throws IOException {
        return new TableFile(path, file, footer);
    }

    /** Reopens the file for frequent reads. The caller must still close this instance. */
    TableFile reopenImmutable(Disk disk) throws IOException {
        ReadFile again = disk.openImmutable(path);
        try {
            return new TableFile(path, again, footer);
        } catch (IOException | RuntimeException | Error e) {
            Closing.after(e, again);
            throw e;
        }
    }

    Path path() {
        return path;
    }

    TableFooter footer() {
        return footer;
    }

    long sizeBytes() {
        return size;
    }

    TableProperties readProperties() throws IOException {
        long start = footer.propertiesOffset();
        byte[] bytes = section(start, size - TableFormat.FOOTER_BYTES, footer.propertiesChecksum(), "properties");
        return TableProperties.decode(path, start, bytes);
    }

    /** Reads the filter of format 2, or the directory of format 3. */
    byte[] readFirstSection(String name) throws IOException {
        return section(footer.filterOffset(), footer.indexOffset(), footer.filterChecksum(), name);
    }

    byte[] readTopIndex() throws IOException {
        return section(footer.indexOffset(), footer.propertiesOffset(), footer.indexChecksum(), "index");
    }

    byte[] readIndex(PartitionHandle partition) throws IOException {
        return section(partition.offset(), partition.end(), partition.checksum(), "index");
    }

    byte[] readPage(long offset, int bytes, int checksum) throws IOException {
        return section(offset, offset + bytes, checksum, "filter");
    }

    /** Reads raw bytes, which the caller must verify before using them. */
    void readUnchecked(long offset, byte[] bytes, int at, int length) throws IOException {
        file.read(offset, bytes, at, length);
    }

    /** See {@link ReadFile#isCold}. */
    boolean isCold() {
        return file.isCold();
    }

    /** Throws if an I/O error, rather than corruption, explains why bytes failed verification. */
    void checkReadable() throws IOException {
        file.checkReadable();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    private byte[] section(long start, long end, int checksum, String name) throws IOException {
        byte[] bytes = new byte[(int) (end - start)];
        file.read(start, bytes, 0, bytes.length);
        int computed = new Crc32c().of(bytes, 0, bytes.length);
        if (computed != checksum) {
            file.checkReadable();
            throw new CorruptionException(
                    path,
                    start,
                    "the " + name + " up to offset " + end + " with checksum " + Crc32c.toString(checksum),
                    "checksum " + Crc32c.toString(computed));
        }
        return bytes;
    }
}
