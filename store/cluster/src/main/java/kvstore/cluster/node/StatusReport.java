package kvstore.cluster.node;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import kvstore.base.HeapGauge;
import kvstore.base.MemoryPlan;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.group.Members;
import kvstore.cluster.health.Health;
import kvstore.cluster.health.Stalls;
import kvstore.cluster.hosting.HostedGroup;
import kvstore.cluster.hosting.HostedGroups;
import kvstore.cluster.members.JoinDiagnosis;
import kvstore.cluster.members.NodeIdentity;
import kvstore.cluster.peers.DiskFullState;
import kvstore.cluster.placement.Balancer;
import kvstore.cluster.placement.LeadershipTransfer;
import kvstore.cluster.state.ClusterVersion;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.JoinStatus;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.cluster.v1.Placement;
import kvstore.io.Disk;
import kvstore.net.link.OpenFiles;
import kvstore.net.link.SoftwareVersion;

/** Builds the node's {@link NodeStatus}. */
final class StatusReport implements Supplier<NodeStatus> {

    /** A lock of this age has outlasted a normal failover. */
    private static final Duration STUCK_LOCK = Duration.ofSeconds(5);

    private final DiskUse diskUse;

    private final NodeIdentity identity;
    private final HostedGroups groups;
    private final ClusterSettings settings;
    private final LeadershipTransfer leadership;
    private final Balancer balancer;
    private final FaultInjection experiments;
    private final long start;
    private final DiskFullState room;
    private final LastBackup lastBackup;
    private final Instant started = Instant.now();
    private volatile String redisAddress = "";
    private volatile String etcdUrl = "";
    private volatile JoinStatus join = JoinStatus.getDefaultInstance();
    private volatile String brokenLinks = "";
    private volatile String zone = "";
    private volatile Consumer<NodeStatus.Builder> more = status -> {};
    private volatile Supplier<Optional<String>> versionWarning = Optional::empty;

    StatusReport(
            Path directory,
            Disk disk,
            NodeIdentity identity,
            HostedGroups groups,
            LeadershipTransfer leadership,
            Balancer balancer,
            FaultInjection experiments,
            DiskFullState room,
            long start,
            ClusterSettings settings)
            throws IOException {
        this.settings = settings;
        this.room = room;

        this.lastBackup = new LastBackup(directory, disk);
        this.diskUse = new DiskUse(directory, disk);
        this.identity = identity;
        this.groups = groups;
        this.leadership = leadership;
        this.balancer = balancer;
        this.experiments = experiments;
        this.start = start;
    }

    void setJoin(JoinStatus join) {
        this.join = join;
    }

    boolean isJoining() {
        return join.getPhase() == JoinStatus.Phase.JOINING;
    }

    /** Sets the broken links to report while the node is joining; empty for none. */
    void setBrokenLinks(String description) {
        brokenLinks = description;
    }

    void servesRedisAt(String address) {
        redisAddress = address;
    }

    void servesEtcdAt(String url) {
        etcdUrl = url;
    }

    void add(Consumer<NodeStatus.Builder> said) {
        more = said;
    }

    void warnsOf(Supplier<Optional<String>> ofVersion) {
        versionWarning = ofVersion;
    }

    LastBackup lastBackup() {
        return lastBackup;
    }

    void isInZone(String name) {
        zone = name;
    }

    @Override
    public NodeStatus get() {
        NodeStatus.Builder status = NodeStatus.newBuilder().setJoin(join);
        boolean joining = status.getJoin().getPhase() == JoinStatus.Phase.JOINING; // read once, to match the role
        if (joining) {
            status.getJoinBuilder().setBrokenLinks(brokenLinks);
        }
        if (!status.getJoin().getRemovalBlocked().isEmpty()) {
            status.addWarnings(status.getJoin().getRemovalBlocked());
        }
        more.accept(status);
        status.addAllWarnings(groups.first().member().partitions().refusals());
        versionWarning.get().ifPresent(status::addWarnings);
        balancer.warning().ifPresent(status::addWarnings);
        boolean reclaimsSpace = groups.reclaimsSpace(); // read first, so that false implies up-to-date sizes
        DiskUse.Usage usage = diskUse.usage();
        Placement placement = groups.placement();
        if (placement.getVersion() > 0) {
            status.setPlacement(placement);
            status.getPlacementBuilder().getGroupsBuilderList().forEach(PlacedGroup.Builder::clearFirstMembers);
        }
        status.setIndexBytes(HeapGauge.INDEXES.bytes()).setMaxHeapBytes(MemoryPlan.OF_PROCESS.heapBytes());
        lockWarning().ifPresent(status::addWarnings);
        groups.all().forEach(group -> status.addAllWarnings(group.catchUpWarnings()));
        groups.all().forEach(group -> group.repair().history().warning().ifPresent(status::addWarnings));
        groups.scrubber().warning(usage.bytes()).ifPresent(status::addWarnings);
        return status.setCluster(identity.cluster().toString())
                .setNode(identity.self().getId())
                .setAddress(identity.self().getAddress())
                .setLogAddress(identity.self().getLogAddress())
                .setPid(ProcessHandle.current().pid())
                .setStart(start)
                .setUpMillis(Duration.between(started, Instant.now()).toMillis())
                .setDiskBytes(usage.bytes())
                .setReclaimsSpace(reclaimsSpace)
                .setSoftware(SoftwareVersion.VERSION)
                .setRedisAddress(redisAddress)
                .setEtcdUrl(etcdUrl)
                .setAcceptsShortTokens(true)
                .setLogVersion(ClusterVersion.NEWEST)
                .setFormat(settings.formatStatus())
                .setZone(zone)
                .setRests(joining || leadership.rests() || room.isFull())
                .setLastBackupSeconds(lastBackup.seconds())
                .addAllAway(groups.first().neighbours().away())
                .addAllHeard(groups.first().neighbours().heard())
                .addAllLinkFaults(groups.first().neighbours().linkMonitor().faults())
                .setResponsiveMillis(groups.first().neighbours().linkMonitor().responsiveMillis())
                .addAllCutOff(experiments.cutOff())
                .addAllGroups(replicas(usage, joining))
                .build();
    }

