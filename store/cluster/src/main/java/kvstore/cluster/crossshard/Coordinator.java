package kvstore.cluster.crossshard;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import kvstore.cluster.crossshard.Parts.Part;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.state.Outcome;
import kvstore.cluster.state.Steps;
import kvstore.cluster.v1.Attempt;
import kvstore.cluster.v1.Decide;
import kvstore.cluster.v1.Decision;
import kvstore.cluster.v1.ShardCall;
import kvstore.cluster.v1.ShardResult;
import kvstore.cluster.v1.Step;
import kvstore.cluster.v1.Vote;
import kvstore.consensus.NotProposedException;
import kvstore.net.CrossSlotException;
import kvstore.net.RefusedException;
import kvstore.net.link.Callbacks;
import kvstore.net.link.Failures;
import kvstore.net.v1.Change;
import kvstore.net.v1.Failure;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.Write;
import kvstore.net.v1.Written;

/**
 * The coordinator of two-phase commit, on the leader of a write's home shard.
 *
 * <ol>
 *   <li><b>Prepare.</b> Each other shard validates its part, stores it, locks its keys, and votes.
 *   <li><b>Decide.</b> One entry in the home's log applies the home's part and records the decision. That entry is the
 *       commit point.
 *   <li><b>Resolve.</b> The participants apply or discard their parts, and unlock.
 * </ol>
 *
 * <p>All state that matters is in the Raft logs, so the {@link Resolver} of any later leader finishes the work. The
 * client is answered after one try to resolve, so that its next transaction does not meet the locks of this one.
 */
final class Coordinator {

    private static final int MIN_BACKOFF_MILLIS = 2;
    private static final int MAX_BACKOFF_MILLIS = 64;
    private static final long CONTENTION_MILLIS = 5_000;
    private static final long MAX_QUEUE_MILLIS = 3_000;

    private static final CompletableFuture<ShardResult> OPEN =
            CompletableFuture.completedFuture(ShardResult.getDefaultInstance());

    private final GroupMember member;
    private final Waits waits;
    private final LockWaits locks;
    private final WriteHolds holds;
    private final KeyHolds keyHolds;
    private final Resolver resolver;

    /** Lets only one of this coordinator's batches at a time compete for the lock on a key. */
    private final KeyQueue queue = new KeyQueue();

    /** Set by every conflict. It outlasts the request, so that the client's retry counts as contended too. */
    private volatile long contendedUntilMillis = Long.MIN_VALUE;

    Coordinator(
            GroupMember member, Waits waits, LockWaits locks, WriteHolds holds, KeyHolds keyHolds, Resolver resolver) {
        this.member = member;
        this.waits = waits;
        this.locks = locks;
        this.holds = holds;
        this.keyHolds = keyHolds;
        this.resolver = resolver;
    }

    /** As {@link ShardReplica#commit}. */
    CompletableFuture<Outcome> commit(Write write, Shards shards) {
        Parts parts;
        try {
            parts = Parts.of(write, shards.slots());
        } catch (CrossSlotException e) {
            return CompletableFuture.failedFuture(e);
        }
        // The first group would copy its locks to each shard that it splits off.
        if (!parts.home().group().equals(member.group())
                || member.group().equals(shards.firstGroup())
                || parts.participants().stream().anyMatch(part -> part.group().equals(shards.firstGroup()))) {
            return CompletableFuture.failedFuture(GroupStore.moved());
        }
        long arrival = waits.nowMillis();
        return queue.run(
                queuedKeys(write, parts),
                () -> waits.nowMillis() - arrival > MAX_QUEUE_MILLIS
                        ? CompletableFuture.completedFuture(Outcome.LOCKED)
                        : attemptUntil(locks.deadline(), MIN_BACKOFF_MILLIS, parts, shards));
    }

