package kvstore.cluster.crossshard;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import kvstore.KeyRange;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.group.Timer;
import kvstore.cluster.state.Outcome;
import kvstore.cluster.state.Steps;
import kvstore.cluster.v1.Attempt;
import kvstore.cluster.v1.Hold;
import kvstore.cluster.v1.Prepared;
import kvstore.cluster.v1.ShardCall;
import kvstore.cluster.v1.ShardResult;
import kvstore.cluster.v1.Step;
import kvstore.cluster.v1.Validate;
import kvstore.cluster.v1.Vote;
import kvstore.net.RefusedException;
import kvstore.net.link.Failures;
import kvstore.net.link.Ranges;
import kvstore.net.store.ClearWrite;
import kvstore.net.v1.Failure;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.ReadPoint;
import kvstore.net.v1.Write;
import kvstore.net.v1.Written;
import org.jspecify.annotations.Nullable;

/**
 * One replica's part in the transactions and snapshots that span shards. While the replica leads, it serves the calls
 * of other shards, coordinates commits, and parks the requests that find a key locked.
 */
public final class ShardReplica {

    /** How often {@link #resolve} should run. */
    public static final long RESOLVE_INTERVAL_MILLIS = 250;

    static final ShardResult BUSY = ShardResult.newBuilder().setBusy(true).build();

    private final GroupMember member;
    private final LockWaits locks;
    private final Function<Write, @Nullable Failure> admission;
    private final WriteHolds holds;
    private final KeyHolds keyHolds;
    private final Resolver resolver;
    private final Coordinator coordinator;

    /** @param admission returns why a part must not be prepared now, such as a full disk, or {@code null} */
    public ShardReplica(GroupMember member, Timer timer, Function<Write, @Nullable Failure> admission) {
        this.member = member;
        Waits waits = new Waits(timer);
        this.locks = new LockWaits(member, waits);
        this.admission = admission;
        this.holds = new WriteHolds(member, waits);
        this.keyHolds = new KeyHolds(waits);
        this.resolver = new Resolver(member, waits);
        this.coordinator = new Coordinator(member, waits, locks, holds, keyHolds, resolver);
    }

    /** Returns the error for a request that has waited too long for a lock. */
    public static RefusedException locked() {
        return new RefusedException(
                Reason.UNAVAILABLE,
                "the keys are locked by a transaction across shards; try again, and if this lasts, give"
                        + " contended keys one hash tag, or check 'kv cluster status' for a shard without a leader");
    }

    /** Returns whether a prepared transaction may write a key. A get must test this before it reads the key. */
    public boolean isLocked(ByteString key) {
        return !member.locks().writersOf(key).isEmpty();
    }

    /** Completes when a get may read a key that is {@linkplain #isLocked locked} now. Later locks do not matter. */
    public CompletableFuture<Void> awaitUnlocked(ByteString key) {
        return awaitUnlocked(KeyRange.only(key.toByteArray()));
    }

    private CompletableFuture<Void> awaitUnlocked(KeyRange range) {
        return locks.awaitResolved(member.locks().writersOf(range), locks.deadline())
                .thenCompose(resolved ->
                        resolved ? CompletableFuture.completedFuture(null) : CompletableFuture.failedFuture(locked()));
    }

    /** As {@link GroupMember#write(List)}, but a write waits for the holds and locks on its keys. */
    public List<CompletableFuture<Outcome>> write(List<Write> writes) {
        if (writes.stream().anyMatch(keyHolds::defers)) {
            return writes.stream().map(this::writeInTurn).toList();
        }
        long deadline = locks.deadline();
        List<CompletableFuture<Outcome>> outcomes = new ArrayList<>(member.write(writes));
        for (int i = 0; i < writes.size(); i++) {
            Write write = writes.get(i);
            outcomes.set(i, keyHolds.track(write, locks.retryIfLocked(write, outcomes.get(i), deadline)));
        }
        return List.copyOf(outcomes);
    }

    /**
     * As {@link GroupMember#writeTogether}. If the key is held or locked, only the first write waits and has an
     * outcome. The client then resends the successors.
     */
    public CompletableFuture<List<Outcome>> writeTogether(Write first, List<Write> successors) {
        if (keyHolds.defers(first)) {
            return writeInTurn(first).thenApply(List::of);
        }
        long deadline = locks.deadline();
        CompletableFuture<List<Outcome>> proposed = member.writeTogether(first, successors);
        return keyHolds.track(first, locks.retryIfLocked(first, proposed.thenApply(all -> all.get(0)), deadline))
                .thenCombine(
                        proposed, (outcome, all) -> all.get(0).kind() == Outcome.Kind.LOCKED ? List.of(outcome) : all);
    }

    private CompletableFuture<Outcome> writeInTurn(Write write) {
        return keyHolds.inTurn(write, () -> locks.retryIfLocked(write, member.write(write), locks.deadline()));
    }

    /**
     * Commits a write that spans shards, and whose {@linkplain WriteSplitter#home home} is this shard.
     *
     * @return fails with a {@link RefusedException} or a {@link CrossSlotException} if this call certainly changed
     *     nothing, and otherwise as {@link GroupMember#write(Write)}
     */
    public CompletableFuture<Outcome> commit(Write write, Shards shards) {
        return coordinator.commit(write, shards);
    }

