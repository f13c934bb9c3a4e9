package kvstore.outages;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kvstore.cluster.node.NodeClient;
import kvstore.cluster.node.NodeName;
import kvstore.net.KvClient;
import kvstore.programs.ChildProcess;
import kvstore.programs.PrivateNetwork;
import kvstore.programs.ShortLivedJvm;
import kvstore.repeat.Project;
import kvstore.repeat.Setting;
import kvstore.waiting.Eventually;

/**
 * Node processes that know each other by DNS name, each on a host of the {@link PrivateNetwork} in which this JVM
 * runs. They end with that network.
 */
final class HostCluster {
    /** The host number of the switch, on which the clients and the name server run. */
    static final int CLIENTS = 254;

    static final int CLIENT_PORT = 7401;
    static final int REDIS_PORT = 7501;
    static final int RAFT_PORT = 7601;

    /** Shortens the JVM's DNS cache from 30 seconds to one, so that a short DNS outage has an effect. */
    static final String SHORT_DNS_CACHE = "-Dsun.net.inetaddr.ttl=1";

    private final List<Integer> nodes;
    private final String addresses;

    private HostCluster(List<Integer> nodes) {
        this.nodes = nodes;
        this.addresses = nodes.stream().map(HostCluster::addressOf).collect(Collectors.joining(","));
    }

    static HostCluster start(int size, Path data, Path logs) throws Exception {
        List<Integer> nodes = IntStream.rangeClosed(1, size).boxed().toList();
        for (int node : nodes) {
            List<String> command = kv("node", "--insecure", "--address", addressOf(node));
            command.addAll(List.of("--data", data.resolve("n" + node).toString(), "--redis-port=" + REDIS_PORT));
            command.add("--listen=0.0.0.0:" + CLIENT_PORT); // the host may get another address
            command.add(node == 1 ? "--new" : "--join=" + addressOf(1));
            Setting.ELECTION_TIMEOUT.text().ifPresent(timeout -> command.add("--election-timeout=" + timeout));
            Path log = logs.resolve("n" + node + ".log");
            Process process = new ProcessBuilder(PrivateNetwork.onHost(node, command))
                    .redirectErrorStream(true)
                    .start();
            copyWithTimes(process, log);
            Eventually.isTrue(() -> !process.isAlive() || Files.readString(log).contains(" leads"));
            if (!process.isAlive()) {
                throw new IOException("n" + node + " did not start: " + Files.readString(log));
            }
        }
        return new HostCluster(nodes);
    }

    private static void copyWithTimes(Process process, Path log) throws IOException {
        PrintStream file = new PrintStream(log.toFile(), UTF_8);
        new Thread(
                        () -> {
                            try (file) {
                                process.inputReader(UTF_8)
                                        .lines()
                                        .forEach(line -> file.printf("%tT %s%n", System.currentTimeMillis(), line));
                            }
                        },
                        "node-log")
                .start();
    }

    /** Runs a command on a host, and returns its output. */
    static String runOn(int host, String... command) throws IOException {
        return ChildProcess.require(
                host == CLIENTS
                        ? command
                        : PrivateNetwork.onHost(host, List.of(command)).toArray(String[]::new));
    }

    List<Integer> nodes() {
        return nodes;
    }

    private static String addressOf(int node) {
        return NameServer.nameOf(node) + ":" + CLIENT_PORT;
    }

    private static List<String> kv(String... arguments) {
        String jar = Setting.JAR
                .text()
                .orElse(Project.root().resolve("cli/target/kv.jar").toString());
        List<String> command =
                ShortLivedJvm.command("-Xmx256m", "-XX:-UsePerfData", SHORT_DNS_CACHE, "-jar", jar, "--plain");
        command.addAll(List.of(arguments));
        return command;
    }

    void shard() throws IOException {
        ChildProcess.require(kv("cluster", "balance", "--connect", addresses).toArray(String[]::new));
    }

    ChildProcess status() throws IOException {
        return ChildProcess.run(new ProcessBuilder(kv("cluster", "status", "--connect", addresses)), Workload.PATIENT);
    }

    /** Returns the leader of the first group, waiting for an election if necessary. */
    int leader() throws Exception {
        try (NodeClient node = new NodeClient(addressOf(1))) {
            return Eventually.present(
                    () -> Optional.of(node.status(Workload.PATIENT).getGroups(0).getLeader())
                            .filter(id -> !id.isEmpty())
                            .map(id -> Integer.parseInt(NodeName.of(id).substring(1))));
        }
    }

    /** Returns the term of the first group. */
    long term() throws IOException {
        try (NodeClient node = new NodeClient(addressOf(1))) {
            return node.status(Workload.PATIENT).getGroups(0).getTerm();
        }
    }

    KvClient client(Duration timeout) throws IOException {
        return KvClient.connect(addresses, timeout);
    }
}
