package kvstore.admin.node;

import static kvstore.cli.command.FlagGroup.LISTENER;
import static kvstore.cli.command.FlagGroup.LOCATION;
import static kvstore.cli.command.FlagGroup.TUNING;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import kvstore.StoreOptions;
import kvstore.admin.cluster.ClusterBootstrap;
import kvstore.admin.cluster.ElectionTimeout;
import kvstore.admin.cluster.NodeCertificate;
import kvstore.admin.cluster.NodeJoin;
import kvstore.admin.cluster.PersistentOption;
import kvstore.admin.server.HangupHandler;
import kvstore.admin.server.ServerFlags;
import kvstore.admin.server.Systemd;
import kvstore.admin.server.TlsChoice;
import kvstore.base.MemoryPlan;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.DefaultPort;
import kvstore.cli.command.ShutdownHook;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.launch.Launcher;
import kvstore.cli.terminal.ByteSize;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.cluster.node.ClusterNode;
import kvstore.cluster.node.LostNodeCheck;
import kvstore.cluster.node.NodeName;
import kvstore.cluster.node.NodeOptions;
import kvstore.cluster.node.SoleVoterRecovery;
import kvstore.cluster.peers.PeersUnreachableException;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.Member;
import kvstore.io.RealDisk;
import kvstore.net.Login;
import kvstore.net.Protection;
import kvstore.net.link.Certificates;
import kvstore.net.link.Encryption;
import kvstore.production.node.Supervision;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code kv node}. */
@Command(
        name = "node",
        description = "Runs one node of a cluster in the foreground, as a service manager expects.",
        footer = {
            "",
            "An empty directory needs --new or --join. Later, --data is enough: a node",
            "remembers its options until you give new values or --reset them. --insecure and",
            "--plain-too are needed at each start. For a cluster on this machine only, use",
            "'kv cluster start'.",
            "",
            "Example, on two machines:",
            "  kv node --data n1 --new --address 10.0.0.1 --certs certs/10.0.0.1",
            "  kv node --data n2 --join 10.0.0.1 --address 10.0.0.2 --certs certs/10.0.0.2",
            "An address beyond loopback needs --certs (see 'kv certs') or --insecure.",
            "",
            "In a container whose ports are published at 10.0.0.1:",
            "  kv node --data n1 --new --address 10.0.0.1 --listen 0.0.0.0 --certs /certs"
        })
