package kvstore.production.recovery;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import kvstore.CorruptionException;
import kvstore.KeyRange;
import kvstore.StoreOptions;
import kvstore.cluster.contacts.VoterSet;
import kvstore.cluster.node.ContinuedCluster;
import kvstore.cluster.node.NodeName;
import kvstore.cluster.node.StoppedNode;
import kvstore.cluster.node.StoppedNode.DivisionListener;
import kvstore.cluster.state.Bootstrap;
import kvstore.cluster.state.Directories;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.cluster.v1.Placement;
import kvstore.production.backup.BackupTarget;
import kvstore.production.backup.OfflineBackup;

/**
 * Recovers the data of a cluster that has lost its quorum from the directories of the surviving nodes. For each Raft
 * group, it takes the replica with the most up-to-date log and applies that whole log. No write on that replica is
 * lost, but writes that were never acknowledged may appear. A replica whose store is corrupt is skipped. The source
 * directories are not modified.
 */
public final class Recovery {
    private static final Comparator<Copy> NEWEST = Comparator.comparingLong(Copy::lastTerm)
            .thenComparingLong(Copy::lastIndex)
            .thenComparing(copy -> copy.damage().isEmpty());

    private final List<StoppedNode> nodes;
    private final Path scratch;
    private final StoreOptions options;
    private final List<Copy> copies = new ArrayList<>();
    private final List<CorruptStore> corruptStores = new ArrayList<>();

    /** The most up-to-date replica of each group. */
    private final Map<String, Copy> newest = new HashMap<>();

    private final UnresolvedTransactions transactions = new UnresolvedTransactions();

    private boolean usedTls;

    /**
     * One node's replica of a Raft group.
     *
     * @param revision the revision up to which the replica has all changes
     * @param log the most recently written file of the group's log
     * @param damage the location at which the log became unreadable, although acknowledged writes may follow
     */
    public record Copy(
            StoppedNode node,
            String group,
            long revision,
            long lastTerm,
            long lastIndex,
            Optional<Path> log,
            Optional<Path> damage) {}

    /** A replica that is skipped, because its store is corrupt. */
    public record CorruptStore(StoppedNode node, String group, CorruptionException damage) {}

    /**
     * A Raft group that the remaining nodes cannot restart, and that may therefore have lost acknowledged writes.
     *
     * @param shard empty for the cluster's first group, which holds all keys or, in a sharded cluster, the metadata
     * @param voters the number of the group's voters
     * @param missing the sorted names of the voters that have no intact replica in the given directories
     */
    public record LostQuorum(Optional<PlacedGroup> shard, int voters, List<String> missing) {
        public LostQuorum {
            missing = List.copyOf(missing);
        }
    }

    private Recovery(List<StoppedNode> nodes, Path scratch, StoreOptions options) {
        this.nodes = List.copyOf(nodes);
        this.scratch = scratch;
        this.options = options;
    }

    /**
     * Scans the replicas in the given node directories.
     *
     * @param directories the directories of stopped nodes, all from one cluster
     * @param scratch a directory for temporary copies of each log's tail
     */
    public static Recovery from(List<Path> directories, Path scratch, StoreOptions options) throws IOException {
        List<StoppedNode> nodes = new ArrayList<>();
        for (Path directory : directories) {
            nodes.add(StoppedNode.in(directory, options.disk()));
        }
        if (nodes.stream().map(StoppedNode::cluster).distinct().count() != 1) {
            throw new IllegalArgumentException(
                    "these directories belong to different clusters; give the directories of one cluster only");
        }
        Recovery recovery = new Recovery(nodes, scratch, options);
        for (Path directory : directories) {
            recovery.usedTls |= ContinuedCluster.isProtected(directory, options.disk());
        }
        recovery.look();
        return recovery;
    }

    private void look() throws IOException {
        for (StoppedNode node : nodes) {
            for (String group : node.groups()) {
                try {
                    copies.add(use(path -> {
                        try (StoppedNode.Data data = node.openVerified(group, path, options)) {
                            return inspect(node, group, data);
                        }
                    }));
                } catch (CorruptionException e) {
                    corruptStores.add(new CorruptStore(node, group, e));
                }
            }
        }
        if (!newest.containsKey(nodes.get(0).firstGroup())) {
            throw noIntactReplica(corruptStores.get(0).damage());
        }
    }

