package kvstore.cluster.simulated;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.ReadSet;
import kvstore.Snapshot;
import kvstore.cluster.crossshard.Cut;
import kvstore.cluster.crossshard.ShardReplica;
import kvstore.cluster.scatter.CompositeSnapshot;
import kvstore.cluster.scatter.WriteSplitter;
import kvstore.cluster.simulated.Access.Value;
import kvstore.cluster.simulated.Coverage.Situation;
import kvstore.cluster.simulated.Delivery.Call;
import kvstore.cluster.state.Outcome;
import kvstore.cluster.state.Steps;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.net.VersionedSnapshot;
import kvstore.net.link.ReadConditions;
import kvstore.net.link.TtlChecksum;
import kvstore.net.v1.Change;
import kvstore.net.v1.Condition;
import kvstore.net.v1.Found;
import kvstore.net.v1.ReadPoint;
import kvstore.net.v1.Write;
import org.jspecify.annotations.Nullable;

/**
 * A client of a {@link ShardedCluster} that runs one operation at a time and records it. Gets and writes are retried
 * until they are answered, a write under the same request number. A failed read ends its transaction.
 */
final class ShardClient {
    /** Shorter than any hold of a snapshot, so that the two can be counted separately. */
    static final int BACKUP_HOLD_MILLIS = 80;

    private static final int MAX_RETRY_MILLIS = 20;

    private final ShardedCluster cluster;
    private final ShardedRun run;
    private final Simulation simulation;
    private final Coverage coverage;
    private final int id;
    private long lastNumber;
    private int successes;

    /** The last value that the client has read or written for each key. */
    private final Map<ByteString, ByteString> known = new HashMap<>();

    ShardClient(ShardedCluster cluster, ShardedRun run) {
        this.cluster = cluster;
        this.run = run;
        this.simulation = cluster.simulation();
        this.coverage = cluster.coverage();
        this.id = cluster.newId();
    }

    /** Returns the number of applied writes and commits, and of completed gets, snapshots and backups. */
    int successes() {
        return successes;
    }

    /** Returns the condition that a key is as this client has last seen it. */
    Condition unchanged(ByteString key) {
        ByteString value = known.getOrDefault(key, ByteString.EMPTY);
        Condition.Builder condition = Condition.newBuilder().setKey(key);
        return (value.isEmpty() ? condition.setAbsent(true) : condition.setValue(value)).build();
    }

    CompletableFuture<Void> get(ByteString key) {
        long start = simulation.now();
        return untilAnswered(
                        () -> cluster.network().send(Call.GET, ShardNetwork.shardOf(key), server -> server.get(key)))
                .thenAccept(found -> recordSuccess("get", start, List.of(saw(key, Value.of(found)))));
    }

    /** Writes a batch, if its conditions hold. */
    CompletableFuture<Void> write(List<Condition> conditions, List<Change> changes) {
        return write(
                "write",
                Write.newBuilder().addAllConditions(conditions).addAllChanges(changes),
                conditions.stream()
                        .map(condition -> Access.condition(condition, true))
                        .toList());
    }

    /** @param reads what must hold at the moment of the write */
    private CompletableFuture<Void> write(String kind, Write.Builder unnumbered, List<Access> reads) {
        long start = simulation.now();
        lastNumber++;
        Write write = unnumbered
                .setClient(id)
                .setNumber(lastNumber)
                .setWaitingFrom(lastNumber)
                .build();
        int home =
                Integer.parseInt(WriteSplitter.home(write, ShardNetwork.SLOTS).getGroup());
        return untilAnswered(() -> cluster.network()
                        .send(Call.WRITE, home, server -> server.write(write))
                        .thenCompose(ShardClient::failIfLocked))
                .thenAccept(outcome -> {
                    switch (outcome.kind()) {
                        case DONE -> recordSuccess(kind, start, applied(write, reads));
                        case REFUSED -> record("refused " + kind, start, refusal(write, outcome));
                        default -> throw new AssertionError("no session expires, and no slot moves: " + outcome);
                    }
                    if (WriteSplitter.needsTwoPhases(write, ShardNetwork.SLOTS)) {
                        coverage.count(situationOf(write, outcome));
                    }
                });
    }

