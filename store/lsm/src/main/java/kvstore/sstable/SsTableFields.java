package kvstore.sstable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.BitSet;
import kvstore.CorruptionException;
import kvstore.Limits;
import kvstore.codec.Crc32c;
import kvstore.codec.LittleEndian;
import kvstore.fields.FieldSink;
import kvstore.fields.FieldSplitter;
import kvstore.fields.FieldType;
import kvstore.fields.FixedLayout;
import kvstore.fields.ReadAhead;
import kvstore.fields.Validity;
import kvstore.io.Disk;
import kvstore.io.ReadFile;

/**
 * Splits a table, even a corrupt one, into labelled fields for inspection. {@link RawEntries} finds the entry
 * boundaries, resuming after corruption at the next entry listed in the index. {@link SsTableVerifier} and the chunk
 * checksums locate the corruption.
 */
public final class SsTableFields {
    private static final FixedLayout TAIL = FixedLayout.builder()
            .field(SsTableFormat.TAIL_CHUNK_SIZE, "chunk_size", FieldType.U32)
            .field(SsTableFormat.TAIL_CHECKSUM, "last checksum", FieldType.CHECKSUM)
            .end(SsTableFormat.TAIL_FOOTER);

    private static final FixedLayout FOOTER = FixedLayout.builder()
            .field(SsTableFormat.FOOTER_INDEX_OFFSET, "index_offset", FieldType.U64)
            .field(SsTableFormat.FOOTER_ENTRIES, "num_entries", FieldType.U32)
            .field(SsTableFormat.FOOTER_MAGIC, "magic", FieldType.MAGIC)
            .end(SsTableFormat.FOOTER_BYTES);

    private static final Validity OK = Validity.intact("ok");

    private final Path path;
    private final ReadFile file;
    private final FieldSplitter splitter;
    private final long size;
    private final ReadAhead stored;
    private final BitSet damagedChunks = new BitSet();
    private final Crc32c crc = new Crc32c();
    private final byte[] piece = new byte[SsTableFormat.CHUNK_BYTES];

    private SsTableFields(Path path, ReadFile file, FieldSplitter splitter) throws IOException {
        this.path = path;
        this.file = file;
        this.splitter = splitter;
        this.size = file.size();
        this.stored = new ReadAhead(file, size);
    }

    /**
     * Splits a possibly corrupt table into fields and passes them to the sink.
     *
     * @param file the open table, which this method does not close
     * @return the validity of an intact table
     * @throws CorruptionException if the table is corrupt, after all fields have been emitted
     */
    public static Validity split(Disk disk, Path path, ReadFile file, FieldSink sink) throws IOException {
        FieldSplitter splitter = new FieldSplitter(sink);
        long entries = 0;
        try {
            entries = SsTableVerifier.verify(disk, path);
        } catch (CorruptionException e) {
            splitter.damage(e);
        }
        new SsTableFields(path, file, splitter).split();
        splitter.finish();
        return Validity.intact(entries + (entries == 1 ? " entry" : " entries"));
    }

    private void split() throws IOException {
        long footerOffset = size - SsTableFormat.FOOTER_BYTES;
        if (footerOffset < 0) {
            splitter.part("bytes that are no table");
            splitter.bytesTo(size, "bytes", Validity.none());
            return;
        }
        byte[] bytes = new byte[SsTableFormat.FOOTER_BYTES];
        file.read(footerOffset, bytes, 0, bytes.length);
        long checksummedBytes = SsTableFormat.checkedBytes(size);
        boolean hasValidSize = checksummedBytes >= 0;
        long end = hasValidSize ? checksummedBytes : footerOffset;
        long claimed = Footer.decode(bytes, 0).indexOffset();
        long dataEnd = claimed >= 0 && claimed <= end ? claimed : end;
        if (hasValidSize) {
            checkChunks(checksummedBytes);
        }
        splitData(dataEnd, end);
        splitIndex(end);
        splitter.part("checksum block");
        if (hasValidSize) {
            splitChecksums(checksummedBytes);
        }
        splitter.bytesTo(footerOffset, "bytes", Validity.damaged("no table has a size of " + size + " bytes"));
        splitter.part("footer");
        splitter.fields(FOOTER, SsTableFormat.FOOTER_BYTES);
    }