    /**
     * Returns the keys that an unconditional batch locks. Conditional writes do not queue: once one commits, the others
     * usually fail, and they can do that in parallel.
     */
    private static List<ByteString> queuedKeys(Write write, Parts parts) {
        return write.getConditionsCount() > 0
                ? List.of()
                : parts.participants().stream()
                        .flatMap(part -> part.write().getChangesList().stream())
                        .map(Change::getKey)
                        .toList();
    }

    /** Retries after an attempt has yielded to another, with a random backoff. */
    private CompletableFuture<Outcome> attemptUntil(long deadline, int backoffMillis, Parts parts, Shards shards) {
        CompletableFuture<Outcome> attempt = keyHolds.inTurn(
                parts.home().write(),
                () -> waits.until(() -> !holds.isHeld(), deadline)
                        .thenCompose(free -> free
                                ? attempt(locks.priority(parts.home().write(), deadline), parts, shards)
                                : CompletableFuture.completedFuture(Outcome.LOCKED)));
        Callbacks.whenDone(attempt, (outcome, failure) -> {
            if (failure == null && outcome.kind() == Outcome.Kind.LOCKED) {
                contendedUntilMillis = waits.nowMillis() + CONTENTION_MILLIS;
            }
        });
        return attempt.thenCompose(outcome -> outcome.kind() != Outcome.Kind.LOCKED || waits.nowMillis() >= deadline
                ? attempt
                : waits.pause(1 + waits.random() % backoffMillis)
                        .thenCompose(over -> attemptUntil(
                                deadline, Math.min(MAX_BACKOFF_MILLIS, 2 * backoffMillis), parts, shards)));
    }

    private CompletableFuture<Outcome> attempt(long priority, Parts parts, Shards shards) {
        Attempt attempt;
        try {
            attempt = resolver.begin(priority);
        } catch (NotProposedException deposedWhileWaiting) {
            return CompletableFuture.failedFuture(deposedWhileWaiting);
        }
        List<CompletableFuture<ShardResult>> responses = prepare(attempt, parts, shards);
        return allVote(responses)
                .thenCompose(voted -> voted
                        ? decide(
                                attempt,
                                parts,
                                responses.stream()
                                        .map(response -> response.join().getVote())
                                        .toList(),
                                shards)
                        : withdraw(attempt, parts, responses, shards));
    }

    /** Completes with true once every participant has voted, or with false as soon as one has not. */
    private static CompletableFuture<Boolean> allVote(List<CompletableFuture<ShardResult>> responses) {
        CompletableFuture<Boolean> voted = new CompletableFuture<>();
        AtomicInteger missing = new AtomicInteger(responses.size());
        for (CompletableFuture<ShardResult> response : responses) {
            Callbacks.whenDone(response, (result, failure) -> {
                if (failure != null || result.getBusy()) {
                    voted.complete(false);
                } else if (missing.decrementAndGet() == 0) {
                    voted.complete(true);
                }
            });
        }
        return responses.isEmpty() ? CompletableFuture.completedFuture(true) : voted;
    }