    private static IOException noIntactReplica(CorruptionException damage) {
        return new IOException(
                damage.getMessage()
                        + "; none of these nodes has an intact replica: add another node's directory, or restore a backup",
                damage);
    }

    /** Describes a replica, and selects it if it is the most up-to-date one so far. */
    private Copy inspect(StoppedNode node, String group, StoppedNode.Data data) throws IOException {
        Copy copy = new Copy(
                node,
                group,
                data.store().progress().getRevision(),
                data.lastTerm(),
                data.lastIndex(),
                node.newestLogOf(group),
                data.damage());
        boolean hasData = copy.lastIndex() >= 0 || group.equals(node.firstGroup());
        Copy selected = newest.get(group);
        if (hasData && (selected == null || NEWEST.compare(copy, selected) > 0)) {
            newest.put(group, copy);
            transactions.select(group, data.store(), copy.lastIndex());
        }
        return copy;
    }

    public List<CorruptStore> corruptStores() {
        return List.copyOf(corruptStores);
    }

    /** Returns whether a skipped replica may have acknowledged writes that the selected one lacks. */
    public boolean mayLoseWrites(CorruptStore skipped) throws IOException {
        Copy selected = newest.get(skipped.group());
        boolean isCovered = selected != null
                && skipped.node().logEndsBy(skipped.group(), selected.lastTerm(), selected.lastIndex());
        return !isCovered && !hasIntactQuorum(skipped.group());
    }

    /** Returns whether a group's intact replicas are a quorum, so that the selected one has every acknowledged write. */
    public boolean hasIntactQuorum(String group) throws IOException {
        return newest.containsKey(group) && lostQuorum(group, Optional.empty()).isEmpty();
    }

    /** Returns all replicas whose store is intact. */
    public List<Copy> copies() {
        return List.copyOf(copies);
    }

    /** Returns whether this replica is the one selected for its group. */
    public boolean isNewest(Copy copy) {
        return copy.equals(newest.get(copy.group()));
    }

    /** Returns the names of the members whose directories were not given. Data that only they have is lost. */
    public List<String> lost() throws IOException {
        Set<String> members = new HashSet<>();
        for (StoppedNode node : nodes) {
            members.addAll(node.members());
        }
        nodes.forEach(node -> members.remove(node.name()));
        return members.stream().sorted().toList();
    }

    /**
     * Returns the Raft groups in which these nodes are not a quorum of the voters. If there are none, a restart loses
     * nothing.
     */
    public List<LostQuorum> lostQuorums() throws IOException {
        List<LostQuorum> lost = new ArrayList<>();
        String first = nodes.get(0).firstGroup();
        lostQuorum(first, Optional.empty()).ifPresent(lost::add);
        Placement placement = add(Optional.empty(), first, (store, next) -> {});
        for (PlacedGroup shard : Bootstrap.begun(placement)) {
            lostQuorum(shard.getGroup(), Optional.of(shard)).ifPresent(lost::add);
        }
        return lost;
    }

    private Optional<LostQuorum> lostQuorum(String group, Optional<PlacedGroup> shard) throws IOException {
        Copy latest = newest.get(group);
        VoterSet voters = latest == null
                ? new VoterSet(Set.copyOf(shard.orElseThrow().getNodesList()), Set.of())
                : latest.node().votersOf(group);
        Set<String> present = new HashSet<>();
        for (Copy copy : copies) {
            if (copy.group().equals(group) && canVote(copy)) {
                present.add(copy.node().id());
            }
        }
        if (voters.isQuorum(present)) {
            return Optional.empty();
        }
        List<String> missing = voters.all().stream()
                .filter(id -> !present.contains(id))
                .map(NodeName::of)
                .sorted()
                .toList();
        return Optional.of(new LostQuorum(shard, voters.all().size(), missing));
    }

    /**
     * Returns whether the replica can vote. It cannot if its log is corrupt or empty, or if it has not yet learned of
     * its promotion from learner.
     */
    private static boolean canVote(Copy copy) throws IOException {
        return copy.damage().isEmpty()
                && copy.lastIndex() >= 0
                && copy.node().votersOf(copy.group()).all().contains(copy.node().id());
    }

    /** Returns the number of slots whose data is on none of these nodes. */
    public int missingSlots() throws IOException {
        return read(Optional.empty());
    }

