package kvstore.cli.node;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import kvstore.StoreOptions;
import kvstore.cli.cluster.ClusterBootstrap;
import kvstore.cli.cluster.ElectionTimeout;
import kvstore.cli.cluster.NodeCertificate;
import kvstore.cli.cluster.NodeJoin;
import kvstore.cli.cluster.PersistentOption;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.DefaultPort;
import kvstore.cli.command.ShutdownHook;
import kvstore.cli.command.Subcommand;
import kvstore.cli.server.HangupHandler;
import kvstore.cli.server.ServerFlags;
import kvstore.cli.server.Systemd;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.cluster.members.AdvertisedAddress;
import kvstore.cluster.members.BindAddress;
import kvstore.cluster.node.ClusterNode;
import kvstore.cluster.node.NodeName;
import kvstore.cluster.node.NodeOptions;
import kvstore.cluster.node.SoleVoterRecovery;
import kvstore.cluster.peers.PeersUnreachableException;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.Member;
import kvstore.io.RealDisk;
import kvstore.net.Address;
import kvstore.net.Login;
import kvstore.net.Protection;
import kvstore.net.link.Certificates;
import kvstore.net.link.Encryption;
import kvstore.production.node.Supervision;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kv node}. */
@Command(
        name = "node",
        description = "Runs one node of a cluster in the foreground, as a service manager expects.",
        footer = {
            "",
            "An empty directory needs --new or --join. Later, --data is enough. For a cluster",
            "on this machine only, use 'kv cluster start'.",
            "",
            "Example, on two machines:",
            "  kv node --data n1 --new --address 10.0.0.1:7401",
            "  kv node --data n2 --join 10.0.0.1:7401 --address 10.0.0.2:7401",
            "Without --certs DIR, anyone who can connect has full access: see 'kv certs'.",
            "",
            "In a container whose ports are published at 10.0.0.1:",
            "  kv node --data n1 --new --address 10.0.0.1:7401 --listen 0.0.0.0"
        })
