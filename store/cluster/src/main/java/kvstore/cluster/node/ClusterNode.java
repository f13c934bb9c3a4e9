package kvstore.cluster.node;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import kvstore.StoreOptions;
import kvstore.cluster.contacts.Contacts;
import kvstore.cluster.hosting.Discovery;
import kvstore.cluster.hosting.HostedGroup;
import kvstore.cluster.hosting.HostedGroups;
import kvstore.cluster.hosting.StartupRepair;
import kvstore.cluster.members.CloneDetector;
import kvstore.cluster.members.CloneWatch;
import kvstore.cluster.members.JoiningNode;
import kvstore.cluster.members.NodeIdentity;
import kvstore.cluster.peers.Housekeeping;
import kvstore.cluster.peers.NodeResources;
import kvstore.cluster.peers.NodeStatuses;
import kvstore.cluster.placement.Balancer;
import kvstore.cluster.placement.LeadershipTransfer;
import kvstore.cluster.placement.ZoneFile;
import kvstore.cluster.ratis.MemberFiles;
import kvstore.cluster.requests.RedisFrontend;
import kvstore.cluster.state.ClusterVersion;
import kvstore.cluster.v1.CutOffRequest;
import kvstore.cluster.v1.JoinStatus;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import kvstore.io.Disk;
import kvstore.net.Address;
import kvstore.net.KvServer;
import kvstore.net.link.Authentication;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A cluster node, with all its files in one directory. It serves clients and other nodes until it is closed.
 *
 * <p><b>Errors.</b> A node whose disk fails or fills up stops ({@link #hasEnded}), because its replicas could otherwise
 * diverge. The other nodes continue, and it catches up after a restart.
 */
public final class ClusterNode implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterNode.class);

    private final NodeOptions options;
    private final Closeable lock;
    private final NodeIdentity identity;
    private final NodeResources shared;
    private final HostedGroups groups;
    private final FaultInjection experiments;
    private final StatusReport status;
    private final ClusterService service;
    private final NodeEndpoint endpoint;
    private final KvServer server;
    private final LeadershipTransfer leadership;
    private final Balancer balancer;
    private final StopPolicy stops;
    private final NodeControl control;

    /** Created on request, at any time before the node is closed. */
    private @Nullable RedisFrontend redis;

    private volatile boolean closed;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final Housekeeping housekeeping = new Housekeeping(LOG::warn);

    private ClusterNode(
            Path directory,
            NodeOptions options,
            StoreOptions store,
            Closeable lock,
            NodeIdentity identity,
            DirectoryFormat format,
            NodeResources shared,
            HostedGroup first,
            CloneWatch clones,
            boolean joining)
            throws IOException {
        Disk disk = store.disk();
        this.options = options;
        this.lock = lock;
        this.identity = identity;
        this.shared = shared;
        this.groups = new HostedGroups(directory, identity, store, shared, first);
        this.experiments = new FaultInjection(first, shared);
        this.leadership = new LeadershipTransfer(groups);
        leadership.warmUp();
        this.balancer = new Balancer(groups, shared.forwarder(), new ZoneFile(directory, disk));
        ClusterSettings settings = new ClusterSettings(first, directory, disk);
        this.status = new StatusReport(
                directory,
                disk,
                identity,
                groups,
                leadership,
                balancer,
                experiments,
                shared.room(),
                clones.start(),
                settings);
        status.isInZone(options.zone());
        Departure departure = new Departure(identity.self(), directory, disk, groups, clones);
        this.stops = new StopPolicy(identity.self(), groups, status, clones, departure, ended::completeExceptionally);
        this.control = new NodeControl(groups, status, shared.room(), leadership);
        status.setJoin(joining ? JoiningNode.STARTED : JoinStatus.getDefaultInstance());
        this.service = new ClusterService(groups, shared);
        this.endpoint = new NodeEndpoint(
                groups, balancer, leadership, status, disk, experiments, settings, new BackupCuts(service.snapshots()));
        this.server = KvServer.start(
                service,
                options.forClients(identity.self()),
                new Authentication(
                        identity.cluster().toString(), identity.self().getId(), options.protection()),
                endpoint);
        control.counts("grpc", server::connections);
        Discovery discovery = new Discovery(identity, groups, shared.receiver(), options.others());
        housekeeping.repeat("cannot measure the progress of the logs", () -> {
            shared.diskCalls().sample();
            for (HostedGroup group : groups.all()) {
                group.monitor().sample();
            }
        });
        first.member().whenPlaced(housekeeping.repeat("cannot update the replicas on this node", this::updateReplicas));
        housekeeping.repeat("cannot discover nodes whose address has changed", discovery::look);
        housekeeping.repeat("cannot check whether another node is running with the same identity", stops::checkClones);
        first.keepHouse();
        first.neighbours().linkMonitor().start(first.neighbours(), first.id());
        groups.scrubber().start();
        VersionMonitor versions = new VersionMonitor(first, settings, ended::completeExceptionally);
        status.warnsOf(versions::warning);
        first.repeat(
                "cannot mark the directory as incompatible with older releases",
                () -> format.raiseFor(first.member().settings()));
        first.repeat("cannot check the cluster version", versions::check);
        first.repeat("cannot replicate this node's hold of the cluster version", settings::adoptStoredHold);
        housekeeping.repeat("cannot finish the committed restore", new RestoreCompletion(groups)::check);
        housekeeping.repeat("cannot rebalance replicas or voters between nodes", balancer::look);
    }

    HostedGroups groups() {
        return groups;
    }

    Balancer balancer() {
        return balancer;
    }

    private static ClusterNode open(Path directory, NodeOptions options, Closeable lock, boolean joining)
            throws IOException {
        NodeIdentity identity =
                NodeIdentity.readAndRepair(directory, options.store().disk());
        MemberFiles.requireAll(directory, options.store().disk());
        Path files = NodeDirectory.filesOf(identity, directory);
        List<Member> noted = NodeDirectory.recordedMembers(identity, directory);
        List<NodeStatus> running = CloneDetector.refuse(
                directory, identity, noted, options.others(), new Contacts(options.login(), options.timing()));
        ClusterVersion.requireCompatible(running.stream()
                .filter(peer -> noted.stream().anyMatch(member -> member.getId().equals(peer.getNode())))
                .toList());
        NodeResources shared = NodeResources.listeningAt(
                options.forLog(identity.self()),
                identity.cluster(),
                options.protection().encryption(),
                options.timing());
        try {
            CloneWatch clones = new CloneWatch(
                    identity.self(),
                    noted,
                    options.listening().isPresent(),
                    shared.receiver().votingRight(),
                    addresses -> NodeStatuses.at(addresses, shared.receiver().contacts()),
                    System::nanoTime);
            Disk disk = shared.diskCalls().over(options.store().disk());
            DirectoryFormat format = new DirectoryFormat(identity, directory, disk, noted.isEmpty());
            StoreOptions store = options.store().withDisk(disk);
            HostedGroup first = new StartupRepair(files, identity, store, shared).openFirst();
            try {
                return new ClusterNode(
                        directory, options, store, lock, identity, format, shared, first, clones, joining);
            } catch (IOException | RuntimeException | Error e) {
                try (first) {
                    throw e;
                }
            }
        } catch (IOException | RuntimeException | Error e) {
            try (shared) {
                throw e;
            }
        }
    }

    /** Writes the identity file of one initial member of a new cluster. Start all members afterwards. */
    public static void create(Path directory, UUID cluster, UUID group, Member self, List<Member> all, Disk disk)
            throws IOException {
        NodeDirectory.create(directory, new NodeIdentity(cluster, group, self, all), disk);
    }

    /** Whether a directory belongs to a node. */
    public static boolean isNode(Path directory, Disk disk) throws IOException {
        return NodeIdentity.isIn(directory, disk);
    }

    /** Returns the ID and addresses of the node in a directory. */
    public static Member selfOf(Path directory, Disk disk) throws IOException {
        return NodeIdentity.read(directory, disk).self();
    }

    /** Returns the cluster's members as last recorded by the node in a directory. */
    public static List<Member> membersOf(Path directory, Disk disk) throws IOException {
        NodeIdentity identity = NodeIdentity.read(directory, disk);
        List<Member> noted = NodeDirectory.recordedMembers(identity, directory);
        return noted.isEmpty() ? identity.firstMembers() : noted;
    }

    /** Returns the cluster ID of the node in a directory. */
    public static UUID clusterOf(Path directory, Disk disk) throws IOException {
        return NodeIdentity.read(directory, disk).cluster();
    }

    /** Changes the addresses of a stopped node. It announces them to its peers at its next start. */
    @SuppressWarnings("try") // the lock only needs to be held
    public static void move(Path directory, String address, String logAddress, Disk disk) throws IOException {
        try (Closeable ignored = NodeDirectory.lock(directory, disk)) {
            NodeIdentity.read(directory, disk).at(address, logAddress).write(directory, disk);
        }
    }

    /** Starts the node in a directory. Returns once it is listening, possibly before a leader has been elected. */
    public static ClusterNode start(Path directory, StoreOptions options) throws IOException {
        return start(directory, NodeOptions.of(options));
    }

    /**
     * Starts the node in a directory with the given options.
     *
     * @throws IOException also if a clone of the node is already running from a copy of its directory
     * @throws IllegalArgumentException if a member or this node runs a release that is too old
     */
    public static ClusterNode start(Path directory, NodeOptions options) throws IOException {
        return start(directory, options, false);
    }

    private static ClusterNode start(Path directory, NodeOptions options, boolean joining) throws IOException {
        Disk disk = options.store().disk();
        if (!isNode(directory, disk)) {
            throw new FileSystemException(
                    directory.toString(),
                    null,
                    "there is no node; create a cluster, or join one with the address of a node");
        }
        Closeable lock = NodeDirectory.lock(directory, disk);
        try {
            return open(directory, options, lock, joining);
        } catch (IOException | RuntimeException | Error e) {
            try (lock) {
                throw e;
            }
        }
    }

    /**
     * Starts a node and joins it to a running cluster. Blocks until it has caught up. Can be retried after an
     * interruption.
     *
     * @param self the node, with a new ID; ignored if the directory already has a node
     * @param through the address of any node of the cluster
     * @param replaces the name of a lost node to replace; empty if none
     */
    public static ClusterNode join(Path directory, Member self, String through, String replaces, StoreOptions options)
            throws IOException {
        return join(directory, self, through, replaces, NodeOptions.of(options));
    }

    /** Starts a node with the given options and joins it to a running cluster. */
    public static ClusterNode join(Path directory, Member self, String through, String replaces, NodeOptions options)
            throws IOException {
        try (NodeClient cluster = new NodeClient(through, options.login())) {
            JoinProcedure join =
                    new JoinProcedure(cluster, self, directory, options.store().disk());
            ClusterNode node = start(directory, options, true);
            try {
                join.run(node.identity.self(), node.groups.first(), node.status, replaces);
                node.leadership.warmUp();
                node.status.setJoin(JoinStatus.getDefaultInstance());
                return node;
            } catch (IOException | RuntimeException | Error e) {
                try (node) {
                    throw e;
                }
            }
        }
    }

    /** Returns the ID of the process that runs the node in a directory, if there is one. */
    public static OptionalLong processOf(Path directory, Disk disk) throws IOException {
        return NodeDirectory.lockedBy(directory, disk);
    }

    /** One task, because a replica that has stopped after its removal must be deleted before it counts as failed. */
    private void updateReplicas() throws IOException {
        try {
            groups.look();
        } finally {
            if (!closed) {
                stops.checkReplicas();
            }
        }
    }

    public NodeControl control() {
        return control;
    }

    /** Returns a new client of this node, with the node's own credentials. */
    public NodeClient client() {
        return new NodeClient(address(), options.login());
    }

    public NodeStatus status() {
        return status.get();
    }

    /**
     * Waits up to the given time, and returns whether the node has been closed.
     *
     * @throws IOException with the reason, if the node has stopped on its own
     */
    public boolean hasEnded(long waitMillis) throws IOException, InterruptedException {
        try {
            ended.get(waitMillis, TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException runs) {
            return false;
        } catch (ExecutionException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Returns the advertised address for clients and other nodes. */
    public String address() {
        return identity.self().getAddress();
    }

    /** Returns the host name or address to which the node is bound. */
    public String listeningHost() {
        return options.listeningHost(identity.self());
    }

    /**
     * Sets this node's failure domain, such as a data centre or a rack. The replicas of a shard are placed in different
     * zones if there are enough zones. Prefer {@link NodeOptions#withZone}, with which the other nodes never see this
     * one without its zone.
     */
    public void setZone(String zone) {
        status.isInZone(zone);
    }

    /**
     * Enables fault injection through {@link NodeClient#cutOff}.
     *
     * @param cutOff the IDs of the nodes from which this one is initially partitioned
     */
    public void allowExperiments(List<String> cutOff) {
        experiments.allow();
        var _ = experiments.cutOff(
                CutOffRequest.newBuilder().addAllNodes(cutOff).build());
    }

    /**
     * Also serves the Redis protocol, until the node is closed.
     *
     * @param port the port, or 0 for any free one
     * @return the address for Redis clients
     */
    public synchronized String serveRedis(int port) throws IOException {
        if (closed || redis != null) {
            throw new IllegalStateException("the node is closed, or serves Redis already: port=" + port);
        }
        RedisFrontend started =
                RedisFrontend.start(service, listeningHost(), port, options.protection(), options.timing());
        redis = started;
        control.counts("redis", started::connections);
        String reached = new Address(Address.parse(address()).host(), started.port()).toString();
        status.servesRedisAt(reached);
        return reached;
    }

    /**
     * Finishes in-flight requests and flushes all data to SSTables, so that the next start is fast. A concurrent call
     * waits for the first: on a termination signal two threads may call this, and the process exits as soon as either
     * returns.
     */
    @Override
    public synchronized void close() throws IOException {
        if (closed) {
            return;
        }
        closed = true;
        housekeeping.close();
        RedisFrontend front = redis;
        try (lock;
                shared;
                groups;
                service;
                front) {
            endpoint.close();
            server.close();
        } finally {
            ended.complete(null);
        }
    }
}
