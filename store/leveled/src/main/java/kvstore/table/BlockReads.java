package kvstore.table;

import java.io.IOException;
import java.util.Objects;
import kvstore.Compression;
import kvstore.CorruptionException;
import kvstore.base.LargeBuffers;
import kvstore.base.MemoryPlan;
import kvstore.sorted.ReadCounts;
import kvstore.sorted.ScanBuffers;
import org.jspecify.annotations.Nullable;

/**
 * Loads the blocks for one cursor, with adaptive readahead. The first blocks are read through the cache, because most
 * scans are short and visit popular ranges. A long scan stops filling the cache and reads ahead into a private buffer,
 * in growing chunks. This avoids evicting other readers' blocks and reduces the number of reads.
 *
 * <p>After a few blocks, the scan also stops consulting the cache, unless the table is compressed. Cached blocks are
 * scattered in memory and each one stalls the CPU, whereas a chunk is copied, verified and iterated while it is in the
 * CPU cache. A long scan takes 14 to 20 ns per entry this way, compared with 27 ns over cached blocks.
 *
 * <p>While reads go to the disk, the first uncached block already starts a chunk. Reading a short scan's blocks one by
 * one would wait for the disk several times, and would trigger the kernel's readahead.
 *
 * <p>A failed load leaves the position unchanged, so the caller may retry.
 */
final class BlockReads {
    /**
     * The number of initial blocks that are added to the cache. The first {@link #FROM_CACHE} blocks are looked up in
     * it.
     */
    private static final int THROUGH_CACHE = 2;

    private static final int FROM_CACHE = 8;

    private static final int FIRST_PIECE_BYTES = 32 << 10;
    private static final int FIRST_COLD_PIECE_BYTES = 20 << 10;
    private static final int MAX_PIECE_BYTES = 256 << 10;

    /** A buffer that grew beyond this size for one large block is released when smaller blocks follow. */
    private static final int KEPT_BYTES = 1 << 20;

    /** A larger block shares its array with no other, so it starts at offset 0 however it is read. */
    private static final long MAX_IDLE_BYTES = MemoryPlan.OF_PROCESS.maxIdleBlockBytes();

    private static final byte[] NOTHING = new byte[0];

    private final BlockRange range;

    /** The current partition. Null before the first one, and after {@link #clear}. */
    private @Nullable TableBlocks partition;

    /** The block to load next. If it is outside the range, the partition has no more. */
    private int next;

    private int current;

    /** Created on the first readahead, which most scans never reach. */
    private @Nullable StoredBlock reader;

    private int loaded;
    private int fromCache;
    private long blocksRead;
    private long bytesRead;
    private long bytesCached;

    /**
     * The readahead buffer, with the on-disk bytes of blocks {@link #pieceFirst} up to {@link #pieceEnd} of the
     * current partition. Initially empty.
     */
    private byte[] piece = NOTHING;

    private int pieceFirst;
    private int pieceEnd;
    private int pieceBytes = FIRST_PIECE_BYTES;
    private byte[] unpacked = NOTHING;

    private byte[] bytes = NOTHING;
    private int start;
    private int end;

    /** The size last reported to {@link LargeBuffers}. */
    private long largeBytes;

    BlockReads(BlockRange range) {
        this.range = range;
    }

    /** Returns the array that contains the current block. */
    byte[] bytes() {
        return bytes;
    }

    /** Returns the start offset of the current block's content in {@link #bytes()}. */
    int start() {
        return start;
    }

    /** Returns the end offset of the current block's content in {@link #bytes()}. */
    int end() {
        return end;
    }

    /** Returns the start of the range if the current block may have smaller keys. */
    byte @Nullable [] from() {
        return range.startIn(current);
    }

    /** Returns the end of the range if the current block may reach it. */
    byte @Nullable [] to() {
        return range.endIn(current);
    }

    /** Loads the next block in the direction of the scan. Returns false if there is none. */
    boolean next() throws IOException {
        TableBlocks blocks = partition;
        while (blocks == null || next < range.first || next > range.last) {
            blocks = range.nextPartition();
            if (blocks == null) {
                return false;
            }
            partition = blocks;
            pieceEnd = pieceFirst;
            next = range.step > 0 ? range.first : range.last;
        }
        load(blocks, next);
        reportBuffers();
        current = next;
        next += range.step;
        return true;
    }

    /** Returns the current block as stored, if it is in the readahead buffer and its table has this compression. */
    @Nullable
    PackedBlock packed(Compression compression) {
        TableBlocks blocks = partition;
        if (blocks == null || blocks.compression() != compression || current < pieceFirst || current >= pieceEnd) {
            return null;
        }
        BlockIndex index = blocks.index();
        int at = (int) (index.offset(current) - index.offset(pieceFirst));
        return new PackedBlock(piece, at, index.storedBytes(current) - TableFormat.TRAILER_BYTES);
    }

