package kvstore.cluster.hosting;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import kvstore.CorruptionException;
import kvstore.StoreOptions;
import kvstore.base.Reasons;
import kvstore.cluster.members.NodeIdentity;
import kvstore.cluster.members.RemovalRule;
import kvstore.cluster.peers.NodeResources;
import kvstore.cluster.ratis.DamagedStoreException;
import kvstore.cluster.state.StoreIntegrity;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.PlacedGroup;

/**
 * The shard replicas on this node that have failed to start, and their repair. A corrupt store is replaced by a
 * snapshot. A replica with a corrupt log or vote has forgotten its promises: it stays stopped until its group has
 * removed it, and is then deleted, so that it can return empty. Other failures are only reported.
 *
 * <p><b>Threads.</b> Thread-safe. Repairs run in the background, so that they delay no other replica.
 */
public final class UnstartedReplicas implements Closeable {
    private final Path node;
    private final HostedGroup first;
    private final StoreOptions options;
    private final NodeResources shared;
    private final Map<String, GroupStatus> statuses = new ConcurrentSkipListMap<>();
    private final Map<String, RepairDriver> drivers = new ConcurrentHashMap<>();
    private final Map<String, RepairDriver.Remedy> remedies = new ConcurrentHashMap<>();

    UnstartedReplicas(Path node, HostedGroup first, StoreOptions options, NodeResources shared) {
        this.node = node;
        this.first = first;
        this.options = options;
        this.shared = shared;
    }

    public List<GroupStatus> statuses() {
        return statuses.values().stream().map(this::withProgress).toList();
    }

    private GroupStatus withProgress(GroupStatus replica) {
        GroupStatus.Builder status = replica.toBuilder();
        if (replica.hasDamage()) {
            status.getDamageBuilder().setRepair(driverOf(replica.getGroup()).progress());
        }
        return status.build();
    }

    RepairDriver driverOf(String group) {
        return drivers.computeIfAbsent(
                group, id -> new RepairDriver(id, first.member().timing()));
    }

    boolean awaitsRepair(PlacedGroup shard) {
        return remedies.containsKey(shard.getGroup());
    }

    boolean contains(String group) {
        return statuses.containsKey(group);
    }

    /** Forgets the failure of a replica that has started or no longer exists. */
    void clear(String group) {
        statuses.remove(group);
    }

    /** Records why a replica has failed to start, and rethrows a failure that is not corruption. */
    void failed(PlacedGroup shard, IOException failure) throws IOException {
        String group = shard.getGroup();
        CorruptionException found = StoreIntegrity.corruptionIn(failure).orElse(null);
        if (found == null) {
            statuses.put(group, stopped(group).setTrouble(Reasons.of(failure)).build());
            throw failure;
        }
        if (failure instanceof DamagedStoreException) {
            damaged(group, found, false, cancelled -> replaceStore(shard, found, cancelled));
        } else { // the exception's own advice is for a node that cannot start
            damaged(
                    group,
                    new CorruptionException(found.file(), found.offset(), found.expected(), found.found()),
                    true,
                    cancelled -> deleteIfRemoved(group));
        }
    }

    /** Keeps a replica stopped until the remedy has succeeded. */
    void damaged(String group, CorruptionException found, boolean needsRemoval, RepairDriver.Remedy remedy) {
        driverOf(group).begin(found);
        remedies.put(group, remedy);
        statuses.put(
                group,
                stopped(group)
                        .setDamage(driverOf(group).describe(found).setNeedsRemoval(needsRemoval))
                        .build());
    }

    private GroupStatus.Builder stopped(String group) {
        return GroupStatus.newBuilder()
                .setGroup(group)
                .setRole(GroupStatus.Role.STOPPED)
                .setWithoutLog(true)
                .setRepairs(driverOf(group).history().repairs());
    }

    /** Returns whether a replica must be repaired before it can start, and begins an attempt if one is due. */
    boolean repairIfDamaged(String group) {
        RepairDriver driver = driverOf(group);
        RepairDriver.Remedy remedy = remedies.get(group);
        if (remedy == null || (driver.damage().isEmpty() && !driver.isAttempting())) {
            remedies.remove(group);
            return false;
        }
        driver.attemptIfDue(remedy);
        return true;
    }

    private boolean replaceStore(PlacedGroup shard, CorruptionException damage, CompletableFuture<?> cancelled)
            throws IOException {
        Path directory = node.resolve(shard.getGroup());
        List<Member> assigned = first.member().members().stream()
                .filter(other -> shard.getNodesList().contains(other.getId()))
                .toList();
        return new StartupRepair(directory, NodeIdentity.read(directory, options.disk()), options, shared)
                .replaceStore(damage, assigned, cancelled);
    }

    private boolean deleteIfRemoved(String group) throws IOException {
        RemovalRule rule =
                RemovalRule.observe(first.member().members(), first.member().contacts());
        if (rule.obstacleToDeletion(group, first.neighbours().selfId(), 0).isPresent()) {
            throw new IOException(
                    "it will be recreated automatically, which needs an intact quorum of the other replicas");
        }
        HostedGroups.delete(
                node.resolve(group),
                group,
                rule.committedView(group, 0).orElseThrow().getTerm(),
                options.disk());
        return true;
    }

    /** Cancels the repairs and waits for them, so that they write nothing afterwards. */
    @Override
    public void close() {
        remedies.keySet().forEach(group -> driverOf(group).close());
    }
}