public final class NodeCommand extends Subcommand {
    private static final String FIRST_ADDRESS = "127.0.0.1:7401";
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]*");
    private static final long LOOK_MILLIS = 1_000;
    private static final long AGAIN_MILLIS = 2_000;

    /**
     * System property: the seconds after which systemd is notified of readiness even if the node still waits for peers.
     */
    private static final String READY_AFTER = "kv.ready.seconds";

    /** Polls before a problem is logged, so that a brief leader election is not reported. */
    private static final int LOOKS_BEFORE_TROUBLE = 4;

    @Option(
            names = "--new",
            description = "Bootstrap a new cluster with this node. If the node already exists," + " start it.")
    boolean begin;

    @Option(
            names = "--join",
            paramLabel = "ADDRESS",
            description = "Join an existing cluster through the address of one or more of its nodes. On later"
                    + " starts, the node also looks for its peers there.")
    @Nullable
    String join;

    @Option(
            names = "--replaces",
            paramLabel = "NODE",
            description = "With --join: replace a node that is lost, or has lost its data.")
    String replaces = "";

    @Option(
            names = "--without",
            paramLabel = "NODE",
            description = "Continue without this node after its disk, and with it the quorum, is lost. Only if"
                    + " the two nodes are the only voters.")
    String without = "";

    @Option(
            names = "--name",
            description = "With --new or --join: the name of the node. Default: the next free one, such as n2.")
    @Nullable
    String name;

    @Option(
            names = "--address",
            paramLabel = "HOST:PORT",
            description = "The advertised address, for clients and other nodes. Default: the previous one, or"
                    + " 127.0.0.1:7401. With 0.0.0.0, the node listens on all interfaces.")
    @Nullable
    String address;

    @Option(
            names = "--listen",
            paramLabel = "HOST[:PORT]",
            description = "The bind address, if it differs from the advertised one, as in a container. Needed at"
                    + " each start. Default: the advertised address. If a port is given, Raft uses that port plus"
                    + " 200.")
    @Nullable
    String listen;

    @Option(
            names = "--log-address",
            paramLabel = "HOST:PORT",
            description = "The address for Raft traffic from other nodes. Default: the same host, port plus 200.")
    @Nullable
    String logAddress;

    @Mixin
    NodePortFlags ports = new NodePortFlags();

    @Mixin
    ServerFlags server = new ServerFlags();

    @Option(names = "--no-certs", description = "Disable TLS. Otherwise a node keeps using its previous certificates.")
    boolean noCerts;

    @Option(
            names = "--check",
            description = "Only check that this release can read the stopped node's data. Nothing is changed.")
    boolean check;

    @Option(
            names = "--zone",
            paramLabel = "NAME",
            description = "The node's failure domain, such as a data centre. 'kv cluster balance' places a shard's"
                    + " replicas in different zones. An empty name removes it. Default: the previous setting.")
    @Nullable
    String zone;

    @Option(names = ElectionTimeout.OPTION, paramLabel = "TIME", description = ElectionTimeout.DESCRIPTION)
    @Nullable
    String electionTimeout;

    @Option(
            names = "--experiments",
            hidden = true,
            description = "Allow 'kv cluster cut' to partition this node from other" + " nodes.")
    boolean experiments;

    @Option(
            names = "--cut-off",
            hidden = true,
            description = "With --experiments: a node from which this node is partitioned.")
    List<String> cutOff = List.of();

    public NodeCommand(CommandContext context) {
        super(context);
    }

    @Override
    @SuppressWarnings("try") // the signal handler is never referenced in the body
    public Integer call() throws IOException, InterruptedException {
        Path directory = context.flags().directoryPath();
        checkFlags();
        if (check) {
            return NodeCheck.run(context, directory, options());
        }
        PersistentOption kept = PersistentOption.certificatesOf(directory);
        Optional<String> certificates = certificates(kept);
        Encryption encryption = server.encryption(certificates);
        checkExposure(directory, encryption);
        try (HangupHandler ignored = server.reloadOnHangup(context, encryption)) {
            return run(directory, kept, certificates, encryption);
        }
    }

    @SuppressWarnings("try") // the shutdown hook is never referenced in the body
    private int run(Path directory, PersistentOption kept, Optional<String> certificates, Encryption encryption)
            throws IOException, InterruptedException {
        Encryption etcdEncryption = ports.etcdEncryption(encryption);
        Future<?> overdue = Systemd.notifyReadyAfter(context, Duration.ofSeconds(Long.getLong(READY_AFTER, 60)));
        boolean isNewCluster = begin && !ClusterNode.isNode(directory, RealDisk.instance());
        try (Supervision supervision = new Supervision(encryption);
                ClusterNode node = open(directory, options(), supervision);
                EtcdPort etcd = new EtcdPort(etcdEncryption);
                ShutdownHook ignored = ShutdownHook.closes(
                        () -> end(node, etcd), context.environment().err())) {
            if (certificates.isPresent()) {
                kept.set(certificates.get());
            } else {
                kept.forget();
            }
            if (isNewCluster && ports.etcdPort != null) {
                EtcdPort.enable(node, Login.of(encryption));
            }
            begin(node, directory, supervision, etcd);
            server.warnOfDangers(context, node.listeningHost(), encryption);
            overdue.cancel(false);
            Systemd.notifyReady(context);
            return follow(node);
        }
    }

    private Optional<String> certificates(PersistentOption kept) throws IOException {
        String given = context.flags().certs;
        if (given != null) {
            return Optional.of(Path.of(given).toAbsolutePath().toString());
        }
        Optional<String> before = noCerts ? Optional.empty() : kept.get();
        if (before.equals(Optional.of(PersistentOption.UNDECIDED))) {
            throw new IllegalArgumentException("other machines can reach this restored data; start the node with"
                    + " --certs DIR, or with --no-certs to allow unauthenticated access");
        }
        return before;
    }

    /**
     * Applies the {@link kvstore.cli.server.PlaintextGuard} to the addresses on the command line and, without
     * --address, to those in the directory.
     */
    private void checkExposure(Path directory, Encryption encryption) throws IOException {
        List<String> addresses = new ArrayList<>();
        if (address != null) {
            addresses.add(DefaultPort.addedTo(address));
        } else if (ClusterNode.isNode(directory, RealDisk.instance())) {
            Member self = ClusterNode.selfOf(directory, RealDisk.instance());
            addresses.addAll(List.of(self.getAddress(), self.getLogAddress()));
        }
        if (logAddress != null) {
            addresses.add(logAddress);
        }
        for (String advertised : addresses) {
            server.plaintext.check(context.flags(), Address.parse(advertised).host(), encryption);
        }
        if (listen != null) {
            server.plaintext.check(context.flags(), BindAddress.parse(listen).host(), encryption);
        }
    }

    /**
     * Throws if peers would reject the certificate. A node without peers only warns, because clients that use a name in
     * the certificate can still connect.
     */
    private void checkCertificateForPeers(Certificates certificates, Member self, boolean hasPeers) throws IOException {
        List<String> faults = NodeCertificate.check(certificates, self);
        if (hasPeers && !faults.isEmpty()) {
            throw new IOException(faults.get(0));
        }
        faults.forEach(fault -> server.warn(context, fault));
    }

    private void begin(ClusterNode node, Path directory, Supervision supervision, EtcdPort etcd) throws IOException {
        new ElectionTimeout(directory).save(electionTimeout);
        if (zone != null) {
            PersistentOption.zoneOf(directory).set(zone);
        }
        if (experiments) {
            node.allowExperiments(cutOff);
        }
        supervision.monitor(node, () -> RealDisk.instance().space(directory));
        // Bind before announcing the node, because these ports may be in use.
        Optional<String> redis = ports.serveRedis(directory, node::serveRedis);
        Optional<String> http = ports.serveHttp(directory, port -> supervision.serveHttp(node, port));
        Optional<String> etcdUrl = ports.serveEtcd(directory, port -> etcd.start(node, supervision, port));
        server.say(context, "node " + NodeName.of(node.status().getNode()) + " listens on " + node.address());
        if (redis.isPresent()) {
            server.say(context, "redis-cli finds it at " + redis.get());
        }
        if (etcdUrl.isPresent()) {
            server.say(context, "etcd clients connect to " + etcdUrl.get());
        }
        if (http.isPresent()) {
            server.say(context, "/metrics, /livez and /readyz are at " + http.get());
        }
    }

    private static void end(ClusterNode node, EtcdPort etcd) throws IOException {
        try (node;
                etcd) {
            node.control().handOver();
        }
    }

    /** Returns the store options. A node defaults to a smaller memtable and cache than a standalone store. */
    private StoreOptions options() {
        StoreOptions options = context.flags().storeOptions();
        return options.withMemtableBytes(context.flags().memtableBytesOr("16MB"))
                .withBlockCacheBytes(context.flags().cacheBytesOr("32MB"));
    }

    private ClusterNode open(Path directory, StoreOptions store, Supervision supervision)
            throws IOException, InterruptedException {
        Protection protection = supervision.protection();
        ClusterTiming timing = new ElectionTimeout(directory).timing(electionTimeout);
        List<String> others =
                join == null ? List.of() : List.of(DefaultPort.addedTo(join).split(",", -1));
        Address given = Address.parse(address == null ? FIRST_ADDRESS : DefaultPort.addedTo(address));
        Address clients = given.isWildcard() ? AdvertisedAddress.of(given, others) : given;
        Optional<BindAddress> everywhere =
                given.isWildcard() ? Optional.of(new BindAddress(given.host(), OptionalInt.empty())) : Optional.empty();
        boolean isNode = ClusterNode.isNode(directory, RealDisk.instance());
        List<String> places = new ArrayList<>(others);
        Address log = logAddress == null ? above(clients) : Address.parse(logAddress);
        Member place = Member.newBuilder()
                .setAddress(clients.toString())
                .setLogAddress(log.toString())
                .build();
        Optional<Certificates> certificates = protection.encryption().certificates();
        if (certificates.isPresent()) {
            checkCertificateForPeers(
                    certificates.get(),
                    address == null && isNode ? ClusterNode.selfOf(directory, RealDisk.instance()) : place,
                    join != null
                            || (isNode
                                    && ClusterNode.membersOf(directory, RealDisk.instance())
                                                    .size()
                                            > 1));
        }
        if (address != null && isNode) {
            String before = ClusterNode.selfOf(directory, RealDisk.instance()).getAddress();
            if (!before.equals(clients.toString())) {
                places.add(before); // if this node is a clone, the original may still run at the old address
            }
            ClusterNode.move(directory, clients.toString(), log.toString(), RealDisk.instance());
        }
        NodeOptions options = new NodeOptions(
                store,
                Optional.ofNullable(listen).map(BindAddress::parse).or(() -> everywhere),
                places,
                protection,
                timing,
                zone != null
                        ? zone.strip()
                        : PersistentOption.zoneOf(directory).get().orElse(""));
        if (join != null) {
            ports.serveLiveness(directory, place, options, supervision);
            return join(
                    new NodeJoin(String.join(",", others), Optional.ofNullable(name), replaces),
                    directory,
                    place,
                    options);
        }
        if (begin) {
            ClusterBootstrap.in(directory, Optional.ofNullable(name), place);
        } else if (!isNode) {
            throw new IllegalArgumentException(
                    "there is no node in " + directory + "; create a cluster with --new, or join one with"
                            + " --join ADDRESS, the address of any of its nodes");
        }
        if (!without.isEmpty()) {
            SoleVoterRecovery.goOnWithout(without, directory, store, protection.encryption());
        }
        return ClusterNode.start(directory, options);
    }

    /**
     * Joins, retrying while the other nodes are unreachable: after a power loss or a joint start they may come up
     * later.
     */
    private ClusterNode join(NodeJoin joining, Path directory, Member place, NodeOptions options)
            throws IOException, InterruptedException {
        String said = "";
        while (true) {
            try {
                return joining.start(directory, place, options);
            } catch (PeersUnreachableException e) {
                String reason = "waiting: " + e.getMessage();
                if (!reason.equals(said)) {
                    sayState(reason);
                    said = reason;
                }
                TimeUnit.MILLISECONDS.sleep(AGAIN_MILLIS);
            }
        }
    }

    private void checkFlags() {
        server.setUpLog();
        ports.check();
        if (noCerts && context.flags().certs != null) {
            throw new IllegalArgumentException("--certs and --no-certs are mutually exclusive; use only one");
        }
        if (begin && join != null) {
            throw new IllegalArgumentException("--new creates a cluster, and --join joins one; use only one");
        }
        if (name != null && (name.equals("leader") || !NAME.matcher(name).matches())) {
            throw new IllegalArgumentException("--name must consist of letters, digits, dots and dashes,"
                    + " such as kv-2, and must not be 'leader': name=" + name);
        }
        if (!without.isEmpty() && (begin || join != null)) {
            throw new IllegalArgumentException("--without is for a node that has all data; leave out --new and --join");
        }
        if (!replaces.isEmpty() && join == null) {
            throw new IllegalArgumentException("--replaces needs the cluster; add --join ADDRESS of any of its nodes");
        }
    }

    private void sayState(String line) throws IOException {
        server.say(context, line);
        Systemd.notifyState(context, line);
    }

    private static Address above(Address address) {
        return new Address(address.host(), address.port() + BindAddress.LOG_PORT_DISTANCE);
    }

    /** Logs each state change until the node stops. */
    private int follow(ClusterNode node) throws IOException, InterruptedException {
        String said = "";
        int looks = 0;
        while (!node.hasEnded(LOOK_MILLIS)) {
            List<GroupStatus> groups = node.status().getGroupsList();
            Optional<String> trouble = groups.stream()
                    .filter(group -> !group.getTrouble().isEmpty())
                    .findFirst()
                    .map(group -> (group.getLeader().isEmpty() ? "waiting: " : "") + group.getTrouble());
            looks = trouble.isEmpty() ? LOOKS_BEFORE_TROUBLE : looks + 1;
            String state = trouble.orElseGet(() -> NodeName.of(groups.get(0).getLeader()) + " leads");
            if (looks >= LOOKS_BEFORE_TROUBLE && !state.equals(said)) {
                sayState(state);
                said = state;
                looks = 0;
            }
        }
        return ExitStatus.DONE;
    }
}