    private void checkChunks(long checksummedBytes) throws IOException {
        for (long at = 0; at < checksummedBytes; at += SsTableFormat.CHUNK_BYTES) {
            int chunk = (int) (at / SsTableFormat.CHUNK_BYTES);
            if (checksumOf(chunk, checksummedBytes)
                    != stored.getInt(checksummedBytes + (long) chunk * SsTableFormat.CHECKSUM_BYTES)) {
                damagedChunks.set(chunk);
                splitter.mark(at, Validity.damaged("a chunk begins here whose checksum is wrong"));
            }
        }
    }

    private int checksumOf(int chunk, long checksummedBytes) throws IOException {
        long start = (long) chunk * SsTableFormat.CHUNK_BYTES;
        int length = (int) Math.min(SsTableFormat.CHUNK_BYTES, checksummedBytes - start);
        file.read(start, piece, 0, length);
        return crc.of(piece, 0, length);
    }

    private void splitData(long dataEnd, long indexEnd) throws IOException {
        RawEntries entries = new RawEntries(path, file, dataEnd, indexEnd);
        for (long number = 1; ; number++) {
            try {
                if (!entries.next()) {
                    return;
                }
                splitter.part("data block: entry " + number);
                splitEntry(entries);
            } catch (CorruptionException e) {
                entries.resume();
                splitter.part("data block: no entry");
                splitter.bytesTo(entries.nextPosition(), "bytes", Validity.damaged(e));
            }
        }
    }

    private void splitEntry(RawEntries entries) throws IOException {
        splitter.field(SsTableFormat.LENGTH_BYTES, "key_len", FieldType.U32);
        splitter.field(entries.keyLength(), "key", FieldType.TEXT);
        String remark = entries.isTombstone() ? "a tombstone" : entries.valueLength() == 0 ? "an empty value" : "";
        splitter.field(SsTableFormat.LENGTH_BYTES, "val_len", FieldType.U32, remark);
        splitter.field(entries.valueLength(), "value", FieldType.TEXT);
    }

    private void splitIndex(long end) throws IOException {
        ReadAhead index = new ReadAhead(file, end);
        for (long number = 1; splitter.position() < end; number++) {
            long remaining = end - splitter.position();
            int keyLength = remaining < SsTableFormat.MIN_INDEX_ENTRY_BYTES ? 0 : index.getInt(splitter.position());
            boolean fits = keyLength > 0
                    && keyLength <= Math.min(Limits.MAX_KEY_BYTES, remaining - SsTableFormat.INDEX_OVERHEAD_BYTES);
            if (!fits) {
                splitter.part("index block: no entry");
                splitter.bytesTo(end, "bytes", Validity.damaged("no index entry"));
                return;
            }
            splitter.part("index block: entry " + number);
            splitter.field(SsTableFormat.LENGTH_BYTES, "key_len", FieldType.U32);
            splitter.field(keyLength, "key", FieldType.TEXT);
            splitter.field(SsTableFormat.OFFSET_BYTES, "offset", FieldType.U64);
        }
    }

    private void splitChecksums(long checksummedBytes) throws IOException {
        Crc32c last = new Crc32c();
        byte[] number = new byte[Integer.BYTES];
        int chunks = (int) SsTableFormat.chunks(checksummedBytes);
        for (int chunk = 0; chunk < chunks; chunk++) {
            LittleEndian.putInt(number, 0, stored.getInt(splitter.position()));
            last.update(number, 0, number.length);
            splitter.mark(splitter.position(), validity(chunk, checksummedBytes));
            splitter.field(SsTableFormat.CHECKSUM_BYTES, "chunk checksum", FieldType.CHECKSUM);
        }
        byte[] tail = new byte[SsTableFormat.TAIL_BYTES];
        file.read(splitter.position(), tail, 0, tail.length);
        last.update(tail, SsTableFormat.TAIL_CHUNK_SIZE, Integer.BYTES);
        last.update(tail, SsTableFormat.TAIL_FOOTER, SsTableFormat.FOOTER_BYTES);
        boolean isIntact = LittleEndian.getInt(tail, SsTableFormat.TAIL_CHECKSUM) == last.value();
        splitter.mark(
                splitter.position() + SsTableFormat.TAIL_CHECKSUM,
                isIntact ? OK : Validity.damaged("computed " + Crc32c.toString(last.value())));
        splitter.fields(TAIL, SsTableFormat.TAIL_FOOTER);
    }

    private Validity validity(int chunk, long checksummedBytes) throws IOException {
        return damagedChunks.get(chunk)
                ? Validity.damaged("computed " + Crc32c.toString(checksumOf(chunk, checksummedBytes)))
                : OK;
    }
}
