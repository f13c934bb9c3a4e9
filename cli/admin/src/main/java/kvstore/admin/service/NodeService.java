package kvstore.admin.service;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import kvstore.admin.cluster.ClusterBootstrap;
import kvstore.admin.cluster.ConnectedNodes;
import kvstore.admin.cluster.PersistentOption;
import kvstore.admin.cluster.RestartChecks;
import kvstore.admin.server.LoopbackName;
import kvstore.cli.terminal.Environment;
import kvstore.cluster.members.BindAddress;
import kvstore.cluster.node.ClusterNode;
import kvstore.cluster.node.NodeClient;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import kvstore.io.RealDisk;
import kvstore.net.Address;
import kvstore.net.Login;
import kvstore.net.link.Sockets;

/**
 * Sets up, starts and restarts this machine's node as a systemd service. Each operation returns the node's status once
 * it has caught up. Invariants:
 *
 * <ol>
 *   <li>The settings never contain {@code --new}, even briefly: this class creates the first node's directory.
 *   <li>They contain {@code --join} only until the node has joined, so a node that lost its disk or was removed does
 *       not rejoin by itself.
 *   <li>A failed first start leaves no service in a restart loop, and the command can be repeated.
 *   <li>After a successful command the unit is enabled, so the node survives a reboot.
 * </ol>
 */
public final class NodeService {
    private final Installation installation;
    private final Settings settings;
    private final Systemctl systemctl;
    private final Consumer<String> notes;
    private boolean fallbackReported;

    private NodeService(Installation installation, Systemctl systemctl, Consumer<String> notes) {
        this.installation = installation;
        this.settings = installation.settings();
        this.systemctl = systemctl;
        this.notes = notes;
    }

    /**
     * Returns this machine's service. Tests set KV_SERVICE_ROOT to use a different root directory.
     *
     * @param notes receives progress messages
     */
    public static NodeService of(Environment environment, Consumer<String> notes) throws IOException {
        String root = environment.variable("KV_SERVICE_ROOT");
        Installation installation = new Installation(Path.of(root == null ? "/" : root));
        installation.requireUsable();
        return new NodeService(installation, new Systemctl(environment.variables()), notes);
    }

    /** Bootstraps a cluster, or starts the node that is already in the data directory, such as a restored one. */
    public NodeStatus begin(NodePlan plan, boolean forRestore) throws IOException, InterruptedException {
        Login login = plan.login();
        if (runsAs(optionsOf(plan))) {
            systemctl.enable();
            return node(login).awaitCaughtUp(notes);
        }
        if (settings.exist() && !hasNode()) {
            throw new IOException(
                    "this machine had a node, but its data is gone;" + " use 'kv service join ADDRESS --replaces NODE',"
                            + " or, to create a new cluster, delete " + settings.file());
        }
        if (!hasNode()) {
            installation.takeDataDirectory();
        }
        ClusterBootstrap.in(installation.data(), plan.name(), plan.place(), forRestore);
        start(optionsOf(plan), plan);
        return node(login).awaitCaughtUp(notes);
    }

    /**
     * Joins a cluster.
     *
     * @param others addresses of any of its nodes, separated by commas
     * @param replaces the name of a node that is lost; empty if none is
     */
    public NodeStatus join(NodePlan plan, String others, Optional<String> replaces)
            throws IOException, InterruptedException {
        Login login = plan.login();
        List<String> lasting = optionsOf(plan);
        List<String> joining = with(lasting, "--join", others);
        List<String> first =
                replaces.map(lost -> with(joining, "--replaces", lost)).orElse(joining);
        Settings.requireWords(first);
        String cluster =
                ConnectedNodes.at(others, login).ask(NodeClient::members).getCluster();
        if (hasNode()
                && !ClusterNode.clusterOf(installation.dataToRead(), RealDisk.instance())
                        .toString()
                        .equals(cluster)) {
            throw new IOException("the node in " + installation.data()
                    + " belongs to another cluster; if its data is not needed,"
                    + " run 'systemctl stop kvstore' and empty the directory");
        }
        boolean wasInterrupted = settings.are(first);
        if (runsAs(wasInterrupted ? first : lasting)) {
            systemctl.enable();
        } else {
            notes.accept("kv: the node is joining the cluster; 'journalctl -fu kvstore' shows the progress");
            JoinWatcher watcher = new JoinWatcher(() -> node(login).status(), notes);
            try (watcher) {
                start(first, plan);
            }
        }
        NodeStatus status = node(login).awaitCaughtUp(notes);
        settings.write(lasting);
        return status;
    }

    private static List<String> with(List<String> options, String... more) {
        return Stream.concat(options.stream(), Stream.of(more)).toList();
    }

