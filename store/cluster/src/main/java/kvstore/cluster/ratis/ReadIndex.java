package kvstore.cluster.ratis;

import java.io.Closeable;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import kvstore.cluster.group.MovingAverage;
import kvstore.cluster.group.RequestCoalescer;
import kvstore.consensus.Consensus;
import kvstore.consensus.NotProposedException;
import kvstore.net.link.Workers;
import org.jspecify.annotations.Nullable;

/**
 * Raft's ReadIndex protocol, which yields the log index that a linearizable read must wait for.
 *
 * <p>A partitioned or paused leader may not know that it has been deposed and its data is stale. Before a read, it
 * therefore asks its peers for their terms. If a quorum, including this member, is in its term, no other leader had
 * been elected when the read arrived, and no acknowledged write is newer than this member's commit index. Concurrent
 * reads share one round.
 *
 * <p>Thread-safe.
 */
final class ReadIndex implements Closeable {
    /** A round is slow after this multiple of the average time, within the bounds below. */
    private static final int SLOW_FACTOR = 4;

    private static final long MIN_SLOW_MILLIS = 5;
    private static final long MAX_SLOW_MILLIS = 50;

    private final Consensus<?, ?> member;
    private final Duration roundTimeout;
    private final RequestCoalescer<Long> confirmations = new RequestCoalescer<>(this::confirm);
    private final MovingAverage roundNanos = new MovingAverage();
    private final AtomicBoolean watching = new AtomicBoolean();
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(Workers.named("kvstore-confirm"));

    private volatile @Nullable TermProbe others;
    private long rounds;
    private volatile @Nullable Round round;
    private volatile boolean closed;

    ReadIndex(Consensus<?, ?> member, Duration roundTimeout) {
        this.member = member;
        this.roundTimeout = roundTimeout;
    }

    /** Sets how peers are probed. Until then, only a sole voter can confirm its leadership. */
    void ask(TermProbe known) {
        others = known;
    }

    /** Returns the read index. Fails unless this member is the leader. */
    CompletableFuture<Long> next() {
        return confirmations.join();
    }

    /**
     * Returns the read index for a read on a follower. The follower has reported its term after the read arrived, as it
     * would in a round. If it forms a quorum with this member, as in a group of three, no round is needed.
     */
    CompletableFuture<Long> nextFor(String follower, long followerTerm) {
        // The term is read twice, so that the role, the quorum and the commit index all belong to it.
        if (!closed && member.term() == followerTerm && member.leads() && member.isMajority(Set.of(follower))) {
            long committed = member.committed();
            if (member.term() == followerTerm) {
                return CompletableFuture.completedFuture(committed);
            }
        }
        return next();
    }

    private CompletableFuture<Long> confirm() {
        // Read the term before the role: a member that steps down changes its role first and then its term.
        long term = member.term();
        if (!member.leads()) {
            return CompletableFuture.failedFuture(new NotProposedException("this node does not lead the group"));
        }
        Round begun = new Round(++rounds, term, member.committed());
        round = begun;
        if (closed) { // check after publishing the round, so that this thread or close() ends it
            return CompletableFuture.failedFuture(closed());
        }
        TermProbe asked = others;
        if (asked != null) {
            asked.askMajority(begun.number);
        }
        begun.look();
        watchOver();
        return begun.confirmed;
    }

    /** Schedules a check that probes all peers if the round is slow. */
    private void watchOver() {
        if (watching.compareAndSet(false, true)) {
            var _ = timer.schedule(this::helpRound, slowMillis(), TimeUnit.MILLISECONDS);
        }
    }

    /** With a fixed limit, an overloaded node would probe all peers in every round, and add to the load. */
    private long slowMillis() {
        long millis = TimeUnit.NANOSECONDS.toMillis(SLOW_FACTOR * roundNanos.get());
        return Math.max(MIN_SLOW_MILLIS, Math.min(millis, MAX_SLOW_MILLIS));
    }

    private void helpRound() {
        watching.set(false);
        Round current = round;
        if (current == null || current.confirmed.isDone()) {
            return;
        }
        try {
            help(current);
        } catch (RuntimeException | Error e) { // otherwise the round would never end and would block all later reads
            current.confirmed.completeExceptionally(e);
        }
        watchOver();
    }

    private void help(Round current) {
        long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - current.begunNanos);
        TermProbe asked = others;
        if (millis >= roundTimeout.toMillis()) {
            current.confirmed.completeExceptionally(new TimeoutException("the other nodes do not answer"));
        } else if (millis >= slowMillis() && !current.allAsked && asked != null) {
            current.allAsked = true;
            asked.askAll(current.number);
        }
    }

    /** Records the term that a peer has reported. */
    void heard(String id, long ofRound, long term) {
        Round current = round;
        if (current != null && current.number == ofRound) {
            current.heard(id, term);
        }
    }

    @Override
    public void close() {
        closed = true;
        timer.shutdownNow();
        Round last = round;
        if (last != null) {
            last.confirmed.completeExceptionally(closed());
        }
    }

    private static NotProposedException closed() {
        return new NotProposedException("this node no longer has a replica of the group");
    }

    /** One round of leadership confirmation, with the peers that have confirmed so far. */
    private final class Round {
        private final long number;
        private final long term;
        private final long committed;
        private final Set<String> agreed = new HashSet<>();
        private final CompletableFuture<Long> confirmed = new CompletableFuture<>();
        private final long begunNanos = System.nanoTime();
        private boolean allAsked;

        Round(long number, long term, long committed) {
            this.number = number;
            this.term = term;
            this.committed = committed;
        }

        synchronized void heard(String id, long theirTerm) {
            if (theirTerm == term) {
                agreed.add(id);
                look();
            } else if (theirTerm > term) {
                confirmed.completeExceptionally(new NotProposedException("another node leads the group now"));
            }
        }

        synchronized void look() {
            if (!confirmed.isDone() && member.isMajority(agreed)) {
                roundNanos.add(System.nanoTime() - begunNanos);
                confirmed.complete(committed);
            }
        }
    }
}
