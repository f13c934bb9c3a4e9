package kvstore.cluster.hosting;

import static kvstore.cluster.contacts.TimingOption.REPLICA_FAILURE_TIMEOUT;
import static kvstore.cluster.contacts.TimingOption.SCRUB_INTERVAL;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import kvstore.StoreOptions;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.group.Peers;
import kvstore.cluster.group.ScopedTimer;
import kvstore.cluster.group.StoreMachine;
import kvstore.cluster.members.Membership;
import kvstore.cluster.members.NodeIdentity;
import kvstore.cluster.members.OwnMembership;
import kvstore.cluster.members.Voters;
import kvstore.cluster.peers.HealthMonitor;
import kvstore.cluster.peers.Housekeeping;
import kvstore.cluster.peers.LeaderOnly;
import kvstore.cluster.peers.Leadership;
import kvstore.cluster.peers.Neighbours;
import kvstore.cluster.peers.NodeResources;
import kvstore.cluster.peers.QuorumDiagnosis;
import kvstore.cluster.peers.Resignation;
import kvstore.cluster.peers.SnapshotFetcher;
import kvstore.cluster.peers.SnapshotSpace;
import kvstore.cluster.peers.SnapshotTransfer;
import kvstore.cluster.ratis.GroupSetup;
import kvstore.cluster.ratis.RatisMember;
import kvstore.cluster.ratis.SpacePolicy;
import kvstore.cluster.requests.DiskSpaceGuard;
import kvstore.cluster.requests.GroupService;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.state.StateDirectories;
import kvstore.cluster.v1.LogEntry;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.ReplicaHealth;
import kvstore.io.Disk;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One replica on this node, with its Raft member, request service and periodic tasks. */
public final class HostedGroup implements Closeable {
    /** The subdirectory of the replica's store. */
    public static final String STORE = "data";

    private static final Logger LOG = LoggerFactory.getLogger(HostedGroup.class);

    private final Path directory;
    private final RatisMember<?, ?> log;
    private final GroupMember member;
    private final SnapshotFetcher snapshots;
    private final Neighbours neighbours;
    private final QuorumDiagnosis quorum;
    private final LeaderOnly leader;
    private final Leadership leadership;
    private final HealthMonitor monitor;
    private final Resignation resignation;
    private final Voters voters;
    private final Membership membership;
    private final OwnMembership place;
    private final ConsistencyCheck consistency;
    private final DiskSpaceGuard disks;
    private final GroupService service;
    private final ReplicaRepair repair;
    private final ReplicaScrub scrub;
    private final Housekeeping housekeeping = new Housekeeping(LOG::warn);

    /** When the Raft member was last seen alive. */
    private volatile long workedNanos = System.nanoTime();

    private HostedGroup(
            Path directory,
            NodeIdentity identity,
            RatisMember<LogEntry, ?> log,
            StoreMachine machine,
            GroupMember member,
            SnapshotFetcher snapshots,
            boolean first,
            NodeResources shared,
            RepairDriver driver,
            Disk disk)
            throws IOException {
        this.directory = directory;
        this.log = log;
        this.member = member;
        this.snapshots = snapshots;
        this.neighbours = new Neighbours(
                member, identity.self().getId(), identity.group().toString(), shared.links(), log::heard);
        log.confirmBy(neighbours);
        this.quorum = new QuorumDiagnosis(member, neighbours, first);
        this.leader = new LeaderOnly(identity.self().getId(), member, quorum);
        this.monitor = new HealthMonitor(log.stalls(), machine, member, neighbours, shared);
        this.leadership = new Leadership(member, neighbours, monitor);
        this.resignation = new Resignation(member, neighbours, monitor, leadership, log::setResigning);
        this.voters = new Voters(member, neighbours, leadership);
        this.membership = new Membership(identity, member, voters, leader);
        this.place = new OwnMembership(identity.self(), member, membership, neighbours.freshness());
        this.consistency = new ConsistencyCheck(member, leader);
        this.disks = new DiskSpaceGuard(member, neighbours, leadership, shared.room());
        this.service = new GroupService(member, first ? "" : member.group(), neighbours, quorum, disks, shared);
        this.scrub = new ReplicaScrub(directory, disk, member.timing().get(SCRUB_INTERVAL));
        machine.retryReadsWhile(neighbours::hasIntactPeer);
        RepairSources sources = RepairSources.of(member.group(), neighbours::members, member.contacts(), disk);
        this.repair = new ReplicaRepair(directory, disk, log, machine, sources, driver);
        log.setSpacePolicy(new SpacePolicy(
                shared.room()::isFull,
                // A voter that has missed the split creates its shards by replaying it. A snapshot lacks their keys.
                () -> first && member.placement().getVersion() > 0,
                // A stalled replica cannot compact its log, and must leave enough space for the node to run.
                () -> machine.health() == ReplicaHealth.STALLED && SnapshotSpace.isExhausted(directory, disk),
                machine::pinnedEntries));
    }

