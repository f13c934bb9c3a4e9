package kvstore.admin.inspect;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.zip.InflaterInputStream;
import java.util.zip.ZipException;
import kvstore.CorruptionException;
import kvstore.UnsupportedFormatException;
import kvstore.codec.Crc32c;
import kvstore.codec.Printable;
import kvstore.fields.Field;
import kvstore.fields.FieldSink;
import kvstore.fields.FieldSplitter;
import kvstore.fields.FieldType;
import kvstore.fields.Validity;
import kvstore.io.ReadFile;

/**
 * Splits a compressed table of week 3 into fields. It follows docs/formats/compressed-table.md and shares no code with the
 * week, so it can judge the files that a student's code has written.
 */
final class CompressedTableFields {
    private static final int MAGIC = 0x5A54564B;
    private static final int DEFLATED = 1;
    private static final int UNCOMPRESSED = 2;
    private static final int CHECKSUM_BYTES = Integer.BYTES;
    private static final int FOOTER_CONTENT_BYTES = 20;
    private static final int FOOTER_BYTES = FOOTER_CONTENT_BYTES + CHECKSUM_BYTES + Integer.BYTES;
    private static final int TOMBSTONE = -1;

    private final Path path;
    private final ReadFile file;
    private final FieldSplitter splitter;
    private long entries;
    private long tombstones;

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Pointer(byte[] lastKey, long offset, int length) {}

    private CompressedTableFields(Path path, ReadFile file, FieldSink sink) {
        this.path = path;
        this.file = file;
        this.splitter = new FieldSplitter(sink);
    }

    static boolean recognises(ReadFile file) throws IOException {
        return file.size() >= FOOTER_BYTES
                && read(file, file.size() - Integer.BYTES, Integer.BYTES).getInt() == MAGIC;
    }

    /** See {@link FileKind#split}. */
    static Validity split(Path path, ReadFile file, FieldSink sink) throws IOException {
        CompressedTableFields table = new CompressedTableFields(path, file, sink);
        table.split();
        return Validity.intact(table.entries + (table.entries == 1 ? " entry" : " entries"));
    }

    /** Lists the parts and the entries. Throws {@link CorruptionException} after all that could be read. */
    static void describe(Path path, ReadFile file, Consumer<String> lines) throws IOException {
        lines.accept(FileKind.COMPRESSED_TABLE.title());
        lines.accept("size: " + file.size() + " bytes");
        CompressedTableFields table = new CompressedTableFields(path, file, new FieldSink() {
            @Override
            public void part(String title, long offset) {
                lines.accept(title + ", at offset " + offset);
            }

            @Override
            public void field(Field field) {}

            @Override
            public void inside(String line) {
                lines.accept("  " + line);
            }
        });
        table.split();
        lines.accept("entries: " + table.entries + ", of them tombstones: " + table.tombstones);
        lines.accept("verdict: sound");
    }

    private void split() throws IOException {
        long footerOffset = file.size() - FOOTER_BYTES;
        try {
            splitBefore(footerOffset);
        } catch (CorruptionException e) {
            splitter.damage(e);
            splitter.part("bytes that need an intact index and footer");
            splitter.bytesTo(footerOffset, "bytes", Validity.none());
        }
        splitter.part("footer");
        splitter.field(Long.BYTES, "hashes_offset", FieldType.U64);
        splitter.field(Long.BYTES, "index_offset", FieldType.U64);
        splitter.field(Integer.BYTES, "version", FieldType.U32);
        splitChecksum(footerOffset);
        splitter.field(Integer.BYTES, "magic", FieldType.MAGIC);
        splitter.finish();
    }

    /** Emits nothing if it throws, which it does if the footer or the index is corrupt. */
    private void splitBefore(long footerOffset) throws IOException {
        ByteBuffer footer = contents(footerOffset, FOOTER_CONTENT_BYTES);
        long hashesOffset = footer.getLong();
        long indexOffset = footer.getLong();
        int version = footer.getInt();
        if (version != DEFLATED && version != UNCOMPRESSED) {
            throw new UnsupportedFormatException(path, "compressed table format", version, UNCOMPRESSED);
        }
        ByteBuffer index = contents(indexOffset, footerOffset - indexOffset - CHECKSUM_BYTES);
        List<Pointer> blocks = new ArrayList<>();
        int firstKeyLength;
        long end = 0;
        try {
            firstKeyLength = take(index, index.getInt()).length;
            while (index.hasRemaining()) {
                Pointer block = new Pointer(take(index, index.getInt()), index.getLong(), index.getInt());
                if (block.offset() != end || block.length() < 0) {
                    throw corruption(indexOffset, "a block that does not follow the previous one");
                }
                blocks.add(block);
                end += (long) block.length() + CHECKSUM_BYTES;
            }
        } catch (BufferUnderflowException _) {
            throw corruption(indexOffset, "an incomplete index");
        }
        if (end != hashesOffset || hashesOffset + CHECKSUM_BYTES > indexOffset) {
            throw corruption(indexOffset, "blocks that do not end where the hashes begin");
        }
        for (int i = 0; i < blocks.size(); i++) {
            splitBlock(i, blocks.get(i), version == DEFLATED);
        }
        splitter.part("hashes of the keys");
        check(hashesOffset, indexOffset - hashesOffset - CHECKSUM_BYTES);
        splitter.bytesTo(indexOffset - CHECKSUM_BYTES, "hashes", Validity.none());
        splitChecksum(hashesOffset);
        splitIndex(firstKeyLength, blocks);
    }

