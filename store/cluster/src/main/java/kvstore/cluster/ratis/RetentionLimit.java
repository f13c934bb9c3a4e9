package kvstore.cluster.ratis;

import java.util.Optional;
import kvstore.base.MemoryPlan;
import kvstore.io.DiskSpace;

/**
 * The upper bound on the log that a member retains for another member.
 *
 * @param bytes the size of the log from the first segment that the other member needs
 * @param entries the number of entries that could otherwise be purged
 */
record RetentionLimit(long bytes, long entries) {
    private static final long MAX_BYTES = 1L << 30;

    /** Ratis indexes every entry on the heap, even if its content is only on disk. Measured with Ratis 3.3.0. */
    private static final long HEAP_BYTES_PER_ENTRY = 320;

    /** A tenth of the disk stays free, up to this size: twice the default threshold at which puts are rejected. */
    private static final long MAX_RESERVE_BYTES = 10L << 30;

    private static final int RESERVE_DIVISOR = 10;

    /** Returns one group's share of the entries that a node may retain. */
    static long entriesPerGroup(long heapBytes, int groups) {
        return MemoryPlan.ofHeap(heapBytes).logIndexBytes() / HEAP_BYTES_PER_ENTRY / Math.max(1, groups);
    }

    /** Returns how many entries all damaged replicas of a node may keep until they are repaired: the whole share. */
    static long pinnedEntries(long heapBytes) {
        return entriesPerGroup(heapBytes, 1);
    }

    /** Returns the limit for an absent or slow member. Beyond the size of a snapshot, the snapshot is cheaper. */
    static RetentionLimit forLaggingMember(long snapshotBytes, Optional<DiskSpace> disk, long entries) {
        boolean isLow = disk.filter(
                        space -> space.freeBytes() < Math.min(space.sizeBytes() / RESERVE_DIVISOR, MAX_RESERVE_BYTES))
                .isPresent();
        return new RetentionLimit(isLow ? 0 : Math.min(snapshotBytes, MAX_BYTES), entries);
    }

    /**
     * Returns the limit for a member that is fetching a snapshot or the entries after it. It is higher, because a purge
     * would force another transfer, and so on. The logs may take half of the space that would be free without them.
     *
     * @param groups the number of groups on this node that have such a member; they share the space and the heap
     */
    static RetentionLimit forSnapshotReceiver(Optional<DiskSpace> disk, long heapBytes, int groups) {
        long freeBytes = disk.map(DiskSpace::freeBytes).orElse(MAX_BYTES);
        return new RetentionLimit(freeBytes / Math.max(1, groups), entriesPerGroup(heapBytes, groups));
    }

    /** Returns this limit for a member that may never return. */
    RetentionLimit forAbsentMember() {
        return new RetentionLimit(Math.min(bytes, MAX_BYTES), entries);
    }

    boolean allows(long logBytes, long flushedEntries) {
        return logBytes <= bytes && flushedEntries <= entries;
    }
}
