package kvstore.net.store;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import kvstore.KeyValueStore;
import kvstore.Limits;
import kvstore.Snapshot;
import kvstore.WriteBatch;
import kvstore.internal.ExpiryClock;
import kvstore.net.link.WriteLimits;
import kvstore.net.memory.Lease;
import kvstore.net.memory.Leases;
import kvstore.net.memory.MemoryBudget;
import kvstore.net.store.PendingBatch.Value;
import kvstore.net.store.WriteEvaluator.Refusal;
import kvstore.net.v1.Change;
import kvstore.net.v1.Condition;
import kvstore.net.v1.Found;
import kvstore.net.v1.Write;
import kvstore.net.v1.Written;
import kvstore.net.watches.RecentChanges.Made;
import kvstore.txn.CommitTracker.Commit;
import kvstore.txn.CommitTracker.Conflict;
import org.jspecify.annotations.Nullable;

/**
 * Combines writes into one batch of a store. Each write is validated and then evaluated by {@link WriteEvaluator} as if
 * the earlier writes of the group were already applied. That is exact as long as nothing else writes to the store.
 */
final class WriteGroup {
    /** The bytes of stored values, rewritten or returned, after which a group takes no further write. */
    private static final int FULL_BYTES = 2 << 20;

    private static final Leases LEASES = new Leases(MemoryBudget.OF_PROCESS);

    private final KeyValueStore store;
    private final PendingBatch pending;
    private final WriteEvaluator<Value> evaluator;
    private final Commits commits;
    private final ChangeStamps stamps;

    /** The keys of all changes so far. Unlike the batch, they include touches that keep the deadline. */
    private final List<ByteString> changedKeys = new ArrayList<>();

    /** Charged only once the values are read: the single writer thread must not wait for its own clients' memory. */
    private final Lease lease = LEASES.forWork();

    /** The size of the stored values that touches rewrite and that refusals return. Requests do not show it. */
    private long storedBytes;

    private boolean written;

    /** Keeps readers from finding an entry expired that a write of this group has found live. */
    private @Nullable Runnable expiryHold;

    /** The transactions that have been validated for queued writes. */
    interface Commits {
        /** Removes and returns the transaction that a write commits, or {@code null} for any other write. */
        @Nullable
        Commit take(Write write);
    }

    /** @param revision the last revision before this group */
    WriteGroup(
            KeyValueStore store,
            EntryVersions versions,
            ChangeStamps stamps,
            Expirations expirations,
            long revision,
            Commits commits,
            WriteBatch batch) {
        this.store = store;
        this.stamps = stamps;
        this.commits = commits;
        this.pending = new PendingBatch(store, versions, expirations, revision, batch);
        this.evaluator = new WriteEvaluator<>(pending);
    }

    /** Returns whether further writes belong in the next group. */
    boolean isFull() {
        return storedBytes >= FULL_BYTES;
    }

    /**
     * Adds the changes of a write, unless one of its conditions fails.
     *
     * @return the response to send once the group is durable: even a refusal can depend on changes that are not yet
     *     written
     * @throws IllegalArgumentException if the write is invalid; nothing was added
     * @throws UnsupportedOperationException if a single server does not support the write; nothing was added
     */
    Written add(Write write) throws IOException {
        try (Commit commit = commits.take(write)) {
            check(write);
            boolean blind = WriteEvaluator.isBlind(write);
            if (expiryHold == null && (commit != null || !blind)) {
                expiryHold =
                        ExpiryClock.of(store).holdExpiry(0); // which deadlines the group depends on is not known yet
            }
            if (blind) {
                return add(write, commit, null);
            }
            // Reads of the store itself would each consult the clock, and a key could expire between two of them.
            try (Snapshot snapshot = store.snapshot()) {
                return add(write, commit, snapshot);
            }
        }
    }

    /**
     * @param commit replaces the conditions of a transaction's write
     * @param snapshot {@code null} for a blind write
     */
    private Written add(Write write, @Nullable Commit commit, @Nullable Snapshot snapshot) throws IOException {
        pending.begin(write, snapshot);
        if (commit != null) {
            commit.checkAgainst(pending.sortedKeys());
            Conflict conflict = commit.conflict(store);
            if (conflict != null) {
                return refused(conflict.read() + 1, null);
            }
            pending.dependOn(commit.validUntil());
        }
        if (snapshot != null) {
            Refusal<Value> refusal = evaluator.check(write);
            refusal = refusal == null ? checkStamps(write) : refusal;
            if (refusal != null) {
                return refused(refusal.position() + (commit == null ? 0 : commit.size()), refusal.current());
            }
            checkKeptValues(write);
        }
        return apply(write);
    }

    private @Nullable Refusal<Value> checkStamps(Write write) throws IOException {
        for (int i = 0; i < write.getConditionsCount(); i++) {
            ByteString key = write.getConditions(i).getKey();
            long stamp = write.getConditions(i).getStamp();
            if (stamp != 0 && (stamp != stamps.of(key) || changedKeys.contains(key))) {
                return new Refusal<>(i + 1, pending.find(key));
            }
        }
        return null;
    }

    private Written apply(Write write) throws IOException {
        for (int i = 0; i < write.getChangesCount(); i++) {
            changedKeys.add(write.getChanges(i).getKey());
        }
        long version = evaluator.apply(write);
        pending.end(write, version);
        return Written.newBuilder().setVersion(version).build();
    }