    /** Lists each replica once, even if it is just starting after a failure. */
    private Collection<GroupStatus> replicas(DiskUse.Usage usage, boolean joining) {
        List<GroupStatus> unstarted = groups.unstarted().statuses();
        Map<String, GroupStatus> replicas = new LinkedHashMap<>();
        groups.all().forEach(group -> replicas.put(group.id(), group(group, usage, joining)));
        unstarted.forEach(replica -> replicas.putIfAbsent(replica.getGroup(), replica));
        return replicas.values();
    }

    private GroupStatus group(HostedGroup group, DiskUse.Usage usage, boolean joining) {
        GroupMember member = group.member();
        boolean changing = member.configuration().isChanging(); // checked before and after reading the members
        Members members = member.configuration().members();
        Health health = group.monitor().health(); // read first, because it is derived from the stalls
        Stalls stalls = group.monitor().stalls();
        GroupStatus.Builder status = GroupStatus.newBuilder()
                .setGroup(group.id())
                .setRole(joining && group == groups.first() ? GroupStatus.Role.UNKNOWN : role(member, members))
                .setTerm(member.term())
                .setHealth(health.toReply())
                .setDiskStalled(health.diskStalled())
                .setCommitted(Math.max(0, member.committed()))
                .setApplied(Math.max(0, member.applied()))
                .setUnresolvedTransactions(member.locks().prepared().size())
                .setOldestLockMillis(group.service().replica().oldestLockMillis())
                .setCommitStallMillis(stalls.commit().toMillis())
                .setWithoutLog(member.applied() < 0)
                .setChanging(changing || member.configuration().isChanging())
                .setDurable(Math.max(0, member.durable()))
                .addAllMembers(members.all())
                .addAllSpares(members.learners().stream().map(Member::getId).toList())
                .setDiskBytes(usage.byName().getOrDefault(group.id(), 0L))
                .setRunningChecksum(member.runningChecksum()) // read first: it is cleared after the result is set
                .setChecksum(member.checksum())
                .setFailedChecksum(member.failedChecksum());
        group.repair().damage().ifPresent(status::setDamage);
        if (member.restoreState().hasPlan() || member.isRestoring()) {
            status.setRestore(member.restoreState().toBuilder().clearPositions());
        }
        status.setRepairs(group.repair().history().repairs());
        member.leader().ifPresent(leader -> status.setLeader(leader.getId()));
        stalls.overdue(member.timing())
                .ifPresent(stage -> status.setTrouble(
                        stage + "; check this node's disk, and replace the node if the disk does not recover"));
        if (group == groups.first()) { // even without a known leader, as on a joining node
            String problem = brokenLinks;
            if (joining && !problem.isEmpty()) {
                status.setTrouble(JoinDiagnosis.BROKEN_LINKS + problem);
            } else if (joining && members.voters().isEmpty() && member.leader().isEmpty()) {
                status.setTrouble("this node is joining the cluster, and is waiting for the leader to connect");
            }
            groups.all().stream()
                    .map(replica -> replica.snapshots().shortage())
                    .filter(shortage -> !shortage.isEmpty())
                    .findFirst()
                    .ifPresent(status::setTrouble);
        }
        if (status.getTrouble().isEmpty() && status.getLeader().isEmpty()) {
            status.setTrouble(group.quorum().describe())
                    .setElecting(group.quorum().reachesQuorum());
        } else if (status.getTrouble().isEmpty()) {
            status.setTrouble(trouble(group));
        }
        return status.build();
    }

    private Optional<String> lockWarning() {
        long oldestMillis = groups.all().stream()
                .mapToLong(group -> group.service().replica().oldestLockMillis())
                .max()
                .orElse(0);
        return oldestMillis < STUCK_LOCK.toMillis()
                ? Optional.empty()
                : Optional.of("an unresolved transaction across shards has locked keys for "
                        + Duration.ofMillis(oldestMillis).toSeconds()
                        + " s; it resolves by itself once its home shard has a reachable leader, so start the nodes that"
                        + " are down, or repair the network");
    }

    /** Node-wide problems are reported with the first group. */
    private String trouble(HostedGroup group) {
        String ofData = group.consistency().trouble();
        ofData = ofData.isEmpty() ? group.repair().trouble().orElse("") : ofData;
        if (ofData.isEmpty() && group.monitor().stalls().commit().compareTo(Stalls.MAX_COMMIT) > 0) {
            return "writes are pending, but this leader has committed nothing for over " + Stalls.MAX_COMMIT.toSeconds()
                    + " s; check the disks of the nodes and the network between them, and then run 'kv cluster status' again";
        }
        if (!ofData.isEmpty() || group != groups.first()) {
            return ofData;
        }
        return room.isFull() ? room.lack() : OpenFiles.trouble();
    }

    private GroupStatus.Role role(GroupMember member, Members members) {
        if (!member.isAlive()) {
            return GroupStatus.Role.STOPPED;
        }
        if (member.leads()) {
            return GroupStatus.Role.LEADER;
        }
        if (member.leader().isEmpty()) {
            return GroupStatus.Role.CANDIDATE;
        }
        return members.isVoter(identity.self().getId()) ? GroupStatus.Role.FOLLOWER : GroupStatus.Role.SPARE;
    }
}