@Uses({LOCATION, TUNING, LISTENER})
public final class NodeCommand extends Subcommand {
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
            description =
                    "Bootstrap a new cluster with this node. If the node already exists, start it. Refused if a running cluster has a member at this address.")
    boolean begin;

    @Option(
            names = "--for-restore",
            description = "With --new: serve no clients until 'kv restore --into-empty' is complete.")
    boolean forRestore;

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

    @Mixin
    AddressFlags addresses = new AddressFlags();

    @Mixin
    NodePortFlags ports = new NodePortFlags();

    @Mixin
    ServerFlags server = new ServerFlags();

    @Mixin
    ResetFlags resets = new ResetFlags();

    @Option(
            names = "--check",
            description = "Only check that this release can read the stopped node's data. Nothing is changed.")
    boolean check;

    @Option(
            names = "--zone",
            paramLabel = "NAME",
            description = "The node's failure domain, such as a data centre. 'kv cluster balance' places a shard's"
                    + " replicas in different zones. An empty name removes it.")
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

    @Spec
    @SuppressWarnings("NullAway.Init")
    CommandSpec spec;

    public NodeCommand(CommandContext context) {
        super(context);
    }

    @Override
    @SuppressWarnings("try") // the signal handler is never referenced in the body
    public Integer call() throws IOException, InterruptedException {
        Path directory = context.flags().directoryPath();
        checkFlags();
        Set<PersistentOption> reset = resets.options(spec);
        if (check) {
            return NodeCheck.run(context, directory, options());
        }
        addresses.expandWildcard(reset);
        RememberedOptions remembered = RememberedOptions.applyTo(spec, directory, reset);
        server.setUpLog();
        try (StartAttempt attempt = new StartAttempt(directory, remembered, note -> server.warn(context, note))) {
            Encryption encryption = server.encryption(Optional.ofNullable(context.flags().certs));
            if (attempt.stored().isEmpty() && !reset.contains(PersistentOption.CERTS)) {
                TlsChoice.requireNoClientCertificates(context, encryption);
            }
            Member self = addresses.advertised(attempt.stored(), seeds());
            addresses.hostsOf(self).forEach(host -> server.plaintext.check(context.flags(), host, encryption));
            addresses.loopbackWarnings(self).forEach(warning -> server.warn(context, warning));
            try (HangupHandler ignored = server.reloadOnHangup(context, encryption)) {
                return run(attempt, self, encryption);
            }
        }
    }

    @SuppressWarnings("try") // the shutdown hook is never referenced in the body
    private int run(StartAttempt attempt, Member self, Encryption encryption) throws IOException, InterruptedException {
        Optional<Certificates> clientCa = ports.loadEtcdClientCa(encryption);
        Future<?> overdue = Systemd.notifyReadyAfter(context, Duration.ofSeconds(Long.getLong(READY_AFTER, 60)));
        try (Supervision supervision = new Supervision(encryption);
                ClusterNode node = open(attempt, self, supervision);
                EtcdPort etcd = new EtcdPort(encryption, clientCa);
                ShutdownHook ignored = ShutdownHook.closes(
                        () -> end(node, etcd), context.environment().err())) {
            attempt.options().saveCertificates();
            if (begin && attempt.stored().isEmpty() && ports.etcdPort != null) {
                EtcdPort.enable(node, Login.of(encryption));
            }
            if (experiments) {
                node.allowExperiments(cutOff);
            }
            supervision.monitor(node, () -> RealDisk.instance().space(attempt.directory()));
            List<String> endpoints = ports.serve(node, supervision, etcd);
            attempt.commit();
            String actualName = NodeName.of(node.status().getNode());
            server.say(context, "node " + actualName + " listens on " + node.address());
            for (String endpoint : endpoints) {
                server.say(context, endpoint);
            }
            server.say(context, "options: " + describe(self, attempt.options()));
            if (name != null && !name.equals(actualName)) {
                server.warn(
                        context, "--name " + name + " is ignored, because node " + actualName + " cannot be renamed");
            }
            if (forRestore && !node.status().getGroups(0).hasRestore()) {
                server.warn(
                        context, "--for-restore is ignored, because this cluster already exists, and serves clients");
            }
            server.warnOfDangers(context, node.listeningHost(), encryption);
            overdue.cancel(false);
            Systemd.notifyReady(context);
            return follow(node);
        }
    }

    /** Returns the effective options, including defaults and values from the environment. */
    private String describe(Member self, RememberedOptions remembered) {
        StoreOptions store = options();
        Map<PersistentOption, String> defaults = Map.of(
                PersistentOption.ELECTION_TIMEOUT, timing().electionTimeout().toMillis() + "ms",
                PersistentOption.MEMTABLE_SIZE,
                        ByteSize.exact(store.memtableBytes()).replace(" ", ""),
                PersistentOption.CACHE_SIZE,
                        ByteSize.exact(store.blockCacheBytes()).replace(" ", ""),
                PersistentOption.COMPRESSION,
                        store.tables().compression().name().toLowerCase(Locale.ROOT),
                PersistentOption.COMPACTION, store.compaction().name().toLowerCase(Locale.ROOT));
        return "--address " + self.getAddress() + " --log-address " + self.getLogAddress() + " "
                + remembered.describe(defaults)
                + (server.plainToo ? " --plain-too" : "")
                + (server.plaintext.isDisabled(context.flags()) ? " --insecure" : "");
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

    private static void end(ClusterNode node, EtcdPort etcd) throws IOException {
        try (node;
                etcd) {
            node.control().handOver();
        }
    }

    /** Returns the store options. A node defaults to a smaller memtable and cache than a standalone store. */
    private StoreOptions options() {
        StoreOptions options = context.flags().storeOptions();
        MemoryPlan plan = MemoryPlan.OF_PROCESS;
        return options.withMemtableBytes(
                        context.flags().tuning.memtableBytesOr(String.valueOf(plan.nodeMemtableBytes())))
                .withBlockCacheBytes(context.flags().tuning.cacheBytesOr(String.valueOf(plan.nodeCacheBytes())));
    }

    private ClusterTiming timing() {
        return electionTimeout == null ? ClusterTiming.DEFAULT : ElectionTimeout.parse(electionTimeout);
    }

    private List<String> seeds() {
        return join == null ? List.of() : List.of(DefaultPort.addedTo(join).split(",", -1));
    }

    private ClusterNode open(StartAttempt attempt, Member place, Supervision supervision)
            throws IOException, InterruptedException {
        Path directory = attempt.directory();
        boolean isNode = attempt.stored().isPresent();
        StoreOptions store = options();
        Protection protection = supervision.protection();
        Optional<Certificates> certificates = protection.encryption().certificates();
        if (certificates.isPresent()) {
            int members =
                    isNode ? ClusterNode.membersOf(directory, store.disk()).size() : 0;
            checkCertificateForPeers(certificates.get(), place, join != null || members > 1);
        }
        List<String> others = new ArrayList<>(seeds());
        String before = attempt.stored().orElse(place).getAddress();
        if (!before.equals(place.getAddress())) {
            others.add(before); // if this node is a clone, the original may still run at the old address
            if (attempt.options().isRestored(PersistentOption.LISTEN)) {
                server.warn(
                        context,
                        "the address has changed, but the node keeps --listen " + addresses.listen
                                + "; if that is wrong, give a new value or --reset listen");
            }
        }
        attempt.moveTo(place);
        NodeOptions options = new NodeOptions(
                store, addresses.bindAddress(), others, protection, timing(), zone == null ? "" : zone.strip());
        if (join != null || isNode) { // a join, or a repair at startup, can take arbitrarily long
            ports.serveLiveness(directory, place, options, supervision);
        }
        if (join != null) {
            NodeJoin joining = new NodeJoin(String.join(",", seeds()), Optional.ofNullable(name), replaces);
            return join(joining, directory, place, options);
        }
        if (begin) {
            if (!isNode) {
                LostNodeCheck.run(place, options, LostNodeCheck.WAIT);
            }
            ClusterBootstrap.in(directory, Optional.ofNullable(name), place, forRestore);
        } else if (!isNode) {
            throw new IllegalArgumentException("there is no node in " + directory + "; " + adviceForEmptyDirectory());
        }
        if (!without.isEmpty()) {
            SoleVoterRecovery.goOnWithout(without, directory, store, protection.encryption());
        }
        return ClusterNode.start(directory, options);
    }

    /** A packaged service has had a node before, so {@code --new} would bootstrap a second cluster. */
    private String adviceForEmptyDirectory() {
        return Launcher.isPackaged() && Systemd.isService(context)
                ? "check that its disk is mounted. If the data are lost, rejoin the cluster with"
                        + " 'kv service join ADDRESS --replaces NODE', or restore a backup if no other node is left"
                : "create a cluster with --new, or join one with --join ADDRESS, the address of any of its nodes."
                        + " A node that has lost its data needs --join and --replaces NODE";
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
        if (begin && join != null) {
            throw new IllegalArgumentException("--new creates a cluster, and --join joins one; use only one");
        }
        if (forRestore && !begin) {
            throw new IllegalArgumentException("--for-restore needs --new; the nodes that join need no such option");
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
