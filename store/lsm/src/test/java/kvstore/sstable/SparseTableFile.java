package kvstore.sstable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import kvstore.io.Disk;
import kvstore.io.ForwardingDisk;
import kvstore.io.ReadFile;

/** A table file of several gigabytes, of which only the last chunk, the checksums and the footer exist. */
final class SparseTableFile implements ReadFile {
    private final long start;
    private final ByteBuffer stored;

    private SparseTableFile(long start, byte[] chunk) {
        this.start = start;
        long end = start + chunk.length;
        int tail = chunk.length + Math.toIntExact(SsTableFormat.chunks(end)) * SsTableFormat.CHECKSUM_BYTES;
        stored = ByteBuffer.allocate(tail + SsTableFormat.TAIL_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        CRC32C crc = new CRC32C();
        crc.update(chunk);
        stored.put(chunk).putInt(tail - SsTableFormat.CHECKSUM_BYTES, (int) crc.getValue());
        stored.putInt(tail + SsTableFormat.TAIL_CHUNK_SIZE, SsTableFormat.CHUNK_BYTES);
        byte[] bytes = stored.array();
        new Footer(end, 0).encode(bytes, tail + SsTableFormat.TAIL_FOOTER);
        crc.reset();
        crc.update(bytes, chunk.length, tail + SsTableFormat.TAIL_CHECKSUM - chunk.length);
        crc.update(bytes, tail + SsTableFormat.TAIL_FOOTER, SsTableFormat.FOOTER_BYTES);
        stored.putInt(tail + SsTableFormat.TAIL_CHECKSUM, (int) crc.getValue());
    }

    /** Opens a file whose last chunk begins at the chunk boundary {@code start}. */
    static ChecksummedFile open(long start, byte[] chunk) throws IOException {
        Disk sparse = new ForwardingDisk(Tables.DISK) {
            @Override
            public ReadFile openRead(Path path) {
                return new SparseTableFile(start, chunk);
            }
        };
        return ChecksummedFile.open(sparse, Path.of("sparse"));
    }

    @Override
    public void read(long position, byte[] bytes, int offset, int length) {
        stored.get(Math.toIntExact(position - start), bytes, offset, length);
    }

    @Override
    public long size() {
        return start + stored.capacity();
    }

    @Override
    public void close() {}
}
