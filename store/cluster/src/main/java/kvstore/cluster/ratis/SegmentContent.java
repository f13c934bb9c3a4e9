package kvstore.cluster.ratis;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import kvstore.codec.Crc32c;
import kvstore.codec.Varint;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/**
 * The result of scanning a Ratis log segment: the number of intact entries, and what follows them.
 *
 * <p><b>Format.</b>
 *
 * <pre>
 * RaftLog1                            8 bytes, fsynced before the first entry is written
 * length   varint                     of the entry in bytes, never 0
 * entry    a LogEntryProto of Ratis
 * crc32c   u32, big-endian            of length and entry
 * length, entry, crc32c, …            the next entries, without gaps
 * 00 00 00 …                          preallocated space, 2 MB at a time
 * </pre>
 *
 * <p><b>Durability.</b> Ratis writes one or more entries and then fsyncs the file. Until then, a power loss may drop
 * any part of the written data, even if intact entries follow, and {@code kill -9} may cut a write at a page boundary.
 * Either way the lost part reads as zeros, or the file ends early. A <i>torn</i> entry therefore lacks at least one
 * whole sector, or everything from its checksum on. An entry with wrong bytes but no such gap is <i>corrupt</i>.
 *
 * <p>A failing disk can also return zeros for fsynced entries. {@link Watermark} detects that case.
 *
 * @param entries the number of intact entries at the start of the file
 * @param end the offset after those entries
 */
record SegmentContent(long entries, int end, Rest rest) {
    /** What follows the intact entries. */
    enum Rest {
        NOTHING,
        TORN,
        DAMAGED
    }

    private static final byte[] HEADER = "RaftLog1".getBytes(US_ASCII);
    private static final int CHECKSUM_BYTES = 4;

    /** The smallest unit that a disk writes. */
    private static final int SECTOR_BYTES = 512;

    static SegmentContent of(byte[] file) {
        int header = Math.min(HEADER.length, file.length);
        if (header < HEADER.length || !Arrays.equals(file, 0, header, HEADER, 0, header)) {
            // The header is fsynced before the first entry is written, so without it the file is either empty or
            // corrupt.
            boolean begun = isZero(file, header, file.length);
            return new SegmentContent(0, 0, begun ? Rest.NOTHING : Rest.DAMAGED);
        }
        Crc32c checksum = new Crc32c();
        long entries = 0;
        int end = header;
        for (int next = endOfEntry(file, end, checksum); next > 0; next = endOfEntry(file, end, checksum)) {
            end = next;
            entries++;
        }
        return new SegmentContent(entries, end, restOf(file, end));
    }

    /** Returns the term of the entry at a 0-based position in the file. The entry must be intact. */
    static long termOf(byte[] file, long before) throws IOException {
        Crc32c checksum = new Crc32c();
        int start = HEADER.length;
        for (long i = 0; i < before; i++) {
            start = endOfEntry(file, start, checksum);
        }
        return LogEntryProto.parseDelimitedFrom(new ByteArrayInputStream(file, start, file.length - start))
                .getTerm();
    }

    /** Returns the end offset of the entry at {@code start}, or -1 if there is no intact entry. */
    private static int endOfEntry(byte[] file, int start, Crc32c checksum) {
        int length = Varint.get(file, start, file.length);
        long end = start + (long) Varint.size(Math.max(0, length)) + length;
        if (length <= 0 || end + CHECKSUM_BYTES > file.length) {
            return -1;
        }
        boolean sound = ByteBuffer.wrap(file).getInt((int) end) == checksum.of(file, start, (int) end - start);
        return sound ? (int) end + CHECKSUM_BYTES : -1;
    }

    private static Rest restOf(byte[] file, int start) {
        if (isZero(file, start, file.length)) {
            return Rest.NOTHING;
        }
        int length = Varint.get(file, start, file.length);
        long end = start + (length < 0 ? Varint.MAX_BYTES : (long) Varint.size(length) + length + CHECKSUM_BYTES);
        boolean torn = end > file.length || isZero(file, (int) end - CHECKSUM_BYTES, file.length);
        for (int sector = start - start % SECTOR_BYTES; !torn && sector < end; sector += SECTOR_BYTES) {
            torn = isZero(file, Math.max(start, sector), Math.min(sector + SECTOR_BYTES, file.length));
        }
        return torn ? Rest.TORN : Rest.DAMAGED;
    }

    private static boolean isZero(byte[] file, int from, int to) {
        for (int i = from; i < to; i++) {
            if (file[i] != 0) {
                return false;
            }
        }
        return true;
    }
}
