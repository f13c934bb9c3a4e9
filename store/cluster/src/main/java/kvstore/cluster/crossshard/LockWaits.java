package kvstore.cluster.crossshard;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.state.Footprint;
import kvstore.cluster.state.Outcome;
import kvstore.cluster.state.Steps;
import kvstore.cluster.v1.Attempt;
import kvstore.net.store.ClearWrite;
import kvstore.net.v1.Write;

/**
 * Parks the requests that find a key locked, on the leader.
 *
 * <p>A plain request holds no lock, so it may wait for any. Transactions follow the <i>wait-die</i> rule: an attempt
 * waits for attempts of a lower priority, and otherwise aborts. They therefore cannot deadlock, and of several that
 * compete for the same keys, one always proceeds. No attempt overtakes a waiting one of a higher priority, and no
 * prepare overtakes a waiting plain write, which overlapping read locks would otherwise starve.
 *
 * <p>A flush conflicts with every write, so in a busy shard it would always abort. It has the highest priority instead,
 * and waits for the plain writes that are waiting. That cannot deadlock, because no transaction waits for a flush.
 */
final class LockWaits {

    /** How long a request waits for locks before its client has to retry. */
    static final long MAX_MILLIS = 1_000;

    private static final int TIE_BREAKERS = 1 << 24;

    private final GroupMember member;
    private final Waits waits;

    /** The attempts that have met a lock here, until their step is applied or abandoned. */
    private final Map<Attempt, Footprint> waiting = new ConcurrentHashMap<>();

    private final Set<Footprint> waitingWrites = ConcurrentHashMap.newKeySet();

    LockWaits(GroupMember member, Waits waits) {
        this.member = member;
        this.waits = waits;
    }

    long deadline() {
        return waits.nowMillis() + MAX_MILLIS;
    }

    /** Returns the priority of a new attempt: how long its write has competed, which needs no shared clock. */
    long priority(Write part, long deadline) {
        long ageMillis = deadline() - deadline;
        return ClearWrite.is(part) ? Long.MAX_VALUE : ageMillis * TIE_BREAKERS + waits.random() % TIE_BREAKERS;
    }

    /** Returns how long a write had competed when this attempt began. */
    static long ageMillis(Attempt attempt) {
        return attempt.getPriority() / TIE_BREAKERS;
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
                : retryWhenUnlocked(write, proposed, deadline));
    }

    private CompletableFuture<Outcome> retryWhenUnlocked(
            Write write, CompletableFuture<Outcome> locked, long deadline) {
        Footprint footprint = Footprint.of(write);
        waitingWrites.add(footprint);
        return awaitResolved(member.locks().blockersOf(write), deadline)
                .thenCompose(resolved -> resolved ? retryIfLocked(write, member.write(write), deadline) : locked)
                .whenComplete((outcome, failure) -> waitingWrites.remove(footprint));
    }

    /** Returns whether a plain write waits for keys that a part would lock. */
    boolean hasWaitingWrite(Write part) {
        return !waitingWrites.isEmpty() && waitingWrites.stream().anyMatch(Footprint.of(part)::conflictsWith);
    }

    /** As {@link #propose}, once the plain writes that are waiting now have finished. */
    CompletableFuture<Outcome> proposeFlush(Write step, Attempt attempt, BooleanSupplier mayLock, long deadline) {
        List<Footprint> earlier = List.copyOf(waitingWrites);
        return waits.until(() -> earlier.stream().noneMatch(waitingWrites::contains), deadline)
                .thenCompose(finished -> finished && mayLock.getAsBoolean()
                        ? propose(step, attempt, mayLock, deadline)
                        : CompletableFuture.completedFuture(Outcome.LOCKED));
    }

    /**
     * Proposes a prepare or a decision once the locks of a lower priority on its keys are released. The test before the
     * proposal only saves log entries; the replicas test the locks again when they apply the step.
     *
     * @param mayRetry tested after each wait
     */
    CompletableFuture<Outcome> propose(Write step, Attempt attempt, BooleanSupplier mayRetry, long deadline) {
        Write part = Steps.part(step);
        List<Attempt> blockers = blockersOf(part, attempt);
        if (Stream.concat(blockers.stream(), rivalsOf(part, attempt))
                .anyMatch(other -> other.getPriority() >= attempt.getPriority())) {
            return CompletableFuture.completedFuture(Outcome.LOCKED);
        }
        Function<Boolean, CompletableFuture<Outcome>> retryIf =
                useful -> useful && waits.nowMillis() < deadline && mayRetry.getAsBoolean()
                        ? propose(step, attempt, mayRetry, deadline)
                        : CompletableFuture.completedFuture(Outcome.LOCKED);
        if (blockers.isEmpty()) {
            return member.write(step)
                    .thenCompose(outcome -> outcome.kind() == Outcome.Kind.LOCKED
                            ? retryIf.apply(!blockersOf(part, attempt).isEmpty())
                            : CompletableFuture.completedFuture(outcome));
        }
        waiting.put(attempt, Footprint.of(part));
        return awaitResolved(blockers, deadline)
                .thenCompose(retryIf)
                .whenComplete((outcome, failure) -> waiting.remove(attempt));
    }

    /** Excludes the attempt's own lock, which a duplicate prepare finds. */
    private List<Attempt> blockersOf(Write part, Attempt attempt) {
        return member.locks().blockersOf(part).stream()
                .filter(other -> !other.equals(attempt))
                .toList();
    }

    /** Returns the other attempts that wait for keys of a part. */
    private Stream<Attempt> rivalsOf(Write part, Attempt attempt) {
        if (waiting.isEmpty()) {
            return Stream.empty();
        }
        Footprint footprint = Footprint.of(part);
        return waiting.entrySet().stream()
                .filter(other ->
                        !other.getKey().equals(attempt) && other.getValue().conflictsWith(footprint))
                .map(Map.Entry::getKey);
    }
}