    /**
     * Starts the replica from the state in its directory, or empty if there is none.
     *
     * @param directory the directory for all files of this group
     * @param first whether this is the cluster's first group
     */
    public static HostedGroup open(
            Path directory, NodeIdentity identity, boolean first, StoreOptions options, NodeResources shared)
            throws IOException {
        RepairDriver driver = new RepairDriver(
                identity.group().toString(), shared.receiver().contacts().timing());
        return open(directory, identity, first, options, shared, driver);
    }

    /** @param driver knows of any repair that was needed to start the replica */
    static HostedGroup open(
            Path directory,
            NodeIdentity identity,
            boolean first,
            StoreOptions options,
            NodeResources shared,
            RepairDriver driver)
            throws IOException {
        String group = identity.group().toString();
        Disk disk = options.disk();
        AtomicReference<RatisMember<?, ?>> started = new AtomicReference<>();
        SnapshotFetcher snapshots = new SnapshotFetcher(
                group,
                shared.receiver().contacts(),
                disk,
                () -> Optional.ofNullable(started.get()).flatMap(RatisMember::leaderId));
        StoreMachine machine =
                new StoreMachine(new StateDirectories(directory.resolve(STORE), disk), options, snapshots);
        SnapshotTransfer.removeAbandonedCheckpoints(directory, disk);
        RatisMember<LogEntry, GroupStore.Applied> log = RatisMember.start(
                directory, machine.directory(), setupOf(identity), options, machine, shared.receiver());
        started.set(log);
        GroupMember member =
                new GroupMember(group, log, machine, shared.receiver().contacts(), new ScopedTimer(shared.timer()));
        try {
            return new HostedGroup(directory, identity, log, machine, member, snapshots, first, shared, driver, disk);
        } catch (IOException | RuntimeException | Error e) {
            try (member) {
                throw e;
            }
        }
    }

    static GroupSetup setupOf(NodeIdentity identity) {
        return new GroupSetup(identity.group(), Peers.of(identity.self()), Peers.of(identity.firstMembers()));
    }

    /** Starts the periodic tasks. */
    public void keepHouse() {
        repeat("cannot check the health of the other nodes", neighbours::look);
        repeat("cannot announce this node's new address to the other nodes", place::tellAddress);
        repeat("cannot check the free space of the nodes", disks::look);
        repeat("cannot compact the Raft log, so it keeps growing", member::shortenLog);
        repeat(
                "cannot advance the log watermark, so a loss of the last log entries would go undetected",
                log::raiseWatermark);
        repeat(
                "cannot write the term and the vote, so this replica rejects its peers' requests",
                log::repeatLostVoteWrite);
        repeat("cannot run the consistency check between replicas", consistency::look);
        repeat("cannot contain the corruption of a replica", repair::check);
        repeat("cannot decide whether this node should keep leading", resignation::decide);
        repeat("cannot transfer leadership away from this node, which is unhealthy or cut off", resignation::transfer);
    }

    /** Schedules a periodic task that runs only while the member is alive. */
    public void repeat(String failure, Housekeeping.Work work) {
        housekeeping.repeat(failure, () -> {
            if (member.isAlive()) {
                workedNanos = System.nanoTime();
                work.run();
            }
        });
    }

    /** Demotes the only other voter to a learner, effective at this node's next start. */
    public void takeVoteOf(Member lost) throws IOException {
        log.takeVoteOf(lost.getId(), directory);
    }

    /**
     * Returns whether the disk has failed. A stopped replica that has been removed from the group is deleted instead.
     */
    boolean hasFailed() {
        return !member.isAlive()
                && member.members().stream().anyMatch(known -> place.isSelf(known.getId()))
                && member.timing().hasElapsed(REPLICA_FAILURE_TIMEOUT, workedNanos);
    }

    public String id() {
        return member.group();
    }

    public Path directory() {
        return directory;
    }

    public GroupMember member() {
        return member;
    }

    public Housekeeping housekeeping() {
        return housekeeping;
    }

    public HealthMonitor monitor() {
        return monitor;
    }

    public Leadership leadership() {
        return leadership;
    }

    /** See {@link RatisMember#catchUpWarnings}. */
    public List<String> catchUpWarnings() {
        return log.catchUpWarnings();
    }

    public SnapshotFetcher snapshots() {
        return snapshots;
    }

    public Neighbours neighbours() {
        return neighbours;
    }

    public QuorumDiagnosis quorum() {
        return quorum;
    }

    public LeaderOnly leader() {
        return leader;
    }

    public Voters voters() {
        return voters;
    }

    public Membership membership() {
        return membership;
    }

    public OwnMembership place() {
        return place;
    }

    public ConsistencyCheck consistency() {
        return consistency;
    }

    public ReplicaRepair repair() {
        return repair;
    }

    ReplicaScrub scrub() {
        return scrub;
    }

    public GroupService service() {
        return service;
    }

    @Override
    public void close() throws IOException {
        housekeeping.close();
        scrub.close();
        try (member;
                neighbours;
                service) {
            return;
        }
    }
}
