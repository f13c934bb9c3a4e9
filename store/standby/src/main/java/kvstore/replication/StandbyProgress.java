package kvstore.replication;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Leader-side tracking of standby progress, for write acknowledgements and quorum reads.
 *
 * <p><b>Rounds.</b> A partitioned leader may have been replaced without knowing it. After a read that must be
 * linearizable, the leader therefore starts a confirmation round and waits until enough standbys have acknowledged the
 * round. That proves that there was no successor at the time of the read. The standbys must also have the data that was
 * read, so that the next leader has it too.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class StandbyProgress {
    private final int needed;

    // All guarded by this.
    private final Map<Long, Long> positions = new HashMap<>();
    private final Map<Long, Long> rounds = new HashMap<>();
    private final List<Round> waiting = new ArrayList<>();
    private long lastRound;

    /** A read that is waiting for confirmation. */
    private record Round(long number, long position, CompletableFuture<@Nullable Void> done) {}

    /** @param needed the number of standbys that must acknowledge a write or a read's confirmation round */
    StandbyProgress(int needed) {
        this.needed = needed;
    }

    /**
     * Records that a standby has persisted all operations up to {@code operation} and has acknowledged {@code round}.
     */
    void heard(long copy, long operation, long round) {
        List<Round> over;
        synchronized (this) {
            positions.merge(copy, operation, Math::max);
            rounds.merge(copy, round, Math::max);
            notifyAll();
            over = waiting.stream().filter(this::isOver).toList();
            waiting.removeAll(over);
        }
        over.forEach(read -> read.done().complete(null));
    }

    private boolean isOver(Round round) {
        return having(rounds, round.number()) >= needed && having(positions, round.position()) >= needed;
    }

    private static int having(Map<Long, Long> each, long least) {
        int having = 0;
        for (long reached : each.values()) {
            if (reached >= least) {
                having++;
            }
        }
        return having;
    }

    /** Returns whether enough standbys have persisted an operation. */
    synchronized boolean confirmed(long operation) {
        return having(positions, operation) >= needed;
    }

    /**
     * Starts a round. The future completes when enough standbys have acknowledged it and enough have reached {@code
     * position}.
     */
    synchronized CompletableFuture<@Nullable Void> beginRound(long position) {
        if (needed == 0) {
            return CompletableFuture.completedFuture(null);
        }
        lastRound++;
        CompletableFuture<@Nullable Void> read = new CompletableFuture<>();
        waiting.add(new Round(lastRound, position, read));
        return read;
    }

    synchronized long lastRound() {
        return lastRound;
    }

    synchronized int count() {
        return positions.size();
    }

    /** Returns the position of the slowest standby. */
    synchronized long slowest(long ifNone) {
        return positions.values().stream().mapToLong(Long::longValue).min().orElse(ifNone);
    }

    /**
     * Waits until enough standbys have an operation or the timeout expires. Returns the number of standbys that have
     * it.
     */
    synchronized int await(long operation, Duration timeout) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        int having = having(positions, operation);
        while (having < needed) {
            long left = (deadline - System.nanoTime()) / 1_000_000;
            if (left <= 0) {
                return having;
            }
            wait(left);
            having = having(positions, operation);
        }
        return having;
    }
}
