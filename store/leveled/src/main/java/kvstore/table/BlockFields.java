package kvstore.table;

import java.io.IOException;
import kvstore.CorruptionException;
import kvstore.codec.Crc32c;
import kvstore.codec.LittleEndian;
import kvstore.codec.Printable;
import kvstore.codec.Varint;
import kvstore.compress.BlockCodec;
import kvstore.fields.FieldSplitter;
import kvstore.fields.FieldType;
import kvstore.fields.FixedLayout;
import kvstore.fields.Validity;

/**
 * Splits one block into labeled fields for inspection. The entries of a compressed block have no file offsets, so its
 * content is a single field, annotated with a list of the entries.
 */
final class BlockFields {
    private static final FixedLayout CONTENT = FixedLayout.builder()
            .field(TableFormat.BLOCK_ENTRIES, "entries", FieldType.U32)
            .field(TableFormat.BLOCK_RESTARTS, "restarts", FieldType.U32)
            .field(TableFormat.BLOCK_COMMON, "common", FieldType.U32)
            .field(TableFormat.BLOCK_KEYS_BYTES, "keys_bytes", FieldType.U32)
            .end(TableFormat.BLOCK_HEADS);

    private static final FixedLayout TRAILER = FixedLayout.builder()
            .field(TableFormat.TRAILER_RAW_BYTES, "raw_bytes", FieldType.U32)
            .field(TableFormat.TRAILER_COMPRESSION, "compression", FieldType.U8)
            .field(TableFormat.TRAILER_CHECKSUM, "crc32c", FieldType.CHECKSUM)
            .end(TableFormat.TRAILER_BYTES);

    private static final int SHOWN_KEY_BYTES = 64;

    private final TableFile file;
    private final FieldSplitter splitter;
    private final StoredBlock reader = new StoredBlock();
    private final BlockIterator iterator = new BlockIterator();
    private byte[] bytes = new byte[0];
    private byte[] unpacked = new byte[0];

    BlockFields(TableFile file, FieldSplitter splitter) {
        this.file = file;
        this.splitter = splitter;
    }

    /** Splits the block that starts at the splitter's position. */
    void split(int stored) throws IOException {
        long offset = splitter.position();
        bytes = bytes.length >= stored ? bytes : new byte[stored];
        file.readUnchecked(offset, bytes, 0, stored);
        int trailer = stored - TableFormat.TRAILER_BYTES;
        int checksum = LittleEndian.getInt(bytes, trailer + TableFormat.TRAILER_CHECKSUM);
        int computed = reader.checksum(offset, bytes, 0, stored);
        splitter.mark(
                offset + trailer + TableFormat.TRAILER_CHECKSUM,
                checksum == computed
                        ? Validity.intact("ok")
                        : Validity.damaged("computed " + Crc32c.toString(computed) + " here"));
        try {
            reader.check(file, offset, bytes, 0, stored);
        } catch (CorruptionException e) {
            splitter.damage(e);
        }
        byte id = bytes[trailer + TableFormat.TRAILER_COMPRESSION];
        if (StoredBlock.isCompressed(bytes, stored)) {
            splitCompressed(offset, stored);
        } else {
            splitUncompressed(offset, trailer);
        }
        splitter.remark(splitter.position() + TableFormat.TRAILER_COMPRESSION, compression(id));
        splitter.fields(TRAILER, TableFormat.TRAILER_BYTES);
    }

    /** Returns the name of an on-disk compression ID. */
    static String compression(byte id) {
        BlockCodec codec = BlockCodec.withId(id);
        return codec == null ? "unknown" : codec.compression().toString();
    }

    private void splitCompressed(long offset, int stored) throws IOException {
        splitter.field(stored - TableFormat.TRAILER_BYTES, "content", FieldType.BYTES, "compressed");
        try {
            reader.check(file, offset, bytes, 0, stored);
            unpacked = reader.unpack(file, offset, bytes, 0, stored, unpacked);
        } catch (CorruptionException e) {
            splitter.damage(e);
            return;
        }
        iterator.begin(unpacked, 0, reader.contentBytes());
        while (iterator.next()) {
            splitter.inside(key()
                    + (iterator.isTombstone() ? ", a tombstone" : ", a value of " + iterator.valueLength() + " bytes"));
        }
    }

    private void splitUncompressed(long offset, int end) throws IOException {
        try {
            BlockContent.check(file.path(), offset, bytes, 0, end);
        } catch (CorruptionException e) {
            splitter.damage(e);
            splitter.field(end, "content", FieldType.BYTES);
            return;
        }
        int restarts = BlockContent.restarts(bytes, 0);
        splitter.fields(CONTENT, end);
        for (int i = 0; i < restarts; i++) {
            splitter.field(TableFormat.HEAD_BYTES, "head", FieldType.TEXT);
        }
        for (int i = 0; i < restarts; i++) {
            splitter.field(Integer.BYTES, "key_start", FieldType.U32);
            splitter.field(TableFormat.START_BYTES - Integer.BYTES, "value_start", FieldType.U32);
        }
        int keysEnd = BlockContent.keysEnd(bytes, 0, restarts);
        splitKeys(offset, keysEnd, end);
        splitValues(offset, end);
    }

    private void splitKeys(long offset, int keysEnd, int end) throws IOException {
        iterator.begin(bytes, 0, end);
        for (int from = iterator.offset(); iterator.next(); from = iterator.offset()) {
            int suffixLength = from + varint(from, keysEnd);
            int tag = suffixLength + varint(suffixLength, keysEnd);
            int suffix = tag + varint(tag, keysEnd);
            splitter.field(suffixLength - from, "shared", FieldType.VARINT);
            splitter.field(tag - suffixLength, "suffix_len", FieldType.VARINT);
            splitter.field(suffix - tag, "tag", FieldType.VARINT, meaning());
            boolean whole = iterator.keyLength() == iterator.offset() - suffix;
            splitter.field(iterator.offset() - suffix, "suffix", FieldType.TEXT, whole ? "" : "of " + key());
        }
        splitter.bytesTo(offset + keysEnd, "bytes", Validity.damaged("no entry"));
    }

    private void splitValues(long offset, int end) throws IOException {
        iterator.begin(bytes, 0, end);
        while (iterator.next()) {
            splitter.field(iterator.valueLength(), "value", FieldType.TEXT, "of " + key());
        }
        splitter.bytesTo(offset + end, "bytes", Validity.damaged("no value"));
    }

    private int varint(int at, int end) {
        return Varint.size(Varint.get(bytes, at, end));
    }

    private String meaning() {
        return iterator.isTombstone() ? "a tombstone" : "a value of " + iterator.valueLength() + " bytes";
    }

    private String key() {
        int length = iterator.keyLength();
        return length <= SHOWN_KEY_BYTES
                ? Printable.of(iterator.key(), 0, length)
                : Printable.of(iterator.key(), 0, SHOWN_KEY_BYTES) + "... (" + length + " bytes)";
    }
}
