package kvstore.cluster.state;

import java.io.IOException;
import kvstore.cluster.v1.Attempt;
import kvstore.cluster.v1.Decide;
import kvstore.cluster.v1.Prepared;
import kvstore.cluster.v1.Resolve;
import kvstore.cluster.v1.Step;
import kvstore.net.v1.Change;
import kvstore.net.v1.Condition;
import kvstore.net.v1.Write;
import org.jspecify.annotations.Nullable;

/**
 * Applies the {@linkplain Steps steps} of two-phase commit. Deterministic, like {@link WriteApplier}, which evaluates
 * each shard's part as an ordinary write.
 */
final class StepApplier {

    /** The outcome of a commit. Each shard numbers its own versions, so the whole write has none. */
    private static final Outcome DONE = Outcome.done(0);

    private final WriteApplier writes;
    private final ClientSessions clients;
    private final PendingEntries entries;
    private final LockTable locks;

    StepApplier(WriteApplier writes, ClientSessions clients, PendingEntries entries, LockTable locks) {
        this.writes = writes;
        this.clients = clients;
        this.entries = entries;
        this.locks = locks;
    }

    /** Applies a step of the log entry with this term and index. */
    Outcome apply(Write write, long term, long index) throws IOException {
        Step step = Steps.step(write);
        return switch (step.getKindCase()) {
            case PREPARE -> prepare(step.getPrepare(), Steps.part(write), index);
            case DECIDE -> decide(step.getDecide(), Steps.part(write), term);
            case RESOLVE -> resolve(step.getResolve());
            case FORGET -> {
                step.getForget().getAttemptsList().forEach(locks::forget);
                yield DONE;
            }
            case KIND_NOT_SET -> throw NewerLogError.has("a step of another kind");
        };
    }

    /** Refuses if a lock is in the way, because the log cannot wait. The leader may propose the step again. */
    private Outcome prepare(Attempt attempt, Write requested, long index) throws IOException {
        if (locks.prepared(attempt) != null) {
            return DONE; // a duplicate
        }
        if (locks.blocksApply(requested) || !locks.hasSpace()) {
            return Outcome.LOCKED;
        }
        Write.Builder part = requested.toBuilder();
        long deadline = ExpiryIndex.NONE;
        for (int i = 0; i < requested.getConditionsCount(); i++) {
            Condition condition = requested.getConditions(i);
            if (condition.getUnchanged().hasTo()) {
                ReadValidator.Comparison range = entries.compare(requested.getReadPoint(), condition);
                deadline = Math.min(deadline, range.earliestDeadline());
                if (Steps.spansShards(condition)) {
                    // The client knows only the total of all shards, which the home compares.
                    part.setConditions(i, condition.toBuilder().setUnchanged(range.found()));
                }
            } else {
                deadline = ExpiryIndex.earlier(deadline, entries.find(condition.getKey()));
            }
        }
        for (Change change : requested.getChangesList()) {
            if (change.getKeepTtl() || change.getKind() == Change.Kind.TOUCH) {
                deadline = ExpiryIndex.earlier(deadline, entries.find(change.getKey()));
            }
        }
        Prepared prepared = Prepared.newBuilder()
                .setAttempt(attempt)
                .setIndex(index)
                .setPart(part)
                .setDeadlineMillis(deadline == ExpiryIndex.NONE ? StoredEntry.NEVER : deadline)
                .build();
        Outcome refusal = writes.check(prepared.getPart());
        if (refusal != null) {
            return refusal;
        }
        locks.lock(prepared);
        return DONE;
    }

    /**
     * Refusals also go through the client's session. Otherwise the retry of a commit would conflict with its own writes,
     * and the client would run the transaction again.
     */
    private Outcome decide(Decide decide, Write part, long term) throws IOException {
        ClientHistory client = part.getClient() == 0 ? new ClientHistory() : clients.seen(part, entries.clockMillis());
        if (client == null) {
            return Outcome.FORGOTTEN;
        }
        Outcome earlier = client.outcomeOf(part.getNumber());
        if (earlier != null) {
            return earlier; // without a new decision, so that the parts of this attempt are discarded
        }
        // The leader of another term may already have told a participant to abort.
        if (term != decide.getDecision().getAttempt().getTerm() || locks.blocksApply(part)) {
            return Outcome.LOCKED;
        }
        Outcome refusal = firstRefusal(decide, part);
        if (refusal == null) {
            writes.commit(part);
            locks.decide(decide.getDecision());
        }
        Outcome outcome = refusal == null ? DONE : refusal;
        client.remember(part.getNumber(), outcome);
        return outcome;
    }

    private @Nullable Outcome firstRefusal(Decide decide, Write part) throws IOException {
        int elsewhere = decide.getRefusedCondition();
        Outcome own = writes.check(part);
        if (own != null) {
            int position = Steps.positionInWhole(own.refusedCondition(), part, decide.getPositionsList());
            if (elsewhere == 0 || position < elsewhere) {
                return Outcome.refused(position, own.version(), own.current());
            }
        }
        return elsewhere == 0 ? null : Outcome.refused(elsewhere, 0, null);
    }

    /** Never fails: the part was validated when it was prepared, and its locks have kept it valid. */
    private Outcome resolve(Resolve resolve) throws IOException {
        Prepared prepared = locks.pending(resolve.getAttempt());
        if (prepared != null) {
            if (prepared.getIndex() == resolve.getCommitIndex()) {
                writes.commit(prepared.getPart());
            }
            locks.unlock(resolve.getAttempt());
        }
        return DONE;
    }
}