    private Written refused(int position, @Nullable Value current) {
        Found found = current == null
                ? Found.getDefaultInstance()
                : current.found(pending.clockMillis()).toBuilder()
                        .setDeadlineMillis(pending.visibleDeadline(current))
                        .build();
        storedBytes += found.getValue().size();
        return Written.newBuilder()
                .setRefusedCondition(position)
                .setCurrent(found)
                .build();
    }

    void write() throws IOException {
        replaceExpiryHold(
                pending.validUntil() == Long.MAX_VALUE
                        ? null
                        : ExpiryClock.of(store).holdExpiry(pending.validUntil()));
        stamps.begin(changedKeys);
        try {
            store.write(pending.batch());
        } finally {
            stamps.end();
        }
        written = true;
    }

    /** Must be called once the batch is written or abandoned. */
    void release() {
        lease.close();
        replaceExpiryHold(null);
    }

    private void replaceExpiryHold(@Nullable Runnable next) {
        if (expiryHold != null) {
            expiryHold.run();
        }
        expiryHold = next;
    }

    /** Returns whether the batch is known to be written. A store can fail after writing it, if no standby confirms. */
    boolean isWritten() {
        return written;
    }

    int changeCount() {
        return changedKeys.size();
    }

    /** Returns the last revision of the group. */
    long revision() {
        return pending.revision();
    }

    /** Returns the writes and expiries that have revisions, in order. */
    List<Made> made() {
        return pending.made();
    }

    /** Returns the keys that the group changes. */
    NavigableSet<byte[]> sortedKeys() {
        return pending.sortedKeys();
    }

    /** Publishes the new versions of the changed keys. */
    void publishVersions() {
        pending.publishVersions();
    }

    /**
     * Validates a write before anything is added, because half a write would make the batch unusable for the other
     * writes.
     */
    private static void check(Write write) {
        if (write.getClient() != 0) {
            throw new UnsupportedOperationException("a single server does not deduplicate writes; send the client ID"
                    + " that Hello returns, which is 0, and do not retry them: client="
                    + Long.toUnsignedString(write.getClient()));
        }
        for (Condition condition : write.getConditionsList()) {
            if (condition.getHoldsCase() == Condition.HoldsCase.HOLDS_NOT_SET) {
                throw new UnsupportedOperationException(
                        "this server is older than the client and does not know such a condition");
            }
        }
        long bytes = 0;
        for (Change change : write.getChangesList()) {
            Change.Kind kind = change.getKind();
            if (kind != Change.Kind.PUT && kind != Change.Kind.DELETE && kind != Change.Kind.TOUCH) {
                throw new UnsupportedOperationException(
                        "this server can only put, delete and touch: kind=" + change.getKindValue());
            }
            WriteRules.check(change);
            WriteLimits.OF_STORES.check(
                    change.getKey().size(), change.getValue().size());
            checkExpiring(change, change.getValue(), null);
            bytes += WriteLimits.bytes(change.getKey().size(), change.getValue().size());
        }
        WriteLimits.OF_STORES.checkWrite(bytes);
    }

    /**
     * Reads the keys whose value or TTL the write keeps, so that an unreadable or oversized one fails the write before
     * it is added.
     */
    private void checkKeptValues(Write write) throws IOException {
        long touchedBytes = 0;
        int touches = 0;
        for (Change change : write.getChangesList()) {
            boolean touch = change.getKind() == Change.Kind.TOUCH;
            Value current = touch || change.getKeepTtl() ? pending.find(change.getKey()) : null;
            if (current != null) {
                checkExpiring(change, touch ? current.value() : change.getValue(), current);
                touches += touch ? 1 : 0;
                touchedBytes += touch ? current.value().size() : 0;
            }
        }
        // A touch rewrites the value, which takes space in the batch.
        if (touchedBytes > Math.min(MemoryBudget.OF_PROCESS.maxTouchedBytes(touches), Limits.MAX_BATCH_BYTES / 2)) {
            throw new IllegalArgumentException(WriteLimits.touchRefusal(touchedBytes));
        }
        storedBytes += touchedBytes;
        lease.hold(storedBytes + WriteLimits.memory(storedBytes, 0));
    }

    /** @param current the entry whose TTL the change may keep */
    private static void checkExpiring(Change change, ByteString value, @Nullable Value current) {
        boolean keepsTtl = change.getKeepTtl() && current != null && current.deadlineMillis() != VersionedValue.NEVER;
        boolean expires = change.getTtlMillis() != 0 || change.getDeadlineMillis() != 0 || keepsTtl;
        if (expires && value.size() > Limits.MAX_EXPIRING_VALUE_BYTES) {
            throw new IllegalArgumentException("a value that expires has at most " + Limits.MAX_EXPIRING_VALUE_BYTES
                    + " bytes: valueBytes=" + value.size());
        }
        if (change.getTtlMillis() < 0 || change.getDeadlineMillis() < 0) {
            throw new IllegalArgumentException(
                    "the time to live is too long; omit it for an entry that never expires: ttlMillis="
                            + Long.toUnsignedString(change.getTtlMillis()));
        }
    }
}
