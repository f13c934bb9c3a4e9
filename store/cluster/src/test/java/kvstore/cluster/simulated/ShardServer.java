package kvstore.cluster.simulated;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.Snapshot;
import kvstore.cluster.crossshard.ShardReplica;
import kvstore.cluster.crossshard.Shards;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.group.Timer;
import kvstore.cluster.scatter.WriteSplitter;
import kvstore.cluster.simulated.Coverage.Situation;
import kvstore.cluster.state.GroupSnapshot;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.state.Outcome;
import kvstore.cluster.v1.ShardCall;
import kvstore.cluster.v1.ShardResult;
import kvstore.net.RefusedException;
import kvstore.net.VersionedSnapshot;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.Found;
import kvstore.net.v1.ReadPoint;
import kvstore.net.v1.Write;
import org.jspecify.annotations.Nullable;

/** One process of a shard's replica. Serves requests as {@code GroupService} does, but without threads. */
final class ShardServer {
    private final SimulatedNode node;
    private final GroupMember member;
    private final Timer timer;
    private final ShardReplica replica;
    private final Shards shards;
    private final Coverage coverage;
    private boolean disconnected;

    ShardServer(SimulatedNode node, ShardNetwork network, Coverage coverage) {
        this.node = node;
        this.member = node.member();
        this.timer = node.timer();
        this.replica = new ShardReplica(member, timer, write -> null);
        this.shards = network.shards(member::isAlive);
        this.coverage = coverage;
        resolvePeriodically();
    }

    private void resolvePeriodically() {
        var _ = timer.after(ShardReplica.RESOLVE_INTERVAL_MILLIS, () -> {
            resolvePeriodically();
            replica.resolve(shards);
        });
    }

    GroupMember member() {
        return member;
    }

    /** Fails the pending calls to this process, as its callers' failure detectors do. It can still call others. */
    void disconnect() {
        disconnected = true;
    }

    boolean isReachable() {
        return member.isAlive() && !disconnected;
    }

    CompletableFuture<Found> get(ByteString key) {
        return member.fresh()
                .thenCompose(fresh -> awaitUnlocked(key))
                .thenCompose(unlocked -> read(store -> member.get(key)));
    }

    private CompletableFuture<Void> awaitUnlocked(ByteString key) {
        if (!replica.isLocked(key)) {
            return CompletableFuture.completedFuture(null);
        }
        coverage.count(Situation.GET_OF_LOCKED_KEY);
        return replica.awaitUnlocked(key);
    }

    CompletableFuture<Outcome> write(Write write) {
        return WriteSplitter.needsTwoPhases(write, shards.slots())
                ? replica.commit(write, shards)
                : replica.write(List.of(write)).get(0);
    }

    CompletableFuture<List<Outcome>> writeTogether(Write first, List<Write> successors) {
        return replica.writeTogether(first, successors);
    }

    CompletableFuture<ShardResult> serve(ShardCall call) {

        return replica.serve(call).thenApply(result -> {
            if (result.hasDecision()) {
                boolean committed = result.getDecision().hasAttempt();
                coverage.count(committed ? Situation.RECOVERED_COMMIT : Situation.RECOVERED_ABORT);
            } else if (result.hasReadPoint() && call.getHold().getMillis() > 0) {
                boolean forBackup = call.getHold().getMillis() == ShardClient.BACKUP_HOLD_MILLIS;
                coverage.count(forBackup ? Situation.BACKUP_HOLD : Situation.SNAPSHOT_HOLD);
            }
            return result;
        });
    }

    /** Takes a linearizable snapshot. */
    CompletableFuture<Snapshot> snapshot() {
        return member.fresh().thenCompose(fresh -> localSnapshot());
    }

    /** Takes a snapshot that includes a log index, as a follower takes a checkpoint for a backup. */
    CompletableFuture<Snapshot> checkpoint(long index) {
        return member.reach(index).thenCompose(reached -> localSnapshot());
    }

    private CompletableFuture<Snapshot> localSnapshot() {
        return read(store -> new ServedSnapshot(store.snapshot().withTtlsFrom(member.ttlClockMillis()), store));
    }

    private <T> CompletableFuture<T> read(GroupMember.Use<T> read) {
        try {
            return member.isAlive()
                    ? CompletableFuture.completedFuture(member.use(read))
                    : CompletableFuture.failedFuture(new IOException("the node was killed"));
        } catch (IOException e) {
            return CompletableFuture.failedFuture(new AssertionError("the disk does not fail", e));
        }
    }

    /** A snapshot that is lost when its node is killed or installs a Raft snapshot. */
    private final class ServedSnapshot implements VersionedSnapshot {
        private final GroupSnapshot snapshot;
        private final GroupStore store;

        ServedSnapshot(GroupSnapshot snapshot, GroupStore store) {
            this.snapshot = snapshot;
            this.store = store;
        }

        private Snapshot reachable() throws RefusedException {
            if (!member.isAlive() || !node.store().equals(store)) {
                throw new RefusedException(Reason.SNAPSHOT_GONE, "the store was closed");
            }
            return snapshot;
        }

        @Override
        public List<ReadPoint> readPoints() {
            return snapshot.readPoints();
        }

        @Override
        public byte @Nullable [] get(byte[] key) throws IOException {
            return reachable().get(key);
        }

        @Override
        public Cursor scan(KeyRange range) throws IOException {
            return reachable().scan(range);
        }

        @Override
        public Cursor scanReverse(KeyRange range) throws IOException {
            return reachable().scanReverse(range);
        }

        @Override
        public void close() throws IOException {
            snapshot.close();
        }
    }
}
