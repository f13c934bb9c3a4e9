package kvstore.simple.leveled;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A cache of decompressed blocks with second-chance eviction, also called CLOCK. Each block of a table has its own
 * {@link Slot}, so a hit needs neither a hash table nor a lock.
 */
final class BlockCache {
    /** The place of one block in the cache. */
    static final class Slot {
        /** {@code null} unless the slot is in {@link #queue}. Changed only under the cache's lock. */
        private volatile @Nullable Block block;

        /** Whether the block had a hit since it joined the queue. A lost update only evicts it early or late. */
        private boolean wasUsed;
    }

    private final long capacity;

    /** The slots that have a block, with the next candidate for eviction first. */
    private final Deque<Slot> queue = new ArrayDeque<>();

    /** The total {@link Block#heapBytes} of the cached blocks. */
    private long bytes;

    BlockCache(long capacity) {
        this.capacity = capacity;
    }

    /** Returns the slot's block and marks it as used, or returns {@code null} on a miss. Takes no lock. */
    @Nullable
    Block get(Slot slot) {
        // exercise week3/simple-cache
        Block block = slot.block;
        if (block != null) {
            slot.wasUsed = true;
        }
        return block;
        // exercise ends
    }

    /**
     * Caches a block after a miss, and evicts others to stay within the capacity. Does nothing if another reader has
     * filled the slot meanwhile, or if the block alone exceeds the capacity.
     */
    synchronized void put(Slot slot, Block block) {
        // exercise week3/simple-cache
        if (slot.block != null || block.heapBytes() > capacity) {
            return;
        }
        while (bytes + block.heapBytes() > capacity) {
            Slot oldest = queue.removeFirst();
            if (oldest.wasUsed) {
                oldest.wasUsed = false;
                queue.addLast(oldest);
            } else {
                empty(oldest);
            }
        }
        slot.block = block;
        queue.addLast(slot);
        bytes += block.heapBytes();
        // exercise ends
    }

    /** Drops a slot's block, and subtracts its size. The caller removes the slot from the queue. */
    private void empty(Slot slot) {
        Block block = slot.block;
        bytes -= block == null ? 0 : block.heapBytes();
        slot.block = null;
        slot.wasUsed = false;
    }

    /** Drops the blocks of a table that is being closed. */
    synchronized void remove(List<Slot> slots) {
        long before = bytes;
        slots.forEach(this::empty);
        if (bytes < before) {
            queue.removeIf(slot -> slot.block == null);
        }
    }

    synchronized long bytes() {
        return bytes;
    }
}
