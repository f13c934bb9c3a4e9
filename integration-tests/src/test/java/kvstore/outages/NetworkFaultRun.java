package kvstore.outages;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import kvstore.cluster.node.NodeClient;
import kvstore.cluster.node.NodeName;
import kvstore.cluster.requests.ClusterLimits;
import kvstore.cluster.v1.GroupStatus;
import kvstore.history.History;
import kvstore.net.KvClient;
import kvstore.nodes.ProcessCluster;
import kvstore.programs.ChildProcess;
import kvstore.programs.PrivateNetwork;
import kvstore.repeat.Setting;
import kvstore.waiting.Eventually;
import kvstore.waiting.Overload;

/** The part of {@link NetworkFaultsIT} that runs inside the private network: one cluster, its clients and its faults. */
final class NetworkFaultRun {
    private static final Duration RULE = Duration.ofSeconds(30);
    private static final Duration GOAL = Duration.ofSeconds(15);
    private static final Duration DEFAULT_DURATION = Duration.ofSeconds(45);

    /** How long a fault lasts after writes have resumed, so that a relapse is noticed. Exceeds the DNS cache's TTL. */
    private static final Duration HOLD = Duration.ofSeconds(4);

    /** The pause between a client's requests, which leaves CPU to the nodes. */
    private static final Duration PAUSE = Duration.ofMillis(200);

    private static final Duration PROBE_INTERVAL = Duration.ofSeconds(1);

    enum Scenario {
        FIXED,
        SLOW_LINK,
        NEW_ADDRESSES,
        UNSHARDED,
        SHARDED;

        /** Sharding needs four nodes. */
        int nodes() {
            return this == SHARDED ? 4 : 3;
        }
    }

    private final ProcessCluster cluster;
    private final AvailabilityProbe probe;
    private final Firewalls firewalls = new Firewalls();
    private final List<NetworkFault> violations = new ArrayList<>();

    private NetworkFaultRun(ProcessCluster cluster, AvailabilityProbe probe) {
        this.cluster = cluster;
        this.probe = probe;
    }

