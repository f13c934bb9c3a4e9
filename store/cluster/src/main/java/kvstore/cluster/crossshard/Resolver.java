package kvstore.cluster.crossshard;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.state.Outcome;
import kvstore.cluster.state.Steps;
import kvstore.cluster.v1.Attempt;
import kvstore.cluster.v1.Decision;
import kvstore.cluster.v1.Forget;
import kvstore.cluster.v1.Participant;
import kvstore.cluster.v1.Prepared;
import kvstore.cluster.v1.Resolve;
import kvstore.cluster.v1.ShardCall;
import kvstore.cluster.v1.ShardResult;
import kvstore.cluster.v1.Step;
import kvstore.consensus.NotProposedException;
import kvstore.net.link.Callbacks;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The second phase of two-phase commit, and its recovery. As the home, a shard sends its decisions to the participants
 * until all have applied them. As a participant, it requests the decision for any part that stays prepared.
 *
 * <p><b>Presumed abort.</b> An attempt is aborted if the home has no decision and the attempt is not running. An attempt
 * runs only in the term in which it began, and until its proposed decision can no longer be applied. Timers determine
 * only when a participant asks, never the outcome.
 */
final class Resolver {

    private static final Logger LOG = LoggerFactory.getLogger(Resolver.class);

    /** Bounds the size of a log entry. */
    private static final int MAX_FORGOTTEN_AT_ONCE = 10_000;

    private final GroupMember member;
    private final Waits waits;
    /** Starts at a random number, so that two nodes never share an attempt's ID, even during a change of leader. */
    private final AtomicLong attempts;

    /** The attempts of this coordinator that may still commit. */
    private final Set<Attempt> running = ConcurrentHashMap.newKeySet();
    /** The attempts for which a resolve, a forget or an inquiry is in flight. */
    private final Set<Attempt> inFlight = ConcurrentHashMap.newKeySet();
    /** The decisions that all participants have applied. */
    private final Queue<Attempt> finished = new ConcurrentLinkedQueue<>();

    /** When {@link #run} first saw each prepared part. Confined to its thread. */
    private Map<Attempt, Long> firstSeenMillis = Map.of();

    private volatile long oldestLockMillis;

    Resolver(GroupMember member, Waits waits) {
        this.member = member;
        this.waits = waits;
        this.attempts = new AtomicLong(waits.random());
    }

    /**
     * Starts an attempt, which must end with {@link #commit}, {@link #abort} or {@link #endInDoubt}.
     *
     * @throws NotProposedException unless this replica leads; an attempt belongs to the leader of its term
     */
    Attempt begin(long priority) throws NotProposedException {
        long term = member.term();
        if (!member.leads()) {
            throw new NotProposedException("this node no longer leads");
        }
        Attempt attempt = Attempt.newBuilder()
                .setHome(member.group())
                .setTerm(term)
                .setPriority(priority)
                .setNumber(attempts.incrementAndGet())
                .build();
        running.add(attempt);
        return attempt;
    }

    boolean hasRunning() {
        return !running.isEmpty();
    }

    long oldestLockMillis() {
        return oldestLockMillis;
    }

    /** Sends a decision to its participants. Completes when they have responded or failed; {@link #run} retries. */
    CompletableFuture<Void> commit(Decision decision, Shards shards) {
        Attempt attempt = decision.getAttempt();
        inFlight.add(attempt);
        running.remove(attempt);
        List<CompletableFuture<ShardResult>> resolves = decision.getParticipantsList().stream()
                .map(participant -> shards.call(participant.getGroup(), resolve(attempt, participant.getIndex())))
                .toList();
        return Waits.settled(resolves).thenRun(() -> {
            if (resolves.stream().anyMatch(CompletableFuture::isCompletedExceptionally)) {
                inFlight.remove(attempt);
            } else {
                finished.add(attempt);
            }
        });
    }

    /** Ends an attempt that cannot commit. A participant that misses the message asks later. */
    CompletableFuture<Void> abort(Attempt attempt, List<String> participants, Shards shards) {
        running.remove(attempt);
        return Waits.settled(participants.stream()
                .map(group -> shards.call(group, resolve(attempt, 0)))
                .toList());
    }