    /** Returns the exception for a current block with undecodable entries. */
    CorruptionException malformed() {
        return Objects.requireNonNull(partition).malformed(current);
    }

    /** Returns the read statistics so far. */
    ReadCounts tally() {
        return new ReadCounts(blocksRead, fromCache, bytesRead, bytesCached);
    }

    /** Returns whether the current block is too large to keep while other runs are read. */
    boolean isHuge() {
        return end - start > MAX_IDLE_BYTES;
    }

    /** Reads a {@linkplain #isHuge huge} block again, after {@link #dropBuffers}. */
    void reload() throws IOException {
        TableBlocks blocks = Objects.requireNonNull(partition);
        bytes = blocks.read(current);
        count(1, blocks.index().storedBytes(current));
        reportBuffers();
    }

    /** Ends the scan, and releases the buffers. */
    void clear() {
        range.end();
        partition = null;
        dropBuffers();
    }

    void dropBuffers() {
        byte[] used = piece;
        piece = NOTHING;
        unpacked = NOTHING;
        bytes = NOTHING;
        pieceEnd = pieceFirst;
        ScanBuffers.putBack(used);
        reportBuffers();
    }

    @SuppressWarnings("ReferenceEquality") // asks whether it is the same array
    private void reportBuffers() {
        long before = largeBytes;
        largeBytes = (long) LargeBuffers.sizeOf(piece)
                + LargeBuffers.sizeOf(unpacked)
                + (bytes == piece || bytes == unpacked ? 0 : LargeBuffers.sizeOf(bytes));
        LargeBuffers.retained(before, largeBytes);
    }

    private void load(TableBlocks blocks, int block) throws IOException {
        BlockIndex index = blocks.index();
        if (block < pieceFirst || block >= pieceEnd) {
            byte[] cached = loaded < FROM_CACHE || blocks.areCompressed() ? blocks.cached(block) : null;
            if (cached != null) {
                fromCache++;
                bytesCached += index.storedBytes(block);
            } else if (blocks.file().isCold()) {
                pieceBytes = piece.length == 0 ? FIRST_COLD_PIECE_BYTES : pieceBytes;
            } else if (loaded < THROUGH_CACHE) {
                cached = blocks.load(block);
                count(1, index.storedBytes(block));
            }
            if (cached != null) {
                loaded++;
                show(cached, 0, cached.length - TableFormat.TRAILER_BYTES);
                return;
            }
            readPiece(blocks, block);
        }
        loaded++;
        useFromPiece(blocks, block);
    }

    private void useFromPiece(TableBlocks blocks, int block) throws IOException {
        BlockIndex index = blocks.index();
        TableFile file = blocks.file();
        StoredBlock own = reader == null ? new StoredBlock() : reader;
        reader = own;
        long offset = index.offset(block);
        int stored = index.storedBytes(block);
        int at = (int) (offset - index.offset(pieceFirst));
        own.check(file, offset, piece, at, stored);
        if (StoredBlock.isCompressed(piece, at + stored)) {
            byte[] target = unpacked.length > KEPT_BYTES ? NOTHING : unpacked;
            unpacked = own.unpack(file, offset, piece, at, stored, target);
            show(unpacked, 0, own.contentBytes());
        } else {
            show(piece, at, at + stored - TableFormat.TRAILER_BYTES);
        }
    }

    private void readPiece(TableBlocks blocks, int block) throws IOException {
        BlockIndex index = blocks.index();
        int from = block;
        int to = block + 1;
        if (range.step > 0) {
            while (to <= range.last && index.offset(to + 1) - index.offset(from) <= pieceBytes) {
                to++;
            }
        } else {
            while (from > range.first && index.offset(to) - index.offset(from - 1) <= pieceBytes) {
                from--;
            }
        }
        int length = (int) (index.offset(to) - index.offset(from));
        pieceEnd = pieceFirst;
        if (length > piece.length || (piece.length > KEPT_BYTES && length <= KEPT_BYTES)) {
            byte[] outgrown = piece;
            piece = NOTHING;
            ScanBuffers.putBack(outgrown);
            piece = ScanBuffers.take(
                    length <= FIRST_PIECE_BYTES ? length : Math.max(length, Math.min(2 * length, MAX_PIECE_BYTES)));
        }
        blocks.file().readUnchecked(index.offset(from), piece, 0, length);
        blocks.counters().read(to - from, length);
        count(to - from, length);
        pieceFirst = from;
        pieceEnd = to;
        pieceBytes = Math.min(2 * pieceBytes, MAX_PIECE_BYTES);
    }

    private void count(int read, int bytes) {
        blocksRead += read;
        bytesRead += bytes;
    }

    private void show(byte[] array, int from, int to) {
        bytes = array;
        start = from;
        end = to;
    }
}