    private void splitBlock(int number, Pointer block, boolean isDeflated) throws IOException {
        ByteBuffer plain = ByteBuffer.allocate(0);
        List<String> lines = new ArrayList<>();
        try (InputStream stored =
                        new ByteArrayInputStream(take(contents(block.offset(), block.length()), block.length()));
                InputStream in = isDeflated ? new InflaterInputStream(stored) : stored) {
            plain = ByteBuffer.wrap(in.readAllBytes()).order(ByteOrder.LITTLE_ENDIAN);
            while (plain.hasRemaining()) {
                lines.add(nextEntry(plain));
            }
        } catch (CorruptionException e) {
            splitter.damage(e);
        } catch (ZipException | EOFException | BufferUnderflowException _) {
            splitter.damage(corruption(
                    block.offset(),
                    "a block that is not a " + (isDeflated ? "zlib stream" : "series") + " of entries"));
        }
        String size = isDeflated ? plain.limit() + " uncompressed" : "not compressed";
        splitter.part("block " + number + ": " + block.length() + " bytes, " + (lines.isEmpty() ? "unreadable" : size));
        splitter.field(block.length(), isDeflated ? "zlib stream" : "entries", FieldType.BYTES);
        for (String line : lines) {
            splitter.inside(line);
        }
        splitChecksum(block.offset());
    }

    private String nextEntry(ByteBuffer in) {
        String key = Printable.abbreviated(take(in, in.getInt()));
        int length = in.getInt();
        entries++;
        if (length == TOMBSTONE) {
            tombstones++;
            return key + " deleted";
        }
        return key + " = " + Printable.abbreviated(take(in, length));
    }

    private void splitIndex(int firstKeyLength, List<Pointer> blocks) throws IOException {
        long start = splitter.position();
        splitter.part("index of " + blocks.size() + (blocks.size() == 1 ? " block" : " blocks"));
        splitter.field(Integer.BYTES, "key_len", FieldType.U32);
        splitter.field(firstKeyLength, "first key", FieldType.TEXT);
        for (Pointer block : blocks) {
            splitter.field(Integer.BYTES, "key_len", FieldType.U32);
            splitter.field(block.lastKey().length, "last key", FieldType.TEXT);
            splitter.field(Long.BYTES, "offset", FieldType.U64);
            splitter.field(Integer.BYTES, "length", FieldType.U32);
        }
        splitChecksum(start);
    }

    /** Emits the checksum of the section that begins at {@code start}, and whose contents have been emitted. */
    private void splitChecksum(long start) throws IOException {
        long at = splitter.position();
        Validity validity = Validity.intact("ok");
        try {
            contents(start, at - start);
        } catch (CorruptionException e) {
            validity = Validity.damaged(e);
        }
        splitter.mark(at, validity);
        splitter.field(CHECKSUM_BYTES, "checksum", FieldType.CHECKSUM);
    }

    private void check(long offset, long length) throws IOException {
        try {
            contents(offset, length);
        } catch (CorruptionException e) {
            splitter.damage(e);
        }
    }

    /** Returns the contents of a section, if its checksum is right. */
    private ByteBuffer contents(long offset, long length) throws IOException {
        if (offset < 0 || length < 0 || length > Math.min(Integer.MAX_VALUE, file.size() - offset) - CHECKSUM_BYTES) {
            throw corruption(file.size() - FOOTER_BYTES, "a section outside the file");
        }
        ByteBuffer section = read(file, offset, (int) length + CHECKSUM_BYTES);
        byte[] bytes = take(section, (int) length);
        if (section.getInt() != new Crc32c().of(bytes, 0, bytes.length)) {
            throw corruption(offset, "a wrong checksum");
        }
        return section.position(0).limit(bytes.length);
    }

    private CorruptionException corruption(long offset, String found) {
        return new CorruptionException(path, offset, "an intact table", found);
    }

    private static ByteBuffer read(ReadFile file, long offset, int length) throws IOException {
        byte[] bytes = new byte[length];
        file.read(offset, bytes, 0, length);
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    private static byte[] take(ByteBuffer in, int length) {
        if (length < 0 || length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }
}
