package kvstore.cluster.state;

import com.google.protobuf.ByteString;
import java.io.IOException;
import kvstore.cluster.v1.LogEntry;
import kvstore.net.link.ReadConditions;
import kvstore.net.store.ClearWrite;
import kvstore.net.store.WriteEvaluator;
import kvstore.net.store.WriteEvaluator.Refusal;
import kvstore.net.v1.Change;
import kvstore.net.v1.Found;
import kvstore.net.v1.Write;
import org.jspecify.annotations.Nullable;

/**
 * Applies the writes of a Raft log entry atomically and deduplicates retries. {@link WriteEvaluator} decides what each
 * write does.
 */
final class WriteApplier {
    private final SlotOwnership division;
    private final ClientSessions clients;
    private final PendingEntries entries;
    private final LockTable locks;
    private final WriteEvaluator<StoredEntry> evaluator;

    WriteApplier(SlotOwnership division, ClientSessions clients, PendingEntries entries, LockTable locks) {
        this.locks = locks;
        this.division = division;
        this.clients = clients;
        this.entries = entries;
        this.evaluator = new WriteEvaluator<>(entries);
    }

    /** Returns whether any write of a log entry has to read the current state. */
    static boolean needEntries(LogEntry entry) {
        for (Write write : entry.getWritesList()) {
            if (!WriteEvaluator.isBlind(write) || Steps.isStep(write)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Applies a write. Thousands of refusals fit into one log entry, and their values would exhaust every replica's heap.
     * So the later ones have no value, and their clients send them again.
     */
    Outcome apply(Write write) throws IOException {
        Outcome outcome = decide(write);
        Found current = outcome.current();
        return current == null || entries.mayReturn(current.getValue())
                ? outcome
                : Outcome.refused(outcome.refusedCondition(), outcome.version(), null);
    }

    private Outcome decide(Write write) throws IOException {
        if (!division.slots().has(write)) {
            return Outcome.MOVED;
        }
        if (locks.blocksApply(write)) {
            return Outcome.LOCKED;
        }
        if (write.getClient() == 0) {
            return judge(write);
        }
        ClientHistory client = clients.seen(write, entries.clockMillis());
        if (client == null) {
            return Outcome.FORGOTTEN;
        }
        Outcome earlier = client.outcomeOf(write.getNumber());
        if (earlier != null) {
            return earlier.kind() == Outcome.Kind.REFUSED ? refuseAgain(earlier, write) : earlier;
        }
        Outcome outcome = judge(write);
        client.remember(write.getNumber(), outcome);
        return outcome;
    }

    /** Returns why a write must not be applied, or {@code null} if its conditions hold. Changes nothing. */
    @Nullable
    Outcome check(Write write) throws IOException {
        Refusal<StoredEntry> refusal = evaluator.check(write);
        return refusal == null ? null : refused(refusal.position(), refusal.current());
    }

    /** Applies the changes of a write that has passed {@link #check}. */
    void commit(Write write) throws IOException {
        removeExpired(write);
        var _ = change(write);
    }

    private long change(Write write) throws IOException {
        return ClearWrite.is(write) ? entries.clear() : evaluator.apply(write);
    }

    private void removeExpired(Write write) throws IOException {
        if (entries.hasExpired()) {
            for (Change change : write.getChangesList()) {
                entries.expire(change.getKey());
            }
        }
    }

    private Outcome judge(Write write) throws IOException {
        removeExpired(write);
        if (WriteEvaluator.isBlind(write)) {
            return Outcome.done(change(write));
        }
        Refusal<StoredEntry> refusal = evaluator.check(write);
        return refusal == null ? Outcome.done(evaluator.apply(write)) : refused(refusal.position(), refusal.current());
    }

    private Outcome refused(int position, @Nullable StoredEntry current) {
        return current == null
                ? Outcome.refused(position, 0, Found.getDefaultInstance())
                : Outcome.refused(position, current.version(), current.found(entries.clockMillis()));
    }

    /**
     * Returns the outcome for a retry of a refused write. It includes the key's value only if that has not changed
     * since.
     */
    private Outcome refuseAgain(Outcome refusal, Write write) throws IOException {
        if (ReadConditions.isCommit(write)) {
            return refused(refusal.refusedCondition(), null); // a conflict never has a value
        }
        ByteString key = refusedKey(write, refusal.refusedCondition());
        StoredEntry current = key == null ? null : entries.find(key);
        boolean unchanged = key != null && (current == null ? 0 : current.version()) == refusal.version();
        return unchanged ? refused(refusal.refusedCondition(), current) : refusal;
    }

    /**
     * Returns the key at the position of a refusal, or {@code null} if the client reused the number of a write for a
     * different one.
     */
    private static @Nullable ByteString refusedKey(Write write, int position) {
        int change = position - 1 - write.getConditionsCount();
        if (change < 0) {
            return write.getConditions(position - 1).getKey();
        }
        return change < write.getChangesCount() ? write.getChanges(change).getKey() : null;
    }
}