    /** Returns the transactions across shards that {@link #restore} may apply only in part. */
    public List<UnresolvedTransactions.Incomplete> incompleteTransactions() {
        return transactions.incomplete();
    }

    /** Restores the selected replica of each group into the first node of a new cluster. */
    public void restore(ContinuedCluster next) throws IOException {
        if (usedTls) {
            next.protect();
        }
        var unused = read(Optional.of((group, store, shard) -> {
            if (shard.isPresent()) {
                next.add(store, shard.get());
            } else {
                next.add(store, KeyRange.all());
            }
        }));
    }

    /** Writes the selected replica of each group as a backup, and returns the path or URL of its manifest. */
    public String backUp(BackupTarget target) throws IOException {
        try (OfflineBackup backup = new OfflineBackup(target, scratch, options)) {
            var unused = read(Optional.of(backup::add));
            return backup.finish(nodes.get(0).cluster(), nodes.get(0).firstGroup(), usedTls);
        }
    }

    /** Receives the recovered data, as {@link OfflineBackup#add} does. */
    @FunctionalInterface
    private interface Sink {
        void add(String group, GroupStore store, Optional<PlacedGroup> shard) throws IOException;
    }

    /** Reads all groups, adding them to {@code next} if present, and returns the number of slots without a replica. */
    private int read(Optional<Sink> next) throws IOException {
        Set<String> found = new HashSet<>(newest.keySet());
        // A newly created shard may have no replica yet. Its data is then still in the first group.
        DivisionListener begins = (store, placement) -> {
            for (PlacedGroup group : placement.getGroupsList()) {
                if (Bootstrap.of(group) == placement.getVersion()
                        && found.add(group.getGroup())
                        && !addDivided(next, group)) {
                    add(
                            next, store,
                            group); // last resort: if this entry was applied before, compaction may have dropped keys
                }
            }
        };
        Placement placement = add(next, nodes.get(0).firstGroup(), begins);
        int missing = 0;
        for (PlacedGroup group : Bootstrap.begun(placement)) {
            if (newest.containsKey(group.getGroup())) {
                add(next, group.getGroup(), (store, none) -> {});
            } else if (!found.contains(group.getGroup()) && !addDivided(next, group)) {
                missing += group.getSlots();
            }
        }
        return missing;
    }

    private static void add(Optional<Sink> next, GroupStore store, PlacedGroup group) throws IOException {
        if (next.isPresent()) {
            next.get().add(group.getGroup(), store, Optional.of(group));
        }
    }

    /** Adds the selected replica of a group, and returns the placement stored in that replica. */
    private Placement add(Optional<Sink> next, String group, DivisionListener listener) throws IOException {
        return use(path -> {
            try (StoppedNode.Data data =
                    Objects.requireNonNull(newest.get(group), group).node().open(group, path, options, listener)) {
                if (data.store().progress().getRestoring()) {
                    throw new IOException("these nodes have only a part of the backup "
                            + data.store().restore().getPlan().getBackupName() + "; restore it into a new cluster");
                }
                if (next.isPresent()) {
                    transactions.complete(group, data.store());
                    next.get().add(group, data.store(), Optional.empty());
                }
                return data.store().placement();
            }
        });
    }

    private boolean addDivided(Optional<Sink> next, PlacedGroup group) throws IOException {
        List<CorruptionException> damage = new ArrayList<>();
        for (StoppedNode node : nodes) {
            boolean added = use(path -> {
                Optional<GroupStore> divided = Optional.empty();
                try {
                    divided = node.openDivided(Bootstrap.of(group), path, options);
                } catch (CorruptionException e) {
                    damage.add(e);
                }
                if (divided.isPresent()) {
                    try (GroupStore store = divided.get()) {
                        add(next, store, group);
                    }
                }
                return divided.isPresent();
            });
            if (added) {
                return true;
            }
        }
        if (!damage.isEmpty()) {
            throw noIntactReplica(damage.get(0));
        }
        return false;
    }

    /** An action that needs a temporary directory. */
    @FunctionalInterface
    private interface Use<T> {
        T in(Path directory) throws IOException;
    }

    private <T> T use(Use<T> use) throws IOException {
        Path directory = scratch.resolve("recovery-" + UUID.randomUUID());
        try {
            return use.in(directory);
        } finally {
            Directories.remove(options.disk(), directory);
        }
    }
}
