package kvstore.cluster.group;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import kvstore.Limits;
import kvstore.cluster.state.Outcome;
import kvstore.consensus.Consensus;
import kvstore.net.v1.Write;

/**
 * A fair queue of writes awaiting proposal. Clients are served round-robin, and each client's writes keep their order.
 * A bulk import therefore does not delay other clients, and its writes are the ones rejected when the queue is full.
 *
 * <p>Not thread-safe.
 */
final class WaitingWrites {
    /** Encoding overhead per write in a log entry. */
    private static final int WRITE_OVERHEAD_BYTES = 5;

    /** Minimum size charged for a touch, which rewrites the whole value. Limits a log entry to about a hundred touches. */
    private static final int TOUCH_BYTES = Consensus.MAX_ENTRY_BYTES / TouchCounter.MAX_IN_WRITE;

    /** Size charged for each entry that a transaction has read. Limits the validation work of a log entry. */
    private static final int READ_BYTES = Consensus.MAX_ENTRY_BYTES / (2 * Limits.MAX_TRANSACTION_READS);

    private final long maxBytes;

    /** Non-empty queues by client ID, in the order in which they are served. */
    private final Map<Long, Line> lines = new LinkedHashMap<>();

    private int count;
    private long bytes;

    /**
     * A queued write and the future for its outcome.
     *
     * @param workBytes the size charged in addition, for the work of applying the write
     * @param successors the writes that directly follow in the same log entry; {@code bytes} includes them
     */
    record Waiting(
            Write write, int bytes, long workBytes, CompletableFuture<Outcome> outcome, List<Waiting> successors) {
        static Waiting of(Write write) {
            return of(write, 0);
        }

        /** @param rewrittenBytes the size of the values that the write touches */
        static Waiting of(Write write, long rewrittenBytes) {
            long workBytes = Math.max(rewrittenBytes, (long) TouchCounter.in(write) * TOUCH_BYTES);
            for (int i = 0; i < write.getConditionsCount(); i++) {
                workBytes += (long) write.getConditions(i).getUnchanged().getEntries() * READ_BYTES;
            }
            return new Waiting(write, write.getSerializedSize(), workBytes, new CompletableFuture<>(), List.of());
        }

        Waiting followedBy(List<Write> writes) {
            List<Waiting> next = writes.stream().map(Waiting::of).toList();
            int added = next.stream()
                    .mapToInt(one -> one.bytes + WRITE_OVERHEAD_BYTES)
                    .sum();
            return new Waiting(write, bytes + added, workBytes, outcome, next);
        }
    }

    private static final class Line {
        private final Deque<Waiting> writes = new ArrayDeque<>();
        private long bytes;
    }

    WaitingWrites(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /**
     * @param refused receives the writes evicted from a full queue: the newest of the client with the most queued bytes
     */
    void add(Waiting write, List<Waiting> refused) {
        Line own = lines.computeIfAbsent(write.write.getClient(), first -> new Line());
        own.writes.add(write);
        count(own, write, 1);
        while (bytes > maxBytes) {
            Line longest = Collections.max(lines.values(), Comparator.comparingLong(line -> line.bytes));
            Waiting last = longest.writes.removeLast();
            count(longest, last, -1);
            refused.add(last);
        }
    }

    /** Removes the writes that fit into one log entry. Oversized writes have been rejected earlier. */
    List<Waiting> takeEntry() {
        List<Waiting> taken = new ArrayList<>();
        long entryBytes = 0;
        while (count > 0) {
            Line line = lines.values().iterator().next();
            Waiting next = line.writes.getFirst();
            entryBytes += next.bytes + WRITE_OVERHEAD_BYTES + next.workBytes;
            if (entryBytes > Consensus.MAX_ENTRY_BYTES && !taken.isEmpty()) {
                break;
            }
            taken.add(line.writes.removeFirst());
            count(line, next, -1);
            // Rotate only if not all writes fit. Otherwise a client's request numbers stay consecutive, which makes
            // them cheaper to record for deduplication.
            if (entryBytes + bytes > Consensus.MAX_ENTRY_BYTES && lines.remove(next.write.getClient()) != null) {
                lines.put(next.write.getClient(), line);
            }
        }
        return taken;
    }

    /** @param sign 1 for an added write, -1 for a removed one */
    private void count(Line line, Waiting write, int sign) {
        line.bytes += (long) sign * write.bytes;
        bytes += (long) sign * write.bytes;
        count += sign;
        if (line.writes.isEmpty()) {
            lines.remove(write.write.getClient());
        }
    }

    int count() {
        return count;
    }

    long bytes() {
        return bytes;
    }
}