    /** Unlocks each part as soon as its participant has responded, because another attempt may be waiting for it. */
    private CompletableFuture<Outcome> withdraw(
            Attempt attempt, Parts parts, List<CompletableFuture<ShardResult>> responses, Shards shards) {
        List<CompletableFuture<Void>> aborts = new ArrayList<>(List.of(resolver.abort(attempt, List.of(), shards)));
        for (int i = 0; i < responses.size(); i++) {
            List<String> participant = List.of(parts.participants().get(i).group());
            aborts.add(responses
                    .get(i)
                    .handle((result, failure) -> failure == null && result.getBusy() ? List.<String>of() : participant)
                    .thenCompose(locked -> resolver.abort(attempt, locked, shards)));
        }
        return Waits.settled(aborts)
                .thenCompose(aborted -> CompletableFuture.allOf(responses.toArray(CompletableFuture<?>[]::new)))
                .thenApply(responded -> Outcome.LOCKED)
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(notPrepared(failure)));
    }

    /**
     * Sends the prepares. Under contention, the first participant acts as a gate for the others, so that an attempt
     * that has to yield does not lock the keys that the winner is waiting for.
     */
    private List<CompletableFuture<ShardResult>> prepare(Attempt attempt, Parts parts, Shards shards) {
        boolean contended = waits.nowMillis() < contendedUntilMillis;
        List<CompletableFuture<ShardResult>> results = new ArrayList<>();
        for (Part part : parts.participants()) {
            ShardCall prepare = ShardCall.newBuilder()
                    .setStep(Steps.of(Step.newBuilder().setPrepare(attempt), part.write()))
                    .build();
            CompletableFuture<ShardResult> gate = contended && !results.isEmpty() ? results.get(0) : OPEN;
            results.add(gate.thenCompose(first -> first.getBusy() ? gate : shards.call(part.group(), prepare)));
        }
        return results;
    }

    private static RefusedException notPrepared(Throwable cause) {
        Failure failure = Failures.of(cause);
        boolean isFinal = failure.getReason() == Reason.DISK_FULL || failure.getReason() == Reason.INVALID;
        return new RefusedException(isFinal ? failure.getReason() : Reason.UNAVAILABLE, failure.getMessage());
    }

    private CompletableFuture<Outcome> decide(Attempt attempt, Parts parts, List<Vote> votes, Shards shards) {
        Decision.Builder decision = Decision.newBuilder().setAttempt(attempt);
        for (int i = 0; i < votes.size(); i++) {
            decision.addParticipantsBuilder()
                    .setGroup(parts.participants().get(i).group())
                    .setIndex(votes.get(i).getIndex());
        }
        Written refusal = firstRefusal(parts.participants(), votes);
        Decide.Builder decide = Decide.newBuilder()
                .setDecision(decision)
                .setRefusedCondition(refusal.getRefusedCondition())
                .addAllPositions(parts.home().positions());
        Write step = Steps.of(Step.newBuilder().setDecide(decide), parts.remainder(votes));
        return locks.propose(step, attempt, () -> true, locks.deadline())
                .whenComplete((outcome, failure) -> {
                    if (failure != null
                            && Failures.unwrap(failure) instanceof RefusedException refused
                            && refused.reason() == Reason.INVALID) {
                        var _ = abort(attempt, parts, shards); // it was too large to be proposed
                    } else if (failure != null) {
                        resolver.endInDoubt(attempt);
                    }
                })
                .thenCompose(outcome -> {
                    Decision committed = member.locks().decision(attempt);
                    return (committed == null ? abort(attempt, parts, shards) : resolver.commit(committed, shards))
                            .thenApply(resolved -> withCurrent(outcome, refusal));
                });
    }

    /** Returns the participants' first failed condition, numbered within the whole write; 0 if all have prepared. */
    private static Written firstRefusal(List<Part> participants, List<Vote> votes) {
        return IntStream.range(0, votes.size())
                .filter(i -> votes.get(i).hasRefusal())
                .mapToObj(i -> {
                    Written refusal = votes.get(i).getRefusal();
                    Part part = participants.get(i);
                    return refusal.toBuilder()
                            .setRefusedCondition(Steps.positionInWhole(
                                    refusal.getRefusedCondition(), part.write(), part.positions()))
                            .build();
                })
                .min(Comparator.comparingInt(Written::getRefusedCondition))
                .orElse(Written.getDefaultInstance());
    }

    /** Adds the state of a participant's key, which the home's log does not have. */
    private static Outcome withCurrent(Outcome outcome, Written refusal) {
        return outcome.kind() == Outcome.Kind.REFUSED && outcome.refusedCondition() == refusal.getRefusedCondition()
                ? new Outcome(
                        outcome.kind(),
                        refusal.getCurrent().getVersion(),
                        outcome.refusedCondition(),
                        refusal.getCurrent())
                : outcome;
    }

    private CompletableFuture<Void> abort(Attempt attempt, Parts parts, Shards shards) {
        return resolver.abort(
                attempt, parts.participants().stream().map(Part::group).toList(), shards);
    }
}
