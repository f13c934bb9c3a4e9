package kvstore.admin.cluster.command;

import static kvstore.cli.command.FlagGroup.CONNECT;
import static kvstore.cli.command.FlagGroup.DATA;
import static kvstore.cli.command.FlagGroup.TUNING;

import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kvstore.admin.cluster.ClusterBootstrap;
import kvstore.admin.cluster.ElectionTimeout;
import kvstore.admin.cluster.LocalCluster;
import kvstore.admin.cluster.LocalNode;
import kvstore.admin.cluster.NodePorts;
import kvstore.admin.cluster.PersistentOption;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Confirmation;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.launch.Launcher;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cli.terminal.Style;
import kvstore.cluster.state.RestoreApplier;
import kvstore.cluster.v1.NodeStatus;
import kvstore.net.Address;
import kvstore.production.settings.SettingsClient;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code kv cluster start [N]}. */
@Command(
        name = "start",
        description = "Starts a cluster on this machine. The first run creates it.",
        footer = {
            "",
            "Each node is a separate process. The cluster is available while a quorum is",
            "running: 2 of 3 nodes, or 3 of 5. Paused nodes are resumed.",
            "",
            "Example: kv cluster start 5 --data shop"
        })
@Uses({DATA, CONNECT, TUNING})
final class ClusterStartCommand extends Subcommand {
    private static final int DEFAULT_SIZE = 3;
    private static final int MAX_NODES = 7;
    private static final int DEFAULT_PORT = 7401;

    /**
     * Tolerance for {@code --port}: nodes added later have higher ports, and the original ones may have been removed.
     */
    private static final int MAX_PORTS = 100;

    private static final int LAST_PORT = 65_535;

    @Parameters(arity = "0..1", paramLabel = "N", description = "Number of nodes in a new cluster: 1 to 7. Default 3.")
    @Nullable
    Integer size;

    @Option(
            names = "--port",
            paramLabel = "FIRST",
            description = "Port of the first node in a new cluster; the other nodes use the following ports."
                    + " Default 7401. Raft traffic uses each port plus 200.")
    @Nullable
    Integer firstPort;

    @Option(
            names = "--redis-port",
            paramLabel = "FIRST",
            description = "Redis port of the first node; the other nodes use the following ports. Default: each"
                    + " node's port plus 100, if those are free.")
    @Nullable
    Integer firstRedisPort;

    @Option(
            names = "--http-port",
            paramLabel = "FIRST",
            description = "Port of the first node for /metrics, /livez and /readyz. Default: none; with"
                    + " --secure, the node's port plus 300.")
    @Nullable
    Integer firstHttpPort;

    @Option(
            names = "--etcd-port",
            paramLabel = "FIRST",
            description = "Enable the etcd API. The first node serves it on this port, usually 2379, and the other"
                    + " nodes on the following ports.")
    @Nullable
    Integer firstEtcdPort;

    @Mixin
    Confirmation.NotNeeded confirmation = new Confirmation.NotNeeded();

    @Option(
            names = "--secure",
            description =
                    "Create certificates in the directory certs, next to the nodes, and require TLS from now" + " on.")
    boolean secure;

    @Option(names = "--for-restore", description = "Serve no clients until 'kv restore --into-empty' is complete.")
    boolean forRestore;

    @Option(names = ElectionTimeout.OPTION, paramLabel = "TIME", description = ElectionTimeout.DESCRIPTION)
    @Nullable
    String electionTimeout;

    @Spec
    @SuppressWarnings("NullAway.Init")
    CommandSpec spec;

    ClusterStartCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        LocalCluster cluster = ClusterCommand.of(context);
        List<LocalNode> known = cluster.nodes();
        Map<PersistentOption, String> shared = sharedOptions(known);
        if (known.isEmpty()) {
            NodePorts.requireDistinct(checkedSize(), checkedPort(), otherFirstPorts());
        }
        if (firstEtcdPort != null) {
            checkEtcdPorts(known, checkedFirst("--etcd-port", firstEtcdPort));
        }
        if (known.isEmpty()) {
            cluster.createAtFreePorts(checkedSize(), checkedPort(), forRestore);
        } else {
            requireSame(known);
        }
        if (firstRedisPort != null) {
            cluster.serveRedisFrom(checkedFirst("--redis-port", firstRedisPort));
        }
        if (firstHttpPort != null) {
            cluster.serveHttpFrom(checkedFirst("--http-port", firstHttpPort));
        }
        if (firstEtcdPort != null) {
            cluster.serveEtcdFrom(firstEtcdPort);
        }
        cluster.remember(shared);
        if (secure && !cluster.certificates().exist()) {
            requireStopped(known);
            cluster.certificates().create();
        }
        List<LocalNode> nodes = cluster.nodes();
        context.noteDone("Starting " + nodes.size() + (nodes.size() == 1 ? " node" : " nodes") + " …");
        cluster.start(nodes);
        report(cluster, nodes, cluster.servesEtcd() ? enableEtcd(cluster) : List.of());
        return ExitStatus.DONE;
    }

    private void report(LocalCluster cluster, List<LocalNode> nodes, List<String> etcdUrls) throws IOException {
        Optional<NodeStatus> status =
                nodes.stream().flatMap(node -> node.status().stream()).findFirst();
        if (forRestore) {
            status.ifPresent(node -> ClusterBootstrap.requireForRestore(node, "create another one with --data DIR"));
        }
        String addresses = nodes.stream().map(LocalNode::address).collect(Collectors.joining(", "));
        Style style = context.flags().style();
        if (status.filter(node -> RestoreApplier.isClosed(node.getGroups(0).getRestore()))
                .isPresent()) {
            context.printDone(
                    "The cluster runs at " + addresses + ", and serves no clients until a restore is complete");
            context.out()
                    .println(style.hint("Next: " + Launcher.command() + " restore DIR --into-empty"
                            + connectOptions(cluster, nodes.get(0))));
        } else {
            context.out().println(style.clusterReady(nodes.size(), addresses));
            context.out().println(style.hint(nextSteps(cluster, nodes.get(0))));
        }
        if (!etcdUrls.isEmpty()) {
            context.out().println(style.hint("etcd endpoints: " + String.join(",", etcdUrls)));
        }
    }

    private static String connectOptions(LocalCluster cluster, LocalNode first) throws IOException {
        return " --connect " + first.address()
                + (cluster.certificates().exist()
                        ? " --certs " + cluster.certificates().ofAdmin()
                        : "");
    }

    private String nextSteps(LocalCluster cluster, LocalNode first) throws IOException {
        boolean isSecure = cluster.certificates().exist();
        String connect = connectOptions(cluster, first);
        String kv = Launcher.command();
        String status = kv + " cluster status" + (context.flags().data == null ? "" : connect);
        return "Try: " + kv + connect + (isSecure ? "" : redisHint(first)) + "      " + status;
    }

    private Map<String, Integer> otherFirstPorts() {
        Map<String, Integer> ports = new TreeMap<>();
        if (firstRedisPort != null) {
            ports.put("--redis-port", firstRedisPort);
        }
        if (firstHttpPort != null) {
            ports.put("--http-port", firstHttpPort);
        }
        if (firstEtcdPort != null) {
            ports.put("--etcd-port", firstEtcdPort);
        }
        return ports;
    }

    private void checkEtcdPorts(List<LocalNode> known, int port) throws IOException {
        if (!known.isEmpty()
                && known.get(0)
                        .status()
                        .filter(status -> status.getEtcdUrl().endsWith(":" + port))
                        .isPresent()) {
            return;
        }
        for (LocalNode node : known) {
            if (node.pid().isPresent()) {
                throw new IllegalArgumentException(
                        "the nodes open their etcd ports when they start; run 'kv cluster stop' first");
            }
        }
        NodePorts.require(
                IntStream.range(port, port + (known.isEmpty() ? checkedSize() : known.size())), "--etcd-port");
    }

    /** Enables the API unless that has been done, and returns the nodes' URLs. A node opens its etcd port last. */
    private static List<String> enableEtcd(LocalCluster cluster) throws IOException, InterruptedException {
        cluster.ask(node -> {
            new SettingsClient(node).enableEtcd();
            return true;
        });
        List<String> urls = new ArrayList<>();
        for (LocalNode node : cluster.nodes()) {
            urls.add(node.awaitEtcdUrl());
        }
        return urls;
    }

    /** Checks that the given size and port match the existing cluster. */
    private void requireSame(List<LocalNode> known) {
        if (size != null && size != known.size()) {
            throw new IllegalArgumentException("this cluster has " + known.size()
                    + " nodes; start it without a number, or create another one elsewhere with --data DIR");
        }
        String first = known.get(0).address();
        int distance = firstPort == null ? 0 : Address.parse(first).port() - firstPort;
        if (distance < 0 || distance >= MAX_PORTS) {
            throw new IllegalArgumentException("this cluster's ports are already assigned, and its first node is at "
                    + first + "; start it without --port, or create another one elsewhere with --data DIR");
        }
    }

    private static String redisHint(LocalNode node) {
        return node.status()
                .map(NodeStatus::getRedisAddress)
                .filter(address -> !address.isEmpty())
                .map(address -> "      redis-cli -p " + Address.parse(address).port())
                .orElse("");
    }

    private static void requireStopped(List<LocalNode> nodes) throws IOException {
        for (LocalNode node : nodes) {
            if (node.pid().isPresent()) {
                throw new IllegalArgumentException(
                        "this cluster runs without certificates; run 'kv cluster stop' first");
            }
        }
    }

    /** Validates and returns the options on the command line that all nodes share. */
    private Map<PersistentOption, String> sharedOptions(List<LocalNode> known) throws IOException {
        Map<PersistentOption, String> given = new EnumMap<>(PersistentOption.class);
        for (PersistentOption option : LocalCluster.SHARED_OPTIONS) {
            String value = spec.findOption(option.flag()).getValue();
            if (value != null) {
                option.check(value);
                given.put(option, value);
            }
        }
        for (LocalNode node : known) {
            if (!given.isEmpty() && node.pid().isPresent()) {
                context.noteDone(node.name() + " is running; a changed option takes effect at its next start");
            }
        }
        return given;
    }

    private static int checkedFirst(String option, int port) {
        if (port < 1 || port > LAST_PORT - MAX_NODES) {
            throw new IllegalArgumentException(
                    option + " is a number from 1 to " + (LAST_PORT - MAX_NODES) + ", not " + port);
        }
        return port;
    }

    private int checkedSize() {
        int nodes = size == null ? DEFAULT_SIZE : size;
        if (nodes < 1 || nodes > MAX_NODES) {
            throw new IllegalArgumentException("a cluster has 1 to " + MAX_NODES + " nodes, not " + nodes);
        }
        return nodes;
    }

    private int checkedPort() {
        int port = firstPort == null ? DEFAULT_PORT : firstPort;
        if (port < 1 || port > LAST_PORT - 2 * 200) {
            throw new IllegalArgumentException(
                    "--port is a number from 1 to " + (LAST_PORT - 2 * 200) + ", not " + port);
        }
        return port;
    }
}
