package kvstore.cluster.simulated;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import kvstore.KeyRange;
import kvstore.cluster.simulated.Delivery.Call;

/**
 * Random faults, followed by a liveness phase: only a quorum of each shard is healed, and every client must then make
 * progress while the other clients continue.
 *
 * <p>Each run draws its own clients, because one kind can hide the starvation of another. For example, a snapshot drains
 * the locks that a put is waiting for.
 */
final class LivenessRun {
    /** More than one, because the first may belong to an operation that took effect before the liveness phase. */
    private static final int REQUIRED_SUCCESSES = 3;

    private static final int PROGRESS_MILLIS = 50_000;
    private static final int FAULT_STEPS = 24;
    private static final int MAX_STEP_MILLIS = 60;
    private static final int SETTING_READERS = 16;
    private static final int SHORT_PAUSE_MILLIS = 20;
    private static final int LONG_PAUSE_MILLIS = 500;

    private final ShardedCluster cluster;
    private final Simulation simulation;

    /** The key {@code b} is a setting that transactions read; {@code d}, {@code e} and {@code f} are hot. */
    private final ShardedRun run;

    private final List<LastingFaults> faults;
    private final List<Integer> maxDelayMillis;

    /** Slow votes prolong the locks, so that those of several readers overlap. */
    private final int maxVoteDelayMillis;

    private final List<LoopingClient> clients = new ArrayList<>();

    /** These clients stop once they have progressed, because an optimistic transaction may lose to them forever. */
    private final List<LoopingClient> settingWriters = new ArrayList<>();

    LivenessRun(ShardedCluster cluster) {
        this.cluster = cluster;
        this.simulation = cluster.simulation();
        this.run = new ShardedRun(cluster);
        this.faults = cluster.shards().stream().map(LastingFaults::new).toList();
        this.maxVoteDelayMillis = simulation.oneOf(List.of(1, 150));
        this.maxDelayMillis = faults.stream()
                .map(shard -> simulation.oneOf(List.of(1, 10, 40)))
                .toList();
    }

    /** @throws AssertionError if a client starves, or if a lock outlasts the clients */
    void check() throws IOException {
        startClients();
        injectFaults();
        List<List<String>> quorums = healQuorums();

        clients.forEach(LoopingClient::resetCount);
        settingWriters.forEach(client -> client.stopAfter(REQUIRED_SUCCESSES));
        if (!simulation.reachesWithin(PROGRESS_MILLIS, () -> clients.stream().allMatch(LivenessRun::hasProgressed))) {
            throw new AssertionError("clients starve although every shard has a quorum: "
                    + clients.stream().filter(client -> !hasProgressed(client)).toList() + "\n  all clients: "
                    + clients);
        }

        clients.forEach(client -> client.stopAfter(0));
        if (!simulation.reachesWithin(PROGRESS_MILLIS, () -> isResolved(quorums))) {
            throw new AssertionError("a lock or a decision is left although every shard has a quorum");
        }
    }

    private void startClients() {
        start("get", SHORT_PAUSE_MILLIS, client -> client.get(simulation.oneOf(run.keys("bdef"))));
        boolean hasSetting = simulation.oneIn(2);
        if (hasSetting) {
            IntStream.range(0, SETTING_READERS).forEach(i -> startSettingReader());
            String keys = simulation.oneOf(List.of("b", "b", "bc", "cb"));
            settingWriters.add(startWrites(keys, LONG_PAUSE_MILLIS));
        }
        if (!hasSetting || simulation.oneIn(3)) {
            startClientsOfHotKeys();
        }
    }

    private void startClientsOfHotKeys() {
        for (String keys : List.of("d", "e", "de", "ed", "def", "fed")) {
            if (simulation.oneIn(2)) {
                startWrites(keys, SHORT_PAUSE_MILLIS);
            }
        }
        for (String keys : List.of("de", "ef", "def", "be")) {
            if (simulation.oneIn(2)) {
                start("read of " + keys, SHORT_PAUSE_MILLIS, client -> client.snapshot(run.ranges(keys)));
            }
        }
        if (simulation.oneIn(4)) {
            start("snapshot", LONG_PAUSE_MILLIS, client -> client.snapshot(List.of(KeyRange.all())));
        }
    }

    /** The client updates its own key under a read lock on the setting, so it conflicts only with the setting's writer. */
    private void startSettingReader() {
        ShardedRun own = new ShardedRun(cluster);
        List<KeyRange> reads = List.of(own.ranges("a").get(0), run.ranges("b").get(0));
        List<ByteString> checked = List.of(own.keys("a").get(0), run.keys("b").get(0));
        if (simulation.oneIn(4)) {
            start("transaction", SHORT_PAUSE_MILLIS, client -> client.transaction(reads, own.puts("a")));
        } else {
            start(
                    "conditional write",
                    SHORT_PAUSE_MILLIS,
                    client ->
                            client.write(checked.stream().map(client::unchanged).toList(), own.puts("a")));
        }
    }

    private LoopingClient startWrites(String keys, int maxPauseMillis) {
        return start("write of " + keys, maxPauseMillis, client -> client.write(List.of(), run.puts(keys)));
    }

    private LoopingClient start(
            String name, int maxPauseMillis, Function<ShardClient, CompletableFuture<Void>> operation) {
        LoopingClient client = new LoopingClient(name, new ShardClient(cluster, run), maxPauseMillis, operation);
        clients.add(client);
        return client;
    }

    private void injectFaults() throws IOException {
        cluster.network().follow((call, shard) -> switch (simulation.draw(20)) {
            case 0 -> Delivery.LOST_REQUEST;
            case 1 -> Delivery.lostResponse(simulation.draw(MAX_STEP_MILLIS));
            case 2 -> Delivery.duplicatedAfter(simulation.draw(FAULT_STEPS * MAX_STEP_MILLIS));
            default ->
                delayed(call, shard).to(cluster.group(shard).likelyLeader().id());
        });
        for (int step = 0; step < FAULT_STEPS; step++) {
            simulation.runFor(simulation.draw(MAX_STEP_MILLIS));
            simulation.oneOf(faults).step();
        }
    }

    /** Calls to the quorums are no longer lost, but slow links stay slow. */
    private List<List<String>> healQuorums() throws IOException {
        List<List<String>> quorums = new ArrayList<>();
        for (LastingFaults shard : faults) {
            quorums.add(shard.healQuorum());
        }
        cluster.network().follow((call, shard) -> delayed(call, shard).to(simulation.oneOf(quorums.get(shard))));
        return quorums;
    }

    private Delivery delayed(Call call, int shard) {
        int millis = simulation.draw(maxDelayMillis.get(shard));
        return call == Call.PREPARE
                ? Delivery.slowResponse(millis + simulation.draw(maxVoteDelayMillis))
                : Delivery.slowRequest(millis);
    }

    private static boolean hasProgressed(LoopingClient client) {
        return client.successes() >= REQUIRED_SUCCESSES;
    }

    private boolean isResolved(List<List<String>> quorums) {
        return IntStream.range(0, quorums.size())
                .allMatch(shard -> quorums.get(shard).stream()
                        .map(node -> cluster.group(shard).node(node).member().locks())
                        .allMatch(locks -> locks.isEmpty() && locks.decisions().isEmpty()));
    }
}