    /** Finishes the transactions that a failure has interrupted. Call periodically, from one thread. */
    public void resolve(Shards shards) {
        resolver.run(shards);
    }

    /** Returns for how long the oldest transaction has held its locks under this leader; 0 if there is none. */
    public long oldestLockMillis() {
        return resolver.oldestLockMillis();
    }

    /** Serves a call from any node. Fails unless this replica leads. */
    public CompletableFuture<ShardResult> serve(ShardCall call) {
        return switch (call.getKindCase()) {
            case STEP -> propose(call.getStep());
            case INQUIRE -> resolver.decisionOf(call.getInquire());
            case HOLD -> hold(call.getHold());
            case VALIDATE -> validate(call.getValidate());
            case AWAIT_RESOLVED ->
                member.fresh()
                        .thenCompose(fresh -> awaitUnlocked(Ranges.of(call.getAwaitResolved())))
                        .thenApply(unlocked -> ShardResult.getDefaultInstance());
            case RELEASE -> {
                release(call.getRelease());
                yield CompletableFuture.completedFuture(ShardResult.getDefaultInstance());
            }
            case KIND_NOT_SET -> refuse(Failures.of(Reason.UNSUPPORTED, "this node is older than the caller"));
        };
    }

    private static CompletableFuture<ShardResult> refuse(Failure failure) {
        return CompletableFuture.failedFuture(new RefusedException(failure.getReason(), failure.getMessage()));
    }

    private CompletableFuture<ShardResult> propose(Write write) {
        Step step;
        try {
            step = Steps.step(write);
        } catch (InvalidProtocolBufferException e) {
            return CompletableFuture.failedFuture(e);
        }
        if (!step.hasPrepare()) {
            return member.write(write).thenApply(resolved -> ShardResult.getDefaultInstance());
        }
        Failure refusal = admission.apply(write);
        if (refusal != null) {
            return refuse(refusal);
        }
        Write part = Steps.part(write);
        // A prepare that waited for the hold would keep the locks in other held shards from draining.
        if (ClearWrite.is(part)) {
            return locks.proposeFlush(write, step.getPrepare(), () -> !holds.isHeld(), locks.deadline())
                    .thenApply(outcome -> vote(step.getPrepare(), outcome));
        }
        BooleanSupplier mayLock =
                () -> !holds.isHeld() && !keyHolds.refuses(part, step.getPrepare()) && !locks.hasWaitingWrite(part);
        return !mayLock.getAsBoolean()
                ? CompletableFuture.completedFuture(BUSY)
                : keyHolds.track(part, locks.propose(write, step.getPrepare(), mayLock, locks.deadline()))
                        .thenApply(outcome -> vote(step.getPrepare(), outcome));
    }

    private ShardResult vote(Attempt attempt, Outcome outcome) {
        Vote.Builder vote = Vote.newBuilder();
        Prepared prepared = member.locks().prepared(attempt);
        if (outcome.kind() == Outcome.Kind.REFUSED) {
            vote.setRefusal(Written.newBuilder()
                    .setRefusedCondition(outcome.refusedCondition())
                    .setCurrent(Objects.requireNonNull(outcome.current())));
        } else if (prepared == null) {
            return BUSY;
        } else {
            vote.setIndex(prepared.getIndex());
            prepared.getPart().getConditionsList().stream()
                    .filter(Steps::spansShards)
                    .forEach(range ->
                            vote.addShares(range.getUnchanged().toBuilder().clearTo()));
        }
        return ShardResult.newBuilder().setVote(vote).build();
    }

    private CompletableFuture<ShardResult> hold(Hold hold) {
        if (hold.getMillis() == 0) {
            return CompletableFuture.completedFuture(readPoint());
        }
        boolean wholeShard = hold.getKeysCount() == 0;
        BooleanSupplier isUnlocked = () -> wholeShard
                ? member.locks().isEmpty()
                : hold.getKeysList().stream().noneMatch(this::isLocked);
        if (resolver.oldestLockMillis() > LockWaits.MAX_MILLIS && !isUnlocked.getAsBoolean()) {
            return CompletableFuture.completedFuture(BUSY); // the hold would pause the writers in vain
        }
        CompletableFuture<Boolean> acquired = wholeShard
                ? holds.acquire(hold, () -> member.isIdle() && isUnlocked.getAsBoolean() && !resolver.hasRunning())
                : keyHolds.acquire(hold, isUnlocked);
        return acquired.thenApply(drained -> drained ? readPoint() : BUSY);
    }

    private ShardResult readPoint() {
        member.announceCommits(); // a follower may take a checkpoint at this index
        return ShardResult.newBuilder()
                .setReadPoint(
                        ReadPoint.newBuilder().setLogIndex(member.history().lastIndex()))
                .build();
    }

    /** Needs the ReadIndex barrier, because a deposed leader would miss the changes of its successor. */
    private CompletableFuture<ShardResult> validate(Validate validate) {
        return member.fresh()
                .thenApply(fresh -> ShardResult.newBuilder()
                        .setChanged(member.history().since(validate.getSince().getLogIndex()))
                        .build())
                .whenComplete((changed, failure) -> release(validate.getHold()));
    }

    private void release(long hold) {
        holds.release(hold);
        keyHolds.release(hold);
    }
}
