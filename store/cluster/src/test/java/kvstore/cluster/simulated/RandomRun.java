package kvstore.cluster.simulated;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import kvstore.KeyRange;
import kvstore.cluster.simulated.Delivery.Call;
import kvstore.net.v1.Change;

/**
 * Random clients and faults for one {@link ShardedRun}. Each run draws its own mix of operations and its own fault
 * rates (swarm testing), because some anomalies need a calm network and others a hostile one.
 */
final class RandomRun {
    private static final int OPERATIONS_PER_CLIENT = 5;
    private static final int MAX_TTL_MILLIS = 150;
    private static final int SLOW_MILLIS = 60;

    /** Long enough for a participant to request the decision meanwhile. */
    private static final int STALLED_MILLIS = 800;

    private static final int MAX_NODE_FAULTS = 6;
    private static final int NODE_FAULTS_MILLIS = 250;
    private static final int FAULTS_MILLIS = 700;

    private enum Kind {
        GET,
        PUT,
        BATCH,
        CONDITIONAL_BATCH,
        TRANSACTION,
        READ_ONLY_TRANSACTION,
        MULTI_GET,
        SNAPSHOT,
        BACKUP
    }

    private final ShardedCluster cluster;
    private final Simulation simulation;
    private final ShardedRun run;
    private final List<ByteString> keys;
    private final List<Kind> mix = new ArrayList<>();
    private final int lossPercent;
    private final int slowPercent;
    private final int deletePercent;
    private final int ttlPercent;
    private int lastValue;

    private RandomRun(ShardedCluster cluster) {
        this.cluster = cluster;
        this.simulation = cluster.simulation();
        this.run = new ShardedRun(cluster);
        this.keys = run.keys(simulation.oneOf(List.of("ab", "abc", "abd", "abe", "abde", ShardedRun.KEYS)));
        mix.addAll(Collections.nCopies(8, Kind.GET)); // cheap, and they observe the real-time order
        for (Kind kind : Kind.values()) {
            mix.addAll(Collections.nCopies(simulation.oneOf(List.of(1, 4, 16)), kind));
        }
        this.lossPercent = simulation.oneOf(List.of(0, 3, 12));
        this.slowPercent = simulation.oneOf(List.of(5, 15, 30));
        this.deletePercent = simulation.oneOf(List.of(0, 40));
        this.ttlPercent = simulation.oneOf(List.of(0, 40));
    }

    /** Schedules clients and faults on a cluster. */
    static ShardedRun start(ShardedCluster cluster) {
        return new RandomRun(cluster).start();
    }

    private ShardedRun start() {
        cluster.network().follow(this::delivery);
        for (int clients = 2 + simulation.draw(3); clients > 0; clients--) {
            run.at(0, client -> operations(client, OPERATIONS_PER_CLIENT));
        }
        for (int faults = simulation.draw(MAX_NODE_FAULTS + 1); faults > 0; faults--) {
            SimulatedGroup group = cluster.group(simulation.draw(ShardNetwork.SHARDS));
            simulation.afterMillis(simulation.draw(NODE_FAULTS_MILLIS), group::scheduleFault);
        }
        run.endFaultsAfter(FAULTS_MILLIS);
        return run;
    }

    private Delivery delivery(Call call, int shard) {
        boolean fails = chance(lossPercent);
        List<Integer> arrivals = new ArrayList<>();
        if (!fails || chance(70)) {
            arrivals.add(delayMillis());
        }
        if (chance(lossPercent)) {
            arrivals.add(simulation.draw(2 * SLOW_MILLIS));
        }
        return new Delivery(
                arrivals,
                delayMillis(),
                fails,
                cluster.group(shard).likelyLeader().id());
    }

    private int delayMillis() {
        return chance(slowPercent) ? simulation.draw(chance(4) ? STALLED_MILLIS : SLOW_MILLIS) : 0;
    }

    private CompletableFuture<Void> operations(ShardClient client, int count) {
        return count == 0
                ? CompletableFuture.completedFuture(null)
                : client.pause(chance(slowPercent) ? SLOW_MILLIS : 1)
                        .thenCompose(over -> operation(client))
                        .thenCompose(done -> operations(client, count - 1));
    }

    private CompletableFuture<Void> operation(ShardClient client) {
        return switch (simulation.oneOf(mix)) {
            case GET -> client.get(simulation.oneOf(keys));
            case PUT -> client.write(List.of(), List.of(change(simulation.oneOf(keys))));
            case BATCH -> client.write(List.of(), some(2, this::change));
            case CONDITIONAL_BATCH -> client.write(some(1, client::unchanged), some(1, this::change));
            case TRANSACTION -> client.transaction(some(1, this::keyOrRange), some(1, this::change));
            case READ_ONLY_TRANSACTION -> client.transaction(some(2, this::keyOrRange), List.of());
            case MULTI_GET -> client.snapshot(some(2, key -> KeyRange.only(key.toByteArray())));
            case SNAPSHOT -> client.snapshot(List.of(KeyRange.all()));
            case BACKUP -> client.backup(chance(50));
        };
    }

    /** Maps up to three different keys, in random order. */
    private <T> List<T> some(int least, Function<ByteString, T> mapper) {
        List<ByteString> left = new ArrayList<>(keys);
        List<T> chosen = new ArrayList<>();
        for (int count = least + simulation.draw(Math.min(3, keys.size()) - least + 1); count > 0; count--) {
            chosen.add(mapper.apply(left.remove(simulation.draw(left.size()))));
        }
        return chosen;
    }

    private KeyRange keyOrRange(ByteString key) {
        List<ByteString> later = keys.subList(keys.indexOf(key), keys.size());
        return chance(75)
                ? KeyRange.only(key.toByteArray())
                : KeyRange.of(
                        key.toByteArray(),
                        simulation
                                .oneOf(later)
                                .concat(ByteString.copyFromUtf8("~"))
                                .toByteArray());
    }

    private Change change(ByteString key) {
        int ttlMillis = chance(ttlPercent) ? 1 + simulation.draw(MAX_TTL_MILLIS) : 0;
        if (chance(ttlPercent / 2)) {
            return Changes.touch(key, ttlMillis);
        }
        return chance(deletePercent) ? Changes.delete(key) : Changes.put(key, "v" + ++lastValue, ttlMillis);
    }

    private boolean chance(int percent) {
        return simulation.draw(100) < percent;
    }
}
