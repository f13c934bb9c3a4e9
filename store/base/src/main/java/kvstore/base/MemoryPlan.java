package kvstore.base;

import static kvstore.internal.MemtableBudget.MEMTABLES_PER_STORE;

import java.util.List;
import java.util.stream.Stream;

/**
 * Divides the heap and the direct memory of a process. Every limit of a server or a node that grows with the heap is
 * defined here, so that together they fit. {@code docs/operate/memory.md} prints the plan. An embedded store has its
 * own defaults, because the rest of its heap belongs to the application.
 *
 * @param directBytes the limit of direct buffers, which by default equals that of the heap
 */
public record MemoryPlan(long heapBytes, long directBytes) {
    public static final MemoryPlan OF_PROCESS = ofHeap(Runtime.getRuntime().maxMemory());

    /** The shards of a node together have this many times the size of one memtable. */
    public static final int SHARD_MEMTABLES = 4;

    /** The number of gRPC streams of a port that can all have the widest HTTP/2 window. */
    public static final int WIDEST_STREAMS = 64;

    /** Eight shards and the metadata group, each with its newest log segment and as much again of older ones. */
    private static final int SEGMENTS_PER_NODE = 9 * 2;

    private static final long MIB = 1 << 20;

    /** A line of the plan. */
    public record Share(String name, long bytes) {}

    public static MemoryPlan ofHeap(long heapBytes) {
        return new MemoryPlan(heapBytes, heapBytes);
    }

    /** Returns how a single server or a standby divides its heap. */
    public List<Share> ofServer() {
        return withCommonShares(
                new Share("open scans and snapshots", serverReaderBytes()),
                new Share("memtables", MEMTABLES_PER_STORE * serverMemtableBytes()),
                new Share("block cache", serverCacheBytes()),
                new Share("quorum reads", quorumReadBytes() + reserveBytes(quorumReadBytes())));
    }

    /** Returns how a node with eight shards and the etcd API divides its heap. */
    public List<Share> ofNode() {
        return withCommonShares(
                new Share("open scans and snapshots", nodeReaderBytes()),
                new Share("memtables", (MEMTABLES_PER_STORE + SHARD_MEMTABLES) * nodeMemtableBytes()),
                new Share("block cache", 2 * nodeCacheBytes()),
                new Share("newest log entries", SEGMENTS_PER_NODE * logSegmentBytes()),
                new Share("log index", logIndexBytes()),
                new Share("unapplied log entries", applyBacklogBytes()));
    }

    private List<Share> withCommonShares(Share... own) {
        Stream<Share> common = Stream.of(
                new Share("work pool", workBytes()),
                new Share("input pool", inputBytes(workBytes())),
                new Share("reserve", reserveBytes(workBytes())),
                new Share("connections", connectionBytes()),
                new Share("gets of large values", lookupBytes()),
                new Share("watch history", watchHistoryBytes()),
                new Share("compaction threads", mergeBytes()));
        return Stream.concat(common, Stream.of(own)).toList();
    }

    /** Returns how a server or a node divides its direct memory, which holds messages while they cross the network. */
    public List<Share> ofDirectMemory() {
        long work = workBytes();
        return List.of(
                new Share("unread responses", work + reserveBytes(work) + unsentBytes(work)),
                new Share("arriving requests", inputBytes(work)),
                new Share(
                        "HTTP/2 windows", 2L * WIDEST_STREAMS * windowBytes(work))); // for the native and the etcd port
    }

    /** About 64 MiB go to fixed structures, and to the free space that the collector needs. */
    private long spareBytes() {
        return Math.max(heapBytes / 2, heapBytes - 64 * MIB);
    }

    /** Returns the pool for the values that requests read and copy, and for unread responses. */
    public long workBytes() {
        return Math.min(heapBytes / 4, Math.min(spareBytes(), directBytes) / 3);
    }

    /** Returns the pool for requests from their first byte to their response. */
    public static long inputBytes(long workBytes) {
        return workBytes / 4;
    }