    /** Returns whether the node already runs with these options. Throws if it runs with different ones. */
    private boolean runsAs(List<String> options) throws IOException, InterruptedException {
        if (!systemctl.hasProcess()) {
            return false;
        }
        if (!hasNode() || !settings.are(options)) {
            throw new IOException("a node is already running on this machine; to change it, edit " + settings.file()
                    + " and run 'kv service restart'");
        }
        return true;
    }

    private void start(List<String> options, NodePlan plan) throws IOException, InterruptedException {
        if (plan.certificates().isPresent()) {
            installation.copyCertificates(plan.certificates().get());
        }
        Files.createDirectories(installation.data());
        settings.write(options);
        if (!options.contains("--listen") && listenOptions().isEmpty()) {
            LoopbackName.warning(Address.parse(plan.place().getAddress()).host(), "--listen")
                    .ifPresent(warning -> notes.accept("kv: " + warning));
        }
        systemctl.enable();
        try {
            systemctl.restart();
        } catch (IOException e) {
            try {
                systemctl.disable();
            } catch (IOException also) {
                e.addSuppressed(also);
            }
            throw e;
        }
    }

    /** Adds the TLS option. Without {@code --no-certs}, the node would reuse the certificates of an earlier attempt. */
    private List<String> optionsOf(NodePlan plan) throws IOException {
        if (plan.certificates().isEmpty()
                && !plan.noCerts()
                && PersistentOption.CERTS.read(installation.dataToRead()).isPresent()) {
            throw new IllegalArgumentException("the node in " + installation.data()
                    + " is protected by TLS; add --certs DIR, or --no-certs to allow unauthenticated access");
        }
        return plan.certificates().isPresent()
                ? with(plan.options(), "--certs", installation.certificates().toString())
                : with(plan.options(), "--no-certs");
    }

    /**
     * Restarts the node with the installed version and the current settings, and enables its unit if that is disabled.
     *
     * @param force whether to restart even if the cluster loses its quorum meanwhile
     */
    public NodeStatus restart(boolean force) throws IOException, InterruptedException {
        if (!settings.exist() || !hasNode()) {
            throw new IOException(
                    "this machine has no node yet; set one up with 'kv service new' or 'kv service join'");
        }
        Optional<Path> certificates = settings.certificates();
        Login login = certificates.isPresent() ? Login.certificates(certificates.get()) : Login.NONE;
        if (!force && systemctl.hasProcess()) {
            requireDispensable(login);
        }
        systemctl.restart();
        systemctl.enable();
        return node(login).awaitCaughtUp(notes);
    }

    /**
     * Checks the quorum, falling back to plaintext: during a migration to TLS, the settings already name certificates
     * that the running node does not use yet.
     */
    private void requireDispensable(Login login) throws IOException {
        RestartChecks withSettings = node(login);
        RestartChecks plain = node(Login.NONE);
        (!withSettings.answers() && plain.answers() ? plain : withSettings).requireMajorityOfOthers();
    }

    private boolean hasNode() throws IOException {
        return ClusterNode.isNode(installation.dataToRead(), RealDisk.instance());
    }

    /** Returns the checks for the running node. TLS verifies its advertised name, whichever address reaches it. */
    private RestartChecks node(Login login) throws IOException {
        Member self = ClusterNode.selfOf(installation.dataToRead(), RealDisk.instance());
        Address advertised = Address.parse(self.getAddress());
        Address reachable =
                advertised.takesConnections() ? advertised : boundAddress(self).orElse(advertised);
        if (!reachable.equals(advertised) && !fallbackReported) {
            fallbackReported = true;
            notes.accept("kv: this machine cannot connect to its advertised address " + advertised
                    + ", which is common behind NAT; checking the node at " + reachable);
        }
        return new RestartChecks(
                self.toBuilder().setAddress(reachable.toString()).build(),
                Login.of(login.encryption().withServerName(reachable, advertised.host())));
    }

    /** Returns the node's bind address, if it has one that accepts connections. */
    private Optional<Address> boundAddress(Member self) throws IOException {
        return listenOptions().stream()
                .map(listen -> listen.forClients(self))
                .map(bound -> bound.isWildcard() ? Sockets.loopback(bound.port()) : bound)
                .filter(Address::takesConnections)
                .findFirst();
    }

    /** Returns the configured and the remembered {@code --listen}, which differ until the next start completes. */
    private List<BindAddress> listenOptions() throws IOException {
        return Stream.of(settings.value("--listen"), PersistentOption.LISTEN.read(installation.dataToRead()))
                .flatMap(Optional::stream)
                .map(BindAddress::parse)
                .toList();
    }
}