    /** Ends an attempt whose proposed decision may be in the log, once the log shows whether it counts. */
    void endInDoubt(Attempt attempt) {
        long lastIndex = member.lastIndex();
        Callbacks.whenDone(
                waits.until(
                        () -> member.applied() >= lastIndex || member.term() != attempt.getTerm() || !member.isAlive(),
                        Long.MAX_VALUE),
                (known, failure) -> {
                    if (failure == null && known) {
                        running.remove(attempt);
                    }
                });
    }

    private static ShardCall resolve(Attempt attempt, long commitIndex) {
        Step.Builder step = Step.newBuilder()
                .setResolve(Resolve.newBuilder().setAttempt(attempt).setCommitIndex(commitIndex));
        return ShardCall.newBuilder().setStep(Steps.of(step)).build();
    }

    /** Answers a participant's inquiry. Fails unless this replica leads. */
    CompletableFuture<ShardResult> decisionOf(Attempt attempt) {
        // This test comes first: if the attempt has ended by now, the barrier makes its decision visible.
        if (running.contains(attempt)) {
            return CompletableFuture.completedFuture(ShardReplica.BUSY);
        }
        return member.fresh()
                .thenApply(fresh -> ShardResult.newBuilder()
                        .setDecision(Objects.requireNonNullElse(
                                member.locks().decision(attempt), Decision.getDefaultInstance()))
                        .build());
    }

    /** As {@link ShardReplica#resolve}. */
    void run(Shards shards) {
        boolean leads = member.leads();
        inquire(leads ? member.locks().prepared() : List.of(), shards);
        forgetFinished();
        for (Decision decision : leads ? member.locks().decisions() : List.<Decision>of()) {
            if (!running.contains(decision.getAttempt()) && !inFlight.contains(decision.getAttempt())) {
                var _ = commit(decision, shards);
            }
        }
    }

    /** Requests the decisions for the parts that were already prepared in the previous run. */
    private void inquire(List<Prepared> parts, Shards shards) {
        long now = waits.nowMillis();
        Map<Attempt, Long> seen = new HashMap<>();
        for (Prepared part : parts) {
            Attempt attempt = part.getAttempt();
            seen.put(attempt, firstSeenMillis.getOrDefault(attempt, now));
            if (firstSeenMillis.containsKey(attempt) && inFlight.add(attempt)) {
                ShardCall inquiry = ShardCall.newBuilder().setInquire(attempt).build();
                track(
                        List.of(attempt),
                        shards.call(attempt.getHome(), inquiry).thenCompose(result -> apply(attempt, result)));
            }
        }
        firstSeenMillis = seen;
        oldestLockMillis = now - seen.values().stream().min(Long::compare).orElse(now);
    }

    private CompletableFuture<Outcome> apply(Attempt attempt, ShardResult result) {
        if (result.getBusy()) {
            return CompletableFuture.completedFuture(Outcome.LOCKED);
        }
        long commitIndex = result.getDecision().getParticipantsList().stream()
                .filter(participant -> participant.getGroup().equals(member.group()))
                .mapToLong(Participant::getIndex)
                .findFirst()
                .orElse(0);
        return member.write(resolve(attempt, commitIndex).getStep());
    }

    private void forgetFinished() {
        Forget.Builder forget = Forget.newBuilder();
        while (!finished.isEmpty() && forget.getAttemptsCount() < MAX_FORGOTTEN_AT_ONCE) {
            forget.addAttempts(finished.remove());
        }
        if (forget.getAttemptsCount() > 0) {
            track(
                    forget.getAttemptsList(),
                    member.write(Steps.of(Step.newBuilder().setForget(forget))));
        }
    }

    private void track(List<Attempt> busy, CompletableFuture<Outcome> work) {
        Callbacks.whenDone(work, (done, failure) -> {
            if (failure != null) {
                LOG.debug("cannot finish a transaction across shards; will retry", failure);
            }
            busy.forEach(inFlight::remove);
        });
    }
}
