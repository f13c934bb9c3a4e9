package kvstore.cluster.crossshard;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.state.Outcome;
import kvstore.cluster.state.Steps;
import kvstore.cluster.v1.Attempt;
import kvstore.net.v1.Write;

/**
 * Parks the requests that find a key locked, on the leader.
 *
 * <p>A plain request holds no lock, so it may wait for any. Transactions follow the <i>wait-die</i> rule: an attempt
 * waits for attempts of a lower priority, and otherwise aborts. They therefore cannot deadlock, and of several that
 * compete for the same keys, one always proceeds.
 */
final class LockWaits {

    /** How long a request waits for locks before its client has to retry. */
    static final long MAX_MILLIS = 1_000;

    private final GroupMember member;
    private final Waits waits;

    LockWaits(GroupMember member, Waits waits) {
        this.member = member;
        this.waits = waits;
    }

    long deadline() {
        return waits.nowMillis() + MAX_MILLIS;
    }

    /** Completes with true once these attempts have no locks, or with false at the deadline. */
    CompletableFuture<Boolean> awaitResolved(List<Attempt> attempts, long deadline) {
        return waits.until(
                () -> attempts.stream().allMatch(attempt -> member.locks().prepared(attempt) == null), deadline);
    }

    /** Proposes a plain write again whenever the locks that stopped it are released. */
    CompletableFuture<Outcome> retryIfLocked(Write write, CompletableFuture<Outcome> proposed, long deadline) {
        return proposed.thenCompose(outcome -> outcome.kind() != Outcome.Kind.LOCKED || waits.nowMillis() >= deadline
                ? proposed
                : awaitResolved(member.locks().blockersOf(write), deadline)
                        .thenCompose(
                                resolved -> resolved ? retryIfLocked(write, member.write(write), deadline) : proposed));
    }

    /**
     * Proposes a prepare or a decision, and again whenever the locks of a lower priority that stopped it are released.
     *
     * @param mayRetry tested before each further proposal
     */
    CompletableFuture<Outcome> propose(Write step, Attempt attempt, BooleanSupplier mayRetry, long deadline) {
        CompletableFuture<Outcome> proposed = member.write(step);
        return proposed.thenCompose(outcome -> {
            List<Attempt> blockers =
                    outcome.kind() == Outcome.Kind.LOCKED ? member.locks().blockersOf(Steps.part(step)) : List.of();
            if (blockers.isEmpty()
                    || blockers.stream().anyMatch(other -> other.getPriority() >= attempt.getPriority())) {
                return proposed;
            }
            return awaitResolved(blockers, deadline)
                    .thenCompose(resolved -> resolved && waits.nowMillis() < deadline && mayRetry.getAsBoolean()
                            ? propose(step, attempt, mayRetry, deadline)
                            : proposed);
        });
    }
}
