package kvstore.cluster.simulated;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kvstore.KeyRange;
import kvstore.cluster.simulated.Coverage.Situation;
import kvstore.cluster.simulated.SimulatedShard.Applied;
import kvstore.net.link.Callbacks;
import kvstore.net.v1.Change;
import kvstore.net.v1.Event;
import org.assertj.core.api.Assertions;

/**
 * One history on a {@link ShardedCluster}, with its own keys, and the checks at its end.
 *
 * <p>A letter names each key. The keys have no hash tag; {@code a}, {@code b} and {@code c} are in the shards 0, 1 and
 * 2, and so are {@code d}, {@code e} and {@code f}.
 */
final class ShardedRun {
    static final String KEYS = "abcdef";

    private static final int RECOVERY_MILLIS = 5_000;
    private static final String NOT_RECOVERED = "a lock or a decision is left 5 seconds after the last fault";

    private final ShardedCluster cluster;
    private final Simulation simulation;
    private final List<ByteString> keys;
    private final TransactionHistory history = new TransactionHistory();
    private final List<Change> acknowledged = new ArrayList<>();
    private int running;
    private boolean faultsEnded;

    ShardedRun(ShardedCluster cluster) {
        this.cluster = cluster;
        this.simulation = cluster.simulation();
        String prefix = cluster.newId() + "-";
        this.keys = IntStream.range(0, KEYS.length())
                .mapToObj(i -> keyInShard(prefix + KEYS.charAt(i), i % ShardNetwork.SHARDS))
                .toList();
    }

    private static ByteString keyInShard(String start, int shard) {
        return IntStream.iterate(0, suffix -> suffix + 1)
                .mapToObj(suffix -> ByteString.copyFromUtf8(start + suffix))
                .filter(key -> ShardNetwork.shardOf(key) == shard)
                .findFirst()
                .orElseThrow();
    }

    /** Returns the keys with these letters. */
    List<ByteString> keys(String letters) {
        return letters.chars()
                .mapToObj(letter -> keys.get(KEYS.indexOf(letter)))
                .toList();
    }

    /** Returns a range for each key with these letters. */
    List<KeyRange> ranges(String letters) {
        return keys(letters).stream()
                .map(key -> KeyRange.only(key.toByteArray()))
                .toList();
    }

    /** Returns a put for each key with these letters. */
    List<Change> puts(String letters) {
        return keys(letters).stream().map(key -> Changes.put(key, "x", 0)).toList();
    }

    /** Records an operation that ends now. */
    void record(String name, long startNanos, List<Access> accesses) {
        history.add(name, startNanos, simulation.now(), accesses);
    }

    /** Records changes that the shards must apply exactly once. */
    void acknowledge(List<Change> changes) {
        acknowledged.addAll(changes);
    }

    /** Starts a new client after a delay. */
    void at(int millis, Function<ShardClient, CompletableFuture<?>> work) {
        running++;
        ShardClient client = new ShardClient(cluster, this);
        simulation.afterMillis(
                millis,
                () -> Callbacks.whenDone(work.apply(client), (done, failure) -> {
                    if (failure != null) {
                        throw new AssertionError("a client has failed", failure);
                    }
                    running--;
                }));
    }

    /** Ends the network's faults after a delay, unless the clients have finished before. */
    void endFaultsAfter(int millis) {
        simulation.afterMillis(millis, () -> {
            if (!faultsEnded) {
                endFaults();
            }
        });
    }

    private void endFaults() {
        faultsEnded = true;
        cluster.network().follow(Delivery.Plan.RELIABLE);
        Set<Object> unresolved = cluster.unresolved();
        simulation.afterMillis(RECOVERY_MILLIS, () -> {
            if (!Collections.disjoint(unresolved, cluster.unresolved())) {
                throw new AssertionError(NOT_RECOVERED);
            }
        });
    }

    /**
     * Runs the clients, ends the network's faults, and checks the result.
     *
     * @throws AssertionError with the history, if a check fails
     */
    void check() {
        try {
            simulation.runUntil(() -> running == 0);
            endFaults();
            settle();
            keys.forEach(key -> at(0, client -> client.get(key)));
            simulation.runUntil(() -> running == 0);
            settle();
            cluster.shards().forEach(shard -> shard.group().difference().ifPresent(Assertions::fail));
            List<Applied> applied = cluster.shards().stream()
                    .flatMap(shard -> shard.applied().stream())
                    .filter(change -> keys.contains(change.event().getKey()))
                    .toList();
            recordExpiries(applied);
            checkAppliedOnce(applied);
            if (!history.isStrictlySerializable()) {
                throw new AssertionError("the history is not strictly serializable");
            }
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(e.getMessage() + "\n" + history, e);
        }
    }

    private void settle() {
        if (!cluster.settlesWithin(RECOVERY_MILLIS)) {
            throw new AssertionError(NOT_RECOVERED);
        }
    }

    /** No client requests an expiry, so the log supplies it. */
    private void recordExpiries(List<Applied> applied) {
        Map<ByteString, ByteString> values = new HashMap<>();
        for (Applied change : applied) {
            Event event = change.event();
            ByteString before = values.put(event.getKey(), event.getValue());
            if (isExpiry(event)) {
                cluster.coverage().count(Situation.EXPIRY);
                Access expiry = Access.expiry(event.getKey(), Objects.requireNonNull(before));
                history.add("clock", change.nanos(), TransactionHistory.OPEN, List.of(expiry));
            }
        }
    }

    private static boolean isExpiry(Event event) {
        return event.getKind() != Event.Kind.PUT && event.getKind() != Event.Kind.DELETE;
    }

    /** Every write is retried until it is answered, so the logs must have exactly the acknowledged changes. */
    private void checkAppliedOnce(List<Applied> applied) {
        List<String> missing = acknowledged.stream()
                .filter(change -> change.getKind() != Change.Kind.TOUCH)
                .map(change -> describe(change.getKey(), change.getValue()))
                .collect(Collectors.toCollection(ArrayList::new));
        for (Applied change : applied) {
            String text = describe(change.event().getKey(), change.event().getValue());
            if (!isExpiry(change.event()) && !missing.remove(text)) {
                throw new AssertionError("a change was applied more often than acknowledged: " + text);
            }
        }
        if (!missing.isEmpty()) {
            throw new AssertionError("acknowledged changes were not applied: " + missing);
        }
    }

    private static String describe(ByteString key, ByteString value) {
        return key.toStringUtf8() + " := " + (value.isEmpty() ? "absent" : value.toStringUtf8());
    }

    /** Returns the history so far. */
    @Override
    public String toString() {
        return history.toString();
    }
}
