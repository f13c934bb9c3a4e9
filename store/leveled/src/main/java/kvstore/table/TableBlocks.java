package kvstore.table;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import kvstore.Compression;
import kvstore.CorruptionException;
import kvstore.base.LargeBuffers;
import kvstore.explain.Trace;
import kvstore.sorted.Tombstone;
import org.jspecify.annotations.Nullable;

/**
 * Provides the blocks of one partition, from the block cache or else from the file.
 *
 * <p><b>Threads.</b> Thread-safe. Two threads that miss the same block may both read it; only one copy is cached.
 */
final class TableBlocks {
    /** A block that is stored in more bytes may be large once it is unpacked. */
    private static final int MAX_ORDINARY_BYTES = 16 << 10;

    /**
     * Caching a block costs about as much as this many reads of it. With fewer misses per block, rereading is cheaper.
     */
    static final int MISSES_A_BLOCK = 4;

    private final TableFile file;
    private final Partition partition;
    private final BlockIndex index;
    private final BlockCache cache;
    /** Not volatile: concurrent readers may briefly keep updating the previous counters after a replacement. */
    private ReadCounters counters;

    private final Compression compression;
    private final CacheSlots<byte[]> kept;

    /** @param kept a slot for each block, or none if the cache is disabled */
    TableBlocks(
            TableFile file,
            Partition partition,
            CacheSlots<byte[]> kept,
            Compression compression,
            BlockCache cache,
            ReadCounters counters) {
        this.file = file;
        this.partition = partition;
        this.index = partition.index();
        this.kept = kept;
        this.compression = compression;
        this.cache = cache;
        this.counters = counters;
    }

    Partition partition() {
        return partition;
    }

    CacheSlots<byte[]> slots() {
        return kept;
    }

    TableFile file() {
        return file;
    }

    BlockIndex index() {
        return index;
    }

    Compression compression() {
        return compression;
    }

    /** Returns whether the table is compressed, which makes rereading a block more expensive than copying it. */
    boolean areCompressed() {
        return compression != Compression.NONE;
    }

    ReadCounters counters() {
        return counters;
    }

    void countFor(ReadCounters others) {
        counters = others;
    }

    /** Returns the space that the partition needs in the cache, excluding its blocks. */
    long memoryBytes() {
        return index.memoryBytes() + (long) BlockCache.SLOT_BYTES * kept.length() + BlockCache.PARTITION_BYTES;
    }

    /** Looks up a key in the only block that can contain it. See {@link BlockTable#get}. */
    byte @Nullable [] get(int block, byte[] key, @Nullable SharedReads shared, @Nullable Trace trace)
            throws IOException {
        byte[] bytes = cached(block);
        if (bytes != null) {
            return LookupSteps.searched(trace, 0, find(bytes, bytes.length - TableFormat.TRAILER_BYTES, block, key));
        }
        if (shared != null) {
            bytes = shared.block(index.offset(block));
            if (bytes != null) {
                return find(bytes, shared.contentBytes(), block, key);
            }
            shared.dropBlock();
        }
        return index.storedBytes(block) <= MAX_ORDINARY_BYTES
                ? readAndFind(block, key, shared, trace)
                : LargeBuffers.lookUp(() -> readAndFind(block, key, shared, trace));
    }

    private byte @Nullable [] readAndFind(int block, byte[] key, @Nullable SharedReads shared, @Nullable Trace trace)
            throws IOException {
        long offset = index.offset(block);
        int stored = index.storedBytes(block);
        byte[] bytes;
        // A table that has been read this often is probably long-lived.
        if (cache.keeps(stored) && !kept.isClosed() && cache.admits(kept.haveMissed(MISSES_A_BLOCK))) {
            bytes = load(block);
            byte[] answer = find(bytes, bytes.length - TableFormat.TRAILER_BYTES, block, key);
            return LookupSteps.searched(trace, stored, answer);
        }
        StoredBlock reader = StoredBlock.ofThread();
        bytes = reader.readOnce(file, offset, stored);
        counters.read(1, stored);
        if (shared != null) {
            shared.keep(offset, bytes, reader.contentBytes());
        }
        return LookupSteps.searched(trace, stored, find(bytes, reader.contentBytes(), block, key));
    }

    private byte @Nullable [] find(byte[] bytes, int end, int block, byte[] key) throws IOException {
        long found = BlockSearch.find(bytes, 0, end, key);
        if (found >= 0) {
            int offset = (int) (found >>> Integer.SIZE);
            return Arrays.copyOfRange(bytes, offset, offset + (int) found);
        }
        if (found == BlockSearch.MALFORMED) {
            throw malformed(block);
        }
        return found == BlockSearch.TOMBSTONE ? Tombstone.MARK : null;
    }

    /** Returns the exception for a block that has a valid checksum but undecodable entries. */
    CorruptionException malformed(int block) {
        return malformed(file.path(), index.offset(block));
    }

    static CorruptionException malformed(Path path, long blockOffset) {
        return new CorruptionException(
                path, blockOffset, "a block of entries", "bytes with the right checksum that are none");
    }

    /** Returns a cached block, or null. The content starts at index 0 and is followed by trailer-sized padding. */
    byte @Nullable [] cached(int block) {
        if (kept.length() == 0) {
            return null;
        }
        byte[] bytes = kept.getAcquire(block);
        if (bytes == null) {
            cache.countMiss();
        } else if (cache.countHit()) {
            cache.recordUse(kept, block);
        }
        return bytes;
    }

    /** Reads an uncached block and adds it to the cache, unless it is too large. */
    byte[] load(int block) throws IOException {
        int stored = index.storedBytes(block);
        byte[] bytes = StoredBlock.ofThread().read(file, index.offset(block), stored, compression);
        counters.read(1, stored);
        if (cache.keeps(bytes.length) && kept.compareAndSet(block, null, bytes)) {
            cache.put(this, block, bytes);
        }
        return bytes;
    }

    boolean isCached(int block) {
        return kept.get(block) != null;
    }

    /** Reads a block for {@link #cacheIfFree}. */
    byte[] read(int block) throws IOException {
        counters.read(1, index.storedBytes(block));
        return StoredBlock.ofThread().read(file, index.offset(block), index.storedBytes(block), compression);
    }

    /** Caches a block that no reader has requested. Returns false if the cache has no free space for it. */
    boolean cacheIfFree(int block, byte[] bytes) {
        boolean free = !kept.isClosed() && cache.hasFree(bytes.length + BlockCache.ENTRY_BYTES);
        if (free && kept.compareAndSet(block, null, bytes)) {
            cache.put(this, block, bytes);
        }
        return free;
    }
}