    /** Takes the scenario, the directory for the nodes' data, and the directory for their logs. */
    public static void main(String[] arguments) throws Exception {
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            failure.printStackTrace();
            System.exit(1); // clients may still be blocked
        });
        NameServer.start();
        run(Scenario.valueOf(arguments[0]), Path.of(arguments[1]), Files.createDirectories(Path.of(arguments[2])));
        System.exit(0);
    }

    private static void run(Scenario scenario, Path data, Path logs) throws Exception {
        long seed = Setting.seed();
        print("%s, seed %d, logs in %s", scenario, seed, logs);
        ProcessCluster cluster = Hosts.startNodes(scenario.nodes(), data, logs);
        if (scenario == Scenario.SHARDED) {
            ChildProcess.require(Hosts.kv("cluster", "balance", "--connect", cluster.addresses())
                    .toArray(String[]::new));
        }
        try (AvailabilityProbe probe = new AvailabilityProbe(cluster.client(RULE), scenario == Scenario.SHARDED);
                Workload clients = new Workload("h", seed, cluster::client, cluster::client, PAUSE);
                TransactionClients transactions =
                        new TransactionClients("list", seed, cluster::client, PROBE_INTERVAL)) {
            transactions.awaitFirstWrite();
            NetworkFaultRun run = new NetworkFaultRun(cluster, probe);
            run.awaitWrites(run.nodes(), RULE);
            run.awaitHealthyStatus();
            switch (scenario) {
                case FIXED -> run.checkFixedFaults();
                case SLOW_LINK -> run.checkSlowLink();
                case NEW_ADDRESSES -> run.checkNewAddresses();
                case UNSHARDED -> run.checkRandomFaults(new Random(seed));
                case SHARDED -> run.checkRandomFaults(new Random(~seed));
            }
            run.awaitHealthyStatus();
            History history = clients.end();
            HistoryAssertions.assertConsistent(history, "seed " + seed, logs.resolve("history.txt"));
            print("%d linearizable calls; %s", history.calls().size(), transactions.check());
            if (!run.violations.isEmpty()) {
                throw new AssertionError("the rule was violated during " + run.violations);
            }
        }
    }

    private void checkFixedFaults() throws Exception {
        for (NetworkFault fault : NetworkFault.matching("(large-packets|open-connections)/leader/both"
                + "|client-port/leader-and-clients/in|(dns-fails|raft-port)/all/both")) {
            check(fault, GOAL);
        }
    }

    /** Heartbeats and probes share one queue with entries that each need over four seconds to reach a follower. */
    private void checkSlowLink() throws Exception {
        long term = firstGroup().getTerm();
        int leader = leader();
        Hosts.runOn(leader, "sh", "-c", "tc qdisc add dev eth0 root tbf rate 2mbit burst 16k latency 100ms");
        Random random = new Random(Setting.seed());
        try (KvClient client = cluster.client(Workload.PATIENT)) {
            for (int i = 0; i < 3; i++) {
                byte[] value = new byte[ClusterLimits.MAX_VALUE_BYTES];
                random.nextBytes(value);
                long start = System.nanoTime();
                client.put("large".getBytes(UTF_8), value);
                print("the largest put took %.1f s", secondsSince(start));
            }
        }
        Hosts.runOn(leader, "sh", "-c", "tc qdisc delete dev eth0 root");
        assertThat(firstGroup().getTerm())
                .as("the term, which an election raises")
                .isEqualTo(term);
    }

    /** No process restarts, so each node and client still knows the old addresses. */
    private void checkNewAddresses() throws Exception {
        for (int node : nodes()) {
            String address = PrivateNetwork.addressOf(100 + node);
            Hosts.runOn(node, "ip", "address", "add", address + "/24", "dev", "eth0");
            NameServer.changeAddress(node, address);
            firewalls.closeOriginalAddress(node);
        }
        print("all addresses changed; writes resumed after %.1f s", awaitWrites(nodes(), RULE));
        print("    longest later wait: %.1f s", hold(nodes(), RULE));
    }

    /** Draws without replacement, so that a long run covers all faults. */
    private void checkRandomFaults(Random random) throws Exception {
        List<NetworkFault> faults = new ArrayList<>(
                NetworkFault.matching(Setting.NETWORK_FAULTS.text().orElse("")));
        if (faults.isEmpty()) {
            throw new IllegalArgumentException("no fault matches; choose from " + NetworkFault.matching(""));
        }
        Duration duration =
                Setting.MINUTES.text().isPresent() ? Duration.ofMinutes(Setting.MINUTES.number(1)) : DEFAULT_DURATION;
        long start = System.nanoTime();
        for (int i = 0; System.nanoTime() - start < duration.toNanos(); i = (i + 1) % faults.size()) {
            if (i == 0) {
                Collections.shuffle(faults, random);
            }
            check(faults.get(i), RULE);
        }
    }

    /** Injects and heals one fault. The run continues after a violation, unless healing does not restore the cluster. */
    private void check(NetworkFault fault, Duration bound) throws Exception {
        if (fault.servingNodes(leader(), nodes()).isEmpty()) {
            awaitHealthyStatus(); // otherwise it might still report the previous fault
        }
        int leader = leader();
        List<Integer> serving = fault.servingNodes(leader, nodes());
        print("%s, while n%d leads", fault, leader);
        try {
            firewalls.inject(fault.kind(), fault.links(leader, nodes()));
            if (fault.kind().isDns()) { // a name is resolved only for a new connection
                hold(serving, bound);
                firewalls.resetOpenConnections(fault.links(leader, nodes()));
            }
            if (serving.isEmpty()) {
                print("    status named the cause after %.1f s", awaitDiagnosis(fault));
            } else {
                print("    writes resumed after %.1f s; slowest: %s", awaitWrites(serving, bound), probe.slowest());
                print("    longest later wait: %.1f s", hold(serving, bound));
            }
        } catch (AssertionError violation) {
            violations.add(fault);
            print("    VIOLATION: %s", violation);
        }
        firewalls.heal();
        print("    healed; all nodes served after %.1f s", awaitWrites(nodes(), RULE));
    }

    /** Returns the seconds until all requests of the probe had succeeded. */
    private double awaitWrites(List<Integer> nodes, Duration bound) throws Exception {
        long start = System.nanoTime();
        Overload overload = new Overload();
        List<String> failures;
        do {
            failures = probe.failuresAfter(bound, nodes);
            if (failures.isEmpty()) {
                return secondsSince(start);
            }
        } while (overload.allowsRetry());
        throw new AssertionError("requests failed for %d s although a quorum can communicate (%s):%n%s%n%s"
                .formatted(bound.toSeconds(), overload, String.join("\n", failures), describe(status())));
    }

    /** Keeps probing for a while, and returns the longest wait in seconds. */
    private double hold(List<Integer> nodes, Duration bound) throws Exception {
        long start = System.nanoTime();
        double longest = 0;
        while (secondsSince(start) < HOLD.toSeconds()) {
            LockSupport.parkNanos(PROBE_INTERVAL.toNanos());
            longest = Math.max(longest, awaitWrites(nodes, bound));
        }
        return longest;
    }

    private double awaitDiagnosis(NetworkFault fault) throws Exception {
        long start = System.nanoTime();
        var _ = probe.failuresAfter(HOLD, nodes()); // sends the large packets
        Predicate<String> namesCause = Pattern.compile(fault.cause()).asPredicate();
        awaitStatus(
                start,
                "fail with '" + fault.cause() + "'",
                status -> status.status() != 0 && namesCause.test(status.output()));
        return secondsSince(start);
    }

    private void awaitHealthyStatus() throws Exception {
        awaitStatus(System.nanoTime(), "succeed", status -> status.status() == 0);
    }

    private void awaitStatus(long startNanos, String expectation, Predicate<ChildProcess> isExpected) throws Exception {
        Overload overload = new Overload();
        long start = startNanos;
        while (true) {
            ChildProcess status = status();
            if (secondsSince(start) > RULE.toSeconds()) {
                if (!overload.allowsRetry()) {
                    throw new AssertionError("status did not " + expectation + " in time; now " + describe(status));
                }
                start = System.nanoTime();
            }
            if (isExpected.test(status)) {
                return;
            }
            LockSupport.parkNanos(PROBE_INTERVAL.toNanos());
        }
    }

    private static String describe(ChildProcess status) {
        return "'kv cluster status' exits with " + status.status() + ":\n" + status.output();
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }

    /** Prints a line with the time of day, by which it can be matched with the nodes' logs. */
    @SuppressWarnings("AnnotateFormatMethod")
    private static void print(String format, Object... arguments) {
        System.out.println(
                "%tT %s".formatted(System.currentTimeMillis(), String.format(Locale.ROOT, format, arguments)));
    }

    private List<Integer> nodes() throws IOException {
        return List.copyOf(cluster.hosts().directories());
    }

    private ChildProcess status() throws IOException {
        List<String> command = Hosts.kv("--plain", "cluster", "status", "--connect", cluster.addresses());
        return ChildProcess.run(new ProcessBuilder(command), Workload.PATIENT);
    }

    /** Returns the leader of the first group, waiting for an election if necessary. */
    private int leader() throws Exception {
        return Eventually.present(() -> Optional.of(firstGroup().getLeader())
                .filter(id -> !id.isEmpty())
                .map(id -> Integer.parseInt(NodeName.of(id).substring(1))));
    }

    private GroupStatus firstGroup() throws IOException {
        try (NodeClient node = new NodeClient(cluster.node("n1").address())) {
            return node.status(Workload.PATIENT).getGroups(0);
        }
    }
}
