package kvstore.net.store;

import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import kvstore.Cursor;
import kvstore.Entry;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.ReadSet;
import kvstore.Snapshot;
import kvstore.net.RefusedException;
import kvstore.net.VersionedSnapshot;
import kvstore.net.link.Failures;
import kvstore.net.link.ReadConditions;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.ReadPoint;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.Write;
import kvstore.txn.CommitTracker;
import org.jspecify.annotations.Nullable;

/**
 * The transactions of a single server. Keeps the open snapshots, and validates each commit against its snapshot before
 * the commit joins the {@link GroupedWrites}. The store itself need not support transactions.
 *
 * <p><b>Threads.</b> Any.
 */
public final class ServedTransactions {
    private static final SecureRandom RANDOM = new SecureRandom();

    private final KeyValueStore store;
    private final ServedChanges changes;
    private final GroupedWrites writes;

    /** By token. Tokens are random, so that one from another server or an earlier process matches no snapshot. */
    private final Map<Long, Snapshot> snapshots = new ConcurrentHashMap<>();

    public ServedTransactions(KeyValueStore store, ServedChanges changes, GroupedWrites writes) {
        this.store = store;
        this.changes = changes;
        this.writes = writes;
    }

    /** Takes a snapshot that commits can refer to until it is closed. */
    public VersionedSnapshot snapshot() throws IOException {
        Snapshot snapshot = store.snapshot();
        long token;
        do {
            token = RANDOM.nextLong(1, Long.MAX_VALUE);
        } while (snapshots.putIfAbsent(token, snapshot) != null);
        return new Registered(snapshot, token);
    }

    /** Returns whether a commit is validated with at most {@code maxGets} gets of each state, and without a scan. */
    public static boolean hasOnlyGets(Write commit, int maxGets) {
        return commit.getConditionsCount() <= maxGets
                && commit.getConditionsList().stream()
                        .noneMatch(condition -> condition.getUnchanged().hasTo());
    }

    /**
     * Reads the ranges of a commit again, which may block, and adds the commit to the next write group. The group also
     * reports a conflict, so that the reply waits for the same durability as other refused conditions. Call {@link
     * GroupedWrites#begin} afterwards.
     */
    public void add(Request request, Consumer<Reply> answer) {
        CommitTracker.Commit commit;
        try {
            commit = validate(request.getWrite());
        } catch (IOException | RuntimeException | Error e) {
            answer.accept(Failures.reply(request.getId(), Failures.of(e)));
            return;
        }
        Request validated = request.toBuilder()
                .setWrite(request.getWrite().toBuilder().clearConditions().clearReadPoint())
                .build();
        changes.expect(validated.getWrite(), commit);
        writes.add(validated, answer);
    }

    private CommitTracker.Commit validate(Write commit) throws IOException {
        List<ReadSet.Read> reads = ReadConditions.reads(commit);
        long token = commit.getReadPoint().getToken();
        Snapshot snapshot = snapshots.get(token);
        if (snapshot == null) {
            throw snapshotGone();
        }
        try {
            for (ReadSet.Read read : reads) {
                checkEntries(read, snapshot);
            }
            return changes.commits().validate(new ReadSet(snapshot, reads), store);
        } catch (IllegalStateException e) {
            if (snapshots.containsKey(token)) {
                throw e;
            }
            throw snapshotGone(); // closed during the validation
        }
    }

    /** Enforces the limit on a transaction's reads, which would otherwise rely on the client's own count. */
    private static void checkEntries(ReadSet.Read read, Snapshot snapshot) throws IOException {
        if (read.range().onlyKey() != null) {
            return;
        }
        try (Cursor cursor = snapshot.scan(read.range())) {
            for (int entries = 1; cursor.next(); entries++) {
                if (entries > read.entries()) {
                    throw new IllegalArgumentException("a condition must state how many entries the snapshot has in "
                            + read.range().describe() + ", and there are more: entries=" + read.entries());
                }
            }
        }
    }

    private static RefusedException snapshotGone() {
        return new RefusedException(
                Reason.SNAPSHOT_GONE, "the snapshot was closed, its lease has expired, or the server has restarted");
    }

    private final class Registered implements VersionedSnapshot {
        private final Snapshot snapshot;
        private final long token;

        Registered(Snapshot snapshot, long token) {
            this.snapshot = snapshot;
            this.token = token;
        }

        @Override
        public List<ReadPoint> readPoints() {
            return List.of(ReadPoint.newBuilder().setToken(token).build());
        }

        @Override
        public byte @Nullable [] get(byte[] key) throws IOException {
            return snapshot.get(key);
        }

        @Override
        public @Nullable Entry find(byte[] key) throws IOException {
            return snapshot.find(key);
        }

        @Override
        public Cursor scan(KeyRange range) throws IOException {
            return snapshot.scan(range);
        }

        @Override
        public Cursor scanReverse(KeyRange range) throws IOException {
            return snapshot.scanReverse(range);
        }

        @Override
        public void close() throws IOException {
            snapshots.remove(token, snapshot);
            snapshot.close();
        }
    }
}