    /** Returns the pool that lets small requests pass large ones. */
    public static long reserveBytes(long workBytes) {
        return workBytes / 8;
    }

    /** Returns the memory for responses that gRPC buffers while it still reports their streams as ready. */
    public static long unsentBytes(long workBytes) {
        return workBytes / 8;
    }

    /** Returns the widest HTTP/2 window of a gRPC stream. */
    public static int windowBytes(long workBytes) {
        return Math.clamp(workBytes / 128, 64 << 10, 8 << 20);
    }

    /**
     * Returns the size of the largest write. A large value also enlarges three memtables and the buffers of a flush and a
     * compaction, which no request holds. Every heap takes as much as a cluster accepts.
     */
    public long maxRequestBytes() {
        return Math.max(4 * MIB, Math.min(spareBytes(), directBytes) / 10);
    }

    /** Returns the memory for what clients keep open: streams, etcd watches, and pipelines whose replies are unread. */
    public long connectionBytes() {
        return heapBytes / 7;
    }

    public long watchHistoryBytes() {
        return Math.min(64 * MIB, heapBytes / 32);
    }

    /** Returns the memory for the additional threads of a compaction. */
    public long mergeBytes() {
        return heapBytes / 32;
    }

    /** Returns the memory for the large blocks and values that gets are reading, before any request can be charged. */
    public long lookupBytes() {
        return heapBytes / 32;
    }

    /** Returns the size of the largest block that a merging cursor keeps while it reads from its other runs. */
    public long maxIdleBlockBytes() {
        return Math.max(MIB, heapBytes / 128);
    }

    /** Returns the memory for the buffers of open scans, and for the old data that they and snapshots retain. */
    public long serverReaderBytes() {
        return Math.max(heapBytes / 8, Math.min(workBytes(), 24 * MIB)); // large values enlarge small memtables
    }

    /** As {@link #serverReaderBytes}; a node's memtables are smaller. */
    public long nodeReaderBytes() {
        return Math.max(heapBytes / 16, Math.min(heapBytes / 8, 16 * MIB));
    }

    /** Returns the default size of one memtable. */
    public long serverMemtableBytes() {
        return Math.min(64 * MIB, Math.min(heapBytes / 32, smallHeapUnitBytes()));
    }

    public long serverCacheBytes() {
        return Math.min(256 * MIB, Math.min(heapBytes / 8, 2 * smallHeapUnitBytes()));
    }

    /** Binds below 256 MiB, where the fixed structures take a larger part of the heap. */
    private long smallHeapUnitBytes() {
        return Math.max(2 * MIB, (heapBytes - 112 * MIB) / 9);
    }

    /** Returns the default size of one memtable. */
    public long nodeMemtableBytes() {
        return Math.min(16 * MIB, heapBytes / 64);
    }

    /** Returns the default size of each of a node's two caches: that of the metadata group, and that of all shards. */
    public long nodeCacheBytes() {
        return 2 * nodeMemtableBytes();
    }

    /** Returns the limit for the memtables of all shards, whatever size the operator gives to one memtable. */
    public long maxShardMemtableBytes() {
        return heapBytes / 8;
    }

    /** Returns the memory for values that await the confirmation of standbys. */
    public long quorumReadBytes() {
        return workBytes() / 8;
    }

    public long logSegmentBytes() {
        return Math.min(4 * MIB, heapBytes / 200);
    }

    /** Returns the memory for the index of the log entries that a node retains. */
    public long logIndexBytes() {
        return heapBytes / 16;
    }

    /** Returns the memory for the entries that a node's followers have not applied yet. */
    public long applyBacklogBytes() {
        return heapBytes / 32;
    }

    /** Returns the memory in which an import of an etcd snapshot selects the latest versions. No server runs beside it. */
    public long importBytes() {
        return heapBytes / 8;
    }

    /** Returns the largest block cache of the store that such an import fills. */
    public long importCacheBytes() {
        return heapBytes / 16;
    }
}
