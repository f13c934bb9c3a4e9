package kvstore.table;

import java.io.IOException;
import java.util.Arrays;
import kvstore.Compression;
import kvstore.codec.Crc32c;
import kvstore.codec.LittleEndian;
import kvstore.compress.BlockCodec;

/** Writes data blocks, compressing each one if that saves enough space. */
final class BlockWriter {
    /**
     * Compression must save at least this fraction (1/n) of a block. Otherwise the block is stored raw, which is faster
     * to read.
     */
    private static final int LEAST_SAVED_PART = 8;

    /** Buffers that grew beyond this size for one large block are released afterwards. */
    private static final int KEPT_BYTES = 4 << 20;

    private static final byte[] NOTHING = new byte[0];

    private final TableOutput out;
    private final BlockCodec codec;
    private final Crc32c blocksChecksum = new Crc32c();
    private final byte[] number = new byte[Integer.BYTES];
    private byte[] content = NOTHING;
    private byte[] packed = NOTHING;

    BlockWriter(TableOutput out, Compression compression) {
        this.out = out;
        this.codec = BlockCodec.of(compression);
    }

    /**
     * Writes a finished block.
     *
     * @return the on-disk size of the block
     */
    int write(BlockBuilder block) throws IOException {
        long start = out.position();
        out.begin();
        int raw = block.contentBytes();
        BlockCodec used =
                codec.compression() == Compression.NONE || !writeCompressed(block, raw) ? writeAsItIs(block) : codec;
        return end(start, raw, used.id());
    }

    /** Like {@link #write}, for a block of another table. Only the checksum changes, because it covers the offset. */
    int copy(PackedBlock block) throws IOException {
        long start = out.position();
        out.begin();
        out.write(block.bytes(), block.offset(), block.length());
        return end(start, block.rawBytes(), block.codecId());
    }

    private int end(long start, int raw, byte codecId) throws IOException {
        int checksum = out.writeTrailer(start, raw, codecId);
        LittleEndian.putInt(number, 0, checksum);
        blocksChecksum.update(number, 0, number.length);
        return (int) (out.position() - start);
    }

    /** Returns the checksum of the concatenated checksums of all blocks. */
    int blocksChecksum() {
        return blocksChecksum.value();
    }

    private BlockCodec writeAsItIs(BlockBuilder block) throws IOException {
        out.write(block.header(), 0, block.headerBytes());
        out.write(block.keys(), 0, block.keysBytes());
        out.write(block.values(), block.valuesOffset(), block.valuesBytes());
        return BlockCodec.of(Compression.NONE);
    }

    /** Compresses and writes a block. Returns false, without writing anything, if compression saves too little. */
    private boolean writeCompressed(BlockBuilder block, int raw) throws IOException {
        content = sized(content, raw);
        block.copyTo(content);
        boolean pays = writeIfItPays(raw);
        if (raw > KEPT_BYTES) {
            content = NOTHING;
            packed = NOTHING;
        }
        return pays;
    }

    /** Compresses {@link #content}, and writes the result if it saves enough space. Returns whether it was written. */
    private boolean writeIfItPays(int raw) throws IOException {
        packed = sized(packed, codec.maxCompressedBytes(raw));
        int length = codec.compress(content, 0, raw, packed, 0);
        boolean pays = length <= raw - raw / LEAST_SAVED_PART;
        if (pays) {
            out.write(packed, 0, length);
        }
        return pays;
    }

    private static byte[] sized(byte[] array, int bytes) {
        return array.length >= bytes ? array : Arrays.copyOf(NOTHING, Math.max(bytes, Math.min(2 * bytes, KEPT_BYTES)));
    }
}
