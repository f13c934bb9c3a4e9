package kvstore.internal;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import kvstore.ConflictException;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.StoreTransaction;
import kvstore.TransactionTimeoutException;
import kvstore.codec.Deadline;
import kvstore.internal.WriteBuffer.Write;
import org.jspecify.annotations.Nullable;

/**
 * Commits the queued updates of a hot key with one fsync or round trip. The transaction whose turn it is, the
 * <em>leader</em>, invites the waiters of its {@link RetryQueue} one at a time. Each <em>follower</em> runs its body in
 * its own thread on the previous member's value, and the leader appends the result to its own writes.
 *
 * <p>All members read and write only that key, which the leader's commit validates. They are therefore serialized in
 * queue order at that commit, and share its outcome. No member returns before then.
 */
final class CombinedCommit {
    /** Limits the attempts that one conflict with another process wastes. */
    private static final int MAX_FOLLOWERS = 100;

    /** How long the leader invites, unless its own attempt took longer: the slower the store, the more it saves. */
    private static final long INVITING_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final BufferedTransaction leader;
    private final CompletableFuture<Boolean> outcome = new CompletableFuture<>();

    /** The earliest deadline of the members. Leader only. */
    private Deadline deadline;

    /** What the members have in common. With different timeouts, a short one could fail the others' commit. */
    record Kind(KeyValueStore store, KeyRange key, Duration timeout) {}

    CombinedCommit(BufferedTransaction leader, Deadline deadline) {
        this.leader = leader;
        this.deadline = deadline;
    }

    /** Commits the leader's transaction together with those that accept an invitation. */
    void lead(RetryQueue.Turn turn, Kind kind, long attemptNanos) throws IOException {
        try {
            long invitingNanos = Math.min(Math.max(INVITING_NANOS, attemptNanos), deadline.remainingNanos() / 4);
            if (gather(turn, kind, Duration.ofNanos(invitingNanos)) == 0) {
                leader.commit();
                return;
            }
            leader.commit(deadline, (reads, batch) -> {
                // In a thread of its own, because an interrupt of the leader must not fail the followers.
                Thread.startVirtualThread(() -> {
                    try {
                        kind.store.writeIf(reads, batch);
                        outcome.complete(true);
                    } catch (Throwable e) {
                        outcome.completeExceptionally(e);
                    }
                });
                awaitOutcome();
            });
        } finally {
            outcome.completeExceptionally(new ConflictException(kind.key)); // has an effect only if nothing was sent
        }
    }

    /** Appends the followers' writes to the leader's, and returns the number of followers. */
    private int gather(RetryQueue.Turn turn, Kind kind, Duration invitingTime) throws IOException {
        Deadline inviting = Deadline.after(invitingTime);
        int followers = 0;
        Write latest = leader.onlyUpdate();
        while (latest != null && followers < MAX_FOLLOWERS && inviting.remainingNanos() > 0) {
            Invitation invitation = new Invitation(latest, kind);
            Reply reply = turn.invite(kind, invitation) ? invitation.awaitReply() : null;
            if (reply == null) {
                break;
            }
            followers++;
            deadline = reply.deadline.remainingNanos() < deadline.remainingNanos() ? reply.deadline : deadline;
            if (reply.write != null) {
                leader.repeat(reply.write);
                latest = leader.onlyUpdate();
            }
        }
        return followers;
    }

    private void awaitOutcome() throws IOException {
        try {
            outcome.join();
        } catch (CompletionException e) {
            switch (e.getCause()) {
                case TransactionTimeoutException earliest -> throw new ConflictException(earliest);
                case IOException failure -> throw failure;
                case RuntimeException failure -> throw failure;
                case null, default -> throw e;
            }
        }
    }

    /** @param write {@code null} if the follower has only read the key */
    private record Reply(@Nullable Write write, Deadline deadline) {}

    /** A follower's place in the commit. */
    final class Invitation {
        private final Write previous;
        private final Kind kind;

        /** Completed with {@code null} by whichever side gives up first. */
        private final CompletableFuture<@Nullable Reply> reply = new CompletableFuture<>();

        private Invitation(Write previous, Kind kind) {
            this.previous = previous;
            this.kind = kind;
        }

        /** Leaves time to commit without a follower whose body is slow. */
        private @Nullable Reply awaitReply() {
            long nanos = Math.min(RetryQueue.TURN_NANOS / 2, deadline.remainingNanos() / 2);
            return reply.completeOnTimeout(null, nanos, TimeUnit.NANOSECONDS).join();
        }

        /** Returns whether the follower's write became part of the commit. If not, it must commit alone. */
        boolean wasAccepted() {
            return reply.getNow(null) != null;
        }

        /** Runs a follower's body, and returns its result once the leader has committed. */
        <T extends @Nullable Object> T follow(StoreTransaction.Body<T> body, Deadline own) throws IOException {
            try {
                T result = propose(body, own);
                awaitOutcome();
                return result;
            } catch (ConflictException e) {
                TransactionCounters.countConflict(kind.store);
                throw e;
            }
        }

        private <T extends @Nullable Object> T propose(StoreTransaction.Body<T> body, Deadline own) throws IOException {
            try (BufferedTransaction follower = leader.continuedFrom(previous, own)) {
                Write before = Objects.requireNonNull(follower.onlyUpdate());
                T result = follower.runBody(body);
                Write after = follower.onlyUpdate();
                if (after != null
                        && own.remainingNanos() > 0
                        && reply.complete(new Reply(after == before ? null : after, own))) {
                    return result;
                }
            } catch (InterruptedIOException e) {
                throw e;
            } catch (IOException | RuntimeException _) {
                // The body has seen a value that may never be committed, so only a retry can tell whether it fails.
            } finally {
                reply.complete(null);
            }
            throw new ConflictException(kind.key);
        }
    }
}
