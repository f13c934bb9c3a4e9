package kvstore.table;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicReferenceArray;
import kvstore.Compression;
import kvstore.CorruptionException;
import kvstore.explain.Trace;
import kvstore.sorted.Tombstone;
import org.jspecify.annotations.Nullable;

/**
 * Provides the blocks of one table, from the block cache or else from the file.
 *
 * <p>A block is stored in this object's array first and then added to the cache, and eviction clears its array slot.
 * The array therefore never retains a block that the cache does not account for.
 *
 * <p><b>Threads.</b> Thread-safe. Two threads that miss the same block may both read it; only one copy is cached.
 */
final class TableBlocks {
    /**
     * Caching a block costs about as much as this many reads of it. With fewer misses per block, rereading is cheaper.
     */
    static final int MISSES_A_BLOCK = 4;

    private final TableFile file;
    private final BlockIndex index;
    private final BlockCache cache;
    /** Not volatile: concurrent readers may briefly keep updating the previous counters after a replacement. */
    private ReadCounters counters;

    private final Compression compression;
    private final AtomicReferenceArray<byte[]> kept;

    /**
     * Cache misses of gets, counted until {@link #lasts} is true. Approximate, because updates are not synchronized.
     */
    private int missed;

    TableBlocks(TableFile file, BlockIndex index, Compression compression, BlockCache cache, ReadCounters counters) {
        this.file = file;
        this.index = index;
        this.compression = compression;
        this.cache = cache;
        this.counters = counters;
        this.kept = new AtomicReferenceArray<>(cache.isEnabled() ? index.blocks() : 0);
    }

    TableFile file() {
        return file;
    }

    BlockIndex index() {
        return index;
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

    /** Returns the memory usage of this object, excluding the blocks. */
    long memoryBytes() {
        return 8L * kept.length();
    }

    /** Looks up a key in the only block that can contain it. See {@link BlockTable#get}. */
    byte @Nullable [] get(int block, byte[] key, @Nullable Trace trace) throws IOException {
        byte[] bytes = cached(block);
        if (bytes != null) {
            return LookupSteps.searched(trace, 0, find(bytes, bytes.length - TableFormat.TRAILER_BYTES, block, key));
        }
        int stored = index.storedBytes(block);
        if (cache.keeps(stored) && cache.admits(lasts())) {
            bytes = load(block);
            byte[] answer = find(bytes, bytes.length - TableFormat.TRAILER_BYTES, block, key);
            return LookupSteps.searched(trace, stored, answer);
        }
        StoredBlock reader = StoredBlock.ofThread();
        bytes = reader.readOnce(file, index.offset(block), stored);
        counters.read(1, stored);
        return LookupSteps.searched(trace, stored, find(bytes, reader.contentBytes(), block, key));
    }

    /** Counts a miss, and returns whether the table has been read so often that it is probably long-lived. */
    private boolean lasts() {
        if (missed / MISSES_A_BLOCK < kept.length()) {
            missed++;
            return false;
        }
        return true;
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
            cache.recordUse(this, block);
        }
        return bytes;
    }

    /** Reads an uncached block and adds it to the cache, unless it is too large. */
    byte[] load(int block) throws IOException {
        // exercise week3/cache-load
        int stored = index.storedBytes(block);
        byte[] bytes = StoredBlock.ofThread().read(file, index.offset(block), stored, compression);
        counters.read(1, stored);
        if (cache.keeps(bytes.length) && kept.compareAndSet(block, null, bytes)) {
            cache.put(this, block, bytes);
        }
        return bytes;
        // exercise ends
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
        boolean free = cache.hasFree(bytes.length + BlockCache.ENTRY_BYTES);
        if (free && kept.compareAndSet(block, null, bytes)) {
            cache.put(this, block, bytes);
        }
        return free;
    }

    /** Called when the cache has evicted a block. */
    void evicted(int block, byte[] bytes) {
        kept.compareAndSet(block, bytes, null);
    }

    /** Removes all of this table's blocks from the cache. No reads may run during or after this call. */
    void clear() {
        for (int block = 0; block < kept.length(); block++) {
            if (kept.getAndSet(block, null) != null) {
                cache.remove(this, block);
            }
        }
    }
}