    private static CompletableFuture<Outcome> failIfLocked(Outcome outcome) {
        return outcome.kind() == Outcome.Kind.LOCKED
                ? CompletableFuture.failedFuture(ShardReplica.locked())
                : CompletableFuture.completedFuture(outcome);
    }

    private List<Access> applied(Write write, List<Access> reads) {
        run.acknowledge(write.getChangesList());
        write.getChangesList().stream()
                .filter(change -> change.getKind() != Change.Kind.TOUCH)
                .forEach(change -> known.put(change.getKey(), change.getValue()));
        return Stream.concat(reads.stream(), write.getChangesList().stream().map(Access::change))
                .toList();
    }

    /** Returns what a refusal claims about the keys. The conflict of a transaction claims nothing. */
    private List<Access> refusal(Write write, Outcome outcome) {
        int position = outcome.refusedCondition() - 1;
        if (position >= write.getConditionsCount()) {
            return List.of(
                    saw(write.getChanges(position - write.getConditionsCount()).getKey(), null));
        }
        Condition condition = write.getConditions(position);
        if (condition.hasUnchanged()) {
            return List.of();
        }
        Found current = outcome.current();
        Access failed = Access.condition(condition, false);
        return current == null ? List.of(failed) : List.of(failed, saw(condition.getKey(), Value.of(current)));
    }

    private static Situation situationOf(Write write, Outcome outcome) {
        if (outcome.kind() == Outcome.Kind.REFUSED) {
            return Situation.CROSS_SHARD_REFUSAL;
        }
        if (write.getConditionsList().stream().anyMatch(Steps::spansShards)) {
            return Situation.CROSS_SHARD_RANGE_READ;
        }
        return ReadConditions.isCommit(write) ? Situation.CROSS_SHARD_TRANSACTION : Situation.CROSS_SHARD_BATCH;
    }

    /** Runs a transaction, which is read-only if it has no changes. Its reads must be consistent even if it aborts. */
    CompletableFuture<Void> transaction(List<KeyRange> ranges, List<Change> changes) {
        long start = simulation.now();
        return using(cluster.snapshots().openForTransaction(), snapshot -> {
            List<Access> reads = new ArrayList<>();
            Write.Builder commit = Write.newBuilder().addAllChanges(changes);
            try {
                for (KeyRange range : ranges) {
                    reads.addAll(read(snapshot, range).values());
                    commit.addConditions(ReadConditions.of(
                            new ReadSet.Read(range, scan(snapshot, range).size())));
                }
            } finally {
                record("transaction reads", start, reads);
            }
            if (changes.isEmpty()) {
                return CompletableFuture.completedFuture(null);
            }
            TtlChecksum.addTo(commit, snapshot);
            return write("commit", withReadPoints(commit, snapshot), reads);
        });
    }

    /** As a real client, sends only one read point if the transaction stays within a shard. */
    private static Write.Builder withReadPoints(Write.Builder commit, Snapshot snapshot) {
        List<ReadPoint> points = VersionedSnapshot.readPointsOf(snapshot);
        List<Integer> firstSlots = Stream.concat(
                        commit.getConditionsList().stream()
                                .flatMap(read -> ShardNetwork.SLOTS.groupsOf(ReadConditions.range(read)).stream()),
                        commit.getChangesList().stream().map(change -> ShardNetwork.SLOTS.groupOf(change.getKey())))
                .map(PlacedGroup::getFirstSlot)
                .distinct()
                .toList();
        if (firstSlots.size() > 1) {
            return commit.addAllReadPoints(points);
        }
        return commit.setReadPoint(points.stream()
                .filter(point -> firstSlots.contains(point.getFirstSlot()))
                .findFirst()
                .orElseThrow());
    }

    /** Reads ranges at one instant: single keys as {@code MGET} does, or all keys as {@code snapshot()} does. */
    CompletableFuture<Void> snapshot(List<KeyRange> ranges) {
        long start = simulation.now();
        return using(cluster.snapshots().open(ShardNetwork.SLOTS, ranges), snapshot -> {
            List<Access> reads = new ArrayList<>();
            for (KeyRange range : ranges) {
                reads.addAll(read(snapshot, range).values());
            }
            recordSuccess("snapshot", start, reads);
            coverage.count(Situation.SNAPSHOT);
            return CompletableFuture.completedFuture(null);
        });
    }

