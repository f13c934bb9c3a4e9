package kvstore.cluster.ratis;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import kvstore.base.MemoryPlan;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/**
 * Estimates the heap that a follower's unapplied entries take. Ratis keeps each of them in memory, and accepts any number.
 *
 * <p>Thread-safe.
 */
final class ApplyBacklog {
    /** The entry's objects, its index in the log, and its transaction context. */
    private static final long OVERHEAD_BYTES_PER_ENTRY = 1 << 10;

    private final Deque<Message> messages = new ArrayDeque<>();
    private long bytes;

    private record Message(long lastIndex, long bytes) {}

    /** Returns one group's share, which it may exceed by one message. */
    static long limitBytes(long heapBytes, int groups) {
        return MemoryPlan.ofHeap(heapBytes).applyBacklogBytes() / Math.max(1, groups);
    }

    /** Records entries that have been appended. They replace any that were recorded from their first index on. */
    synchronized void add(List<LogEntryProto> entries) {
        while (!messages.isEmpty()
                && messages.getLast().lastIndex >= entries.get(0).getIndex()) {
            bytes -= messages.removeLast().bytes;
        }
        long size = 0;
        for (LogEntryProto entry : entries) {
            size += entry.getStateMachineLogEntry().getLogData().size() + OVERHEAD_BYTES_PER_ENTRY;
        }
        messages.add(new Message(entries.getLast().getIndex(), size));
        bytes += size;
    }

    /**
     * Returns whether further entries must wait. They never wait for uncommitted ones, which a new leader can commit only
     * with a later entry.
     */
    synchronized boolean isFull(long applied, long committed, long limitBytes) {
        while (!messages.isEmpty() && messages.getFirst().lastIndex <= applied) {
            bytes -= messages.removeFirst().bytes;
        }
        return bytes > limitBytes && applied < committed;
    }
}