    /** Copies each shard on any of its replicas, validates the copies, and reads the keys that have not changed. */
    CompletableFuture<Void> backup(boolean held) {
        long start = simulation.now();
        Cut cut = cluster.snapshots().cut(ShardNetwork.SLOTS.groups(), held ? BACKUP_HOLD_MILLIS : 0);
        return orNothing(cut.begin()
                .thenCompose(points -> using(copy(points), copy -> {
                    Map<ByteString, Access> reads = read(copy, KeyRange.all());
                    return CompletableFuture.allOf(cut.groups().stream()
                                    .map(group -> cut.validate(group, Objects.requireNonNull(points.get(group)))
                                            .thenAccept(changed -> reads.keySet()
                                                    .removeIf(key -> changed.getAll()
                                                            || changed.getKeysList()
                                                                    .contains(key))))
                                    .toArray(CompletableFuture<?>[]::new))
                            .thenRun(() -> {
                                recordSuccess("backup", start, List.copyOf(reads.values()));
                                coverage.count(Situation.BACKUP);
                            });
                })));
    }

    private CompletableFuture<Snapshot> copy(Map<String, ReadPoint> points) {
        Map<String, CompletableFuture<Snapshot>> copies = new HashMap<>();
        points.forEach((group, point) -> copies.put(
                group,
                cluster.network()
                        .send(
                                Call.CHECKPOINT,
                                Integer.parseInt(group),
                                server -> server.checkpoint(point.getLogIndex()))));
        return CompositeSnapshot.of(ShardNetwork.SLOTS, copies);
    }

    @FunctionalInterface
    private interface Reading {
        CompletableFuture<Void> from(Snapshot snapshot) throws IOException;
    }

    /** Reads a snapshot and closes it. A snapshot that cannot be opened or read ends the operation. */
    private CompletableFuture<Void> using(CompletableFuture<Snapshot> opening, Reading reading) {
        return orNothing(opening.thenCompose(opened -> {
            try (Snapshot snapshot = opened) {
                return reading.from(snapshot);
            } catch (IOException e) {
                coverage.count(Situation.REJECTED_READ);
                return CompletableFuture.failedFuture(e);
            }
        }));
    }

    /** Ends an operation without a result if it fails as a read may. */
    private static CompletableFuture<Void> orNothing(CompletableFuture<Void> reading) {
        return reading.exceptionally(failure -> {
            ShardNetwork.requireExpected(failure);
            return null;
        });
    }

    /** Returns a read for each of the run's keys in a range, also for the absent ones. */
    private Map<ByteString, Access> read(Snapshot snapshot, KeyRange range) throws IOException {
        Map<ByteString, Value> found = scan(snapshot, range);
        Map<ByteString, Access> reads = new LinkedHashMap<>();
        run.keys(ShardedRun.KEYS).stream()
                .filter(key -> range.contains(key.toByteArray()))
                .forEach(key -> reads.put(key, saw(key, found.get(key))));
        return reads;
    }

    private static Map<ByteString, Value> scan(Snapshot snapshot, KeyRange range) throws IOException {
        Map<ByteString, Value> found = new HashMap<>();
        try (Cursor cursor = snapshot.scan(range)) {
            while (cursor.next()) {
                found.put(ByteString.copyFrom(cursor.key()), Value.of(cursor.value(), cursor.timeToLive()));
            }
        }
        return found;
    }

    private Access saw(ByteString key, @Nullable Value value) {
        known.put(key, value == null ? ByteString.EMPTY : value.bytes());
        return Access.read(key, value);
    }

    private void recordSuccess(String kind, long start, List<Access> accesses) {
        successes++;
        record(kind, start, accesses);
    }

    private void record(String kind, long start, List<Access> accesses) {
        run.record("client " + id + " " + kind, start, accesses);
    }

    private <T> CompletableFuture<T> untilAnswered(Supplier<CompletableFuture<T>> request) {
        return request.get().exceptionallyCompose(failure -> {
            ShardNetwork.requireExpected(failure);
            return pause(MAX_RETRY_MILLIS).thenCompose(over -> untilAnswered(request));
        });
    }

    /** Completes after a random delay. */
    CompletableFuture<Void> pause(int maxMillis) {
        CompletableFuture<Void> over = new CompletableFuture<>();
        simulation.afterMillis(1 + simulation.draw(maxMillis), () -> over.complete(null));
        return over;
    }
}
