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
import java.util.stream.Stream;
import kvstore.CorruptionException;
import kvstore.KeyRange;
import kvstore.StoreOptions;
import kvstore.cluster.contacts.VoterSet;
import kvstore.cluster.node.NodeName;
import kvstore.cluster.node.RestoredNodeBuilder;
import kvstore.cluster.node.StoppedNode;
import kvstore.cluster.node.StoppedNode.DivisionListener;
import kvstore.cluster.state.Bootstrap;
import kvstore.cluster.state.Directories;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.cluster.v1.Placement;
import kvstore.consensus.LogPosition;
import kvstore.production.backup.BackupTarget;
import kvstore.production.backup.OfflineBackup;

/**
 * Recovers the data of a cluster that has lost its quorum from the directories of the surviving nodes. For each Raft
 * group, it takes the most recent intact store, and applies the most up-to-date log that the {@link SurvivingLogs} of
 * all nodes yield. Writes that were never acknowledged may therefore appear. The source directories are not modified.
 */
public final class Recovery {
    private static final Comparator<Replica> NEWEST = Comparator.comparing(Replica::end, SurvivingLogs.UP_TO_DATE)
            .thenComparing(replica -> replica.damage().isEmpty());

    /** Rebuilds the groups only to examine them. */
    private static final Optional<Sink> DRY_RUN = Optional.empty();

    private final List<StoppedNode> nodes;
    private final Path scratch;
    private final StoreOptions options;
    private final List<Replica> replicas = new ArrayList<>();
    private final List<CorruptStore> corruptStores = new ArrayList<>();

    /** By group; absent if no intact store has any of its data. */
    private final Map<String, Selection> selected = new HashMap<>();

    private final UnresolvedTransactions transactions = new UnresolvedTransactions();
    private final UnfinishedRestore restore = new UnfinishedRestore();

    private boolean usedTls;

    /**
     * One node's replica of a Raft group.
     *
     * @param revision the revision up to which the replica has all changes
     * @param flushed the last entry in the store
     * @param end the last entry in the store or in the readable log after it
     * @param log the most recently written file of the group's log
     * @param damage the location at which the log became unreadable, although acknowledged writes may follow
     */
    public record Replica(
            StoppedNode node,
            String group,
            long revision,
            LogPosition flushed,
            LogPosition end,
            Optional<Path> log,
            Optional<Path> damage) {}

    /**
     * The parts from which a group is recovered.
     *
     * @param omitsEntries whether a log has later entries that no intact store leads up to
     */
    private record Selection(Replica store, List<SurvivingLogs.Run<StoppedNode>> log, boolean omitsEntries) {
        LogPosition end() {
            return log.isEmpty() ? store.flushed() : log.getLast().end();
        }

        StoppedNode lastNode() {
            return log.isEmpty() ? store.node() : log.getLast().node();
        }
    }

    /** A replica of which only the log is used, because its store is corrupt. */
    public record CorruptStore(StoppedNode node, String group, CorruptionException damage) {}

    /**
     * A Raft group that may have lost acknowledged writes, because no quorum of its logs can be recovered.
     *
     * @param shard empty for the cluster's first group, which holds all keys or, in a sharded cluster, the metadata
     * @param voters the number of the group's voters
     * @param missing the sorted names of the voters whose acknowledged writes may not all be recovered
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
            recovery.usedTls |= RestoredNodeBuilder.isProtected(directory, options.disk());
        }
        recovery.scanReplicas();
        return recovery;
    }

    private void scanReplicas() throws IOException {
        for (StoppedNode node : nodes) {
            for (String group : node.groups()) {
                try {
                    replicas.add(inScratchDirectory(path -> {
                        try (StoppedNode.Data data = node.openVerified(group, path, options)) {
                            return inspect(node, group, data);
                        }
                    }));
                } catch (CorruptionException e) {
                    corruptStores.add(new CorruptStore(node, group, e));
                }
            }
        }
        for (String group : replicas.stream().map(Replica::group).distinct().toList()) {
            select(group);
        }
        if (!selected.containsKey(nodes.get(0).firstGroup())) {
            throw noIntactReplica(corruptStores.get(0).damage());
        }
    }

    private static IOException noIntactReplica(CorruptionException damage) {
        return new IOException(
                damage.getMessage()
                        + "; none of these nodes has an intact replica: add another node's directory, or restore a backup",
                damage);
    }

    private static Replica inspect(StoppedNode node, String group, StoppedNode.Data data) throws IOException {
        return new Replica(
                node,
                group,
                data.store().progress().getRevision(),
                data.flushed(),
                new LogPosition(data.lastTerm(), data.lastIndex()),
                node.newestLogOf(group),
                data.damage());
    }

    /** A store has only committed entries, so the most recent one includes all others. */
    private void select(String group) throws IOException {
        Replica store = replicasOf(group)
                .max(Comparator.comparingLong(
                                (Replica replica) -> replica.flushed().index())
                        .thenComparing(NEWEST))
                .orElseThrow();
        SurvivingLogs<StoppedNode> logs = new SurvivingLogs<>();
        for (StoppedNode node : nodes) {
            node.forEachPosition(group, entry -> logs.add(node, entry));
        }
        List<SurvivingLogs.Run<StoppedNode>> log = logs.after(store.flushed());
        LogPosition end = new Selection(store, log, false).end();
        if (end.index() >= 0 || group.equals(nodes.get(0).firstGroup())) {
            selected.put(group, new Selection(store, log, logs.hasAfter(end)));
            var _ = recover(group, (dividing, next) -> {}, recovered -> {
                transactions.select(group, recovered, end.index());
            });
        }
    }

    private Stream<Replica> replicasOf(String group) {
        return replicas.stream().filter(replica -> replica.group().equals(group));
    }

    public List<CorruptStore> corruptStores() {
        return List.copyOf(corruptStores);
    }

    /** Returns whether a replica with a corrupt store may have acknowledged writes that are not recovered. */
    public boolean mayLoseWrites(CorruptStore skipped) throws IOException {
        return !isCovered(skipped) && !hasIntactQuorum(skipped.group());
    }

    private boolean isCovered(CorruptStore replica) throws IOException {
        Selection selection = selected.get(replica.group());
        return selection != null
                && replica.node()
                        .logEndsBy(
                                replica.group(),
                                selection.end().term(),
                                selection.end().index());
    }

    private boolean isCovered(Replica replica) {
        Selection selection = selected.get(replica.group());
        LogPosition end = selection == null ? LogPosition.NONE : selection.end();
        return replica.damage().isEmpty() && SurvivingLogs.UP_TO_DATE.compare(replica.end(), end) <= 0;
    }

    /** Returns whether the logs of a quorum are recovered in full, and with them every acknowledged write of a group. */
    public boolean hasIntactQuorum(String group) throws IOException {
        return selected.containsKey(group)
                && lostQuorum(group, Optional.empty()).isEmpty();
    }

    /** Returns whether the directories hold no data, readable or not, beyond what is recovered. */
    public boolean takesEverything() throws IOException {
        for (CorruptStore replica : corruptStores) {
            if (!isCovered(replica)) {
                return false;
            }
        }
        return replicas.stream().allMatch(this::isCovered)
                && selected.values().stream().noneMatch(Selection::omitsEntries);
    }

    /** Returns all replicas whose store is intact. */
    public List<Replica> replicas() {
        return List.copyOf(replicas);
    }

    /** Returns whether this is the most up-to-date of its group's replicas with an intact store. */
    public boolean isNewest(Replica replica) {
        return replica.end().index() >= 0
                && replicasOf(replica.group()).max(NEWEST).equals(Optional.of(replica));
    }

    /** Returns the names of the members whose directories were not given. Data that only they have is lost. */
    public List<String> lostMembers() throws IOException {
        Set<String> members = new HashSet<>();
        for (StoppedNode node : nodes) {
            members.addAll(node.members());
        }
        nodes.forEach(node -> members.remove(node.name()));
        return members.stream().sorted().toList();
    }

    /**
     * Returns the Raft groups in which the recovered logs are not those of a quorum. If there are none, no
     * acknowledged write is lost.
     */
    public List<LostQuorum> lostQuorums() throws IOException {
        List<LostQuorum> lost = new ArrayList<>();
        String first = nodes.get(0).firstGroup();
        lostQuorum(first, Optional.empty()).ifPresent(lost::add);
        Placement placement = exportGroup(DRY_RUN, first, (store, next) -> {});
        for (PlacedGroup shard : Bootstrap.begun(placement)) {
            lostQuorum(shard.getGroup(), Optional.of(shard)).ifPresent(lost::add);
        }
        return lost;
    }

    private Optional<LostQuorum> lostQuorum(String group, Optional<PlacedGroup> shard) throws IOException {
        Selection latest = selected.get(group);
        VoterSet voters = latest == null
                ? new VoterSet(Set.copyOf(shard.orElseThrow().getNodesList()), Set.of())
                : latest.lastNode().votersOf(group);
        Set<String> present = new HashSet<>();
        for (Replica replica : replicas) {
            if (replica.group().equals(group)
                    && replica.end().index() >= 0
                    && isCovered(replica)
                    && votes(replica.node(), group)) {
                present.add(replica.node().id());
            }
        }
        for (CorruptStore replica : corruptStores) {
            if (replica.group().equals(group) && isCovered(replica) && votes(replica.node(), group)) {
                present.add(replica.node().id());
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

    /** A replica that has not yet learned of its promotion from learner cannot vote. */
    private static boolean votes(StoppedNode node, String group) throws IOException {
        return node.votersOf(group).all().contains(node.id());
    }

    /** Returns the number of slots whose data is on none of these nodes. */
    public int missingSlots() throws IOException {
        return exportAll(DRY_RUN);
    }

    /** Returns the transactions across shards that {@link #restore} may apply only in part. */
    public List<UnresolvedTransactions.Incomplete> incompleteTransactions() {
        return transactions.incomplete();
    }

    /** Restores the recovered data into the first node of a new cluster. */
    public void restore(RestoredNodeBuilder node) throws IOException {
        if (usedTls) {
            node.protect();
        }
        var _ = exportAll(Optional.of((group, store, shard) -> {
            if (shard.isPresent()) {
                node.add(store, shard.get());
            } else {
                node.add(store, KeyRange.all());
            }
        }));
    }

    /** Writes the recovered data as a backup, and returns the path or URL of its manifest. */
    public String backUp(BackupTarget target) throws IOException {
        try (OfflineBackup backup = new OfflineBackup(target, scratch, options)) {
            var _ = exportAll(Optional.of(backup::add));
            return backup.finish(nodes.get(0).cluster(), nodes.get(0).firstGroup(), usedTls);
        }
    }

    /** Receives the recovered data, as {@link OfflineBackup#add} does. */
    @FunctionalInterface
    private interface Sink {
        void add(String group, GroupStore store, Optional<PlacedGroup> shard) throws IOException;
    }

    /** Rebuilds all groups, passes them to the sink, and returns the number of slots without a replica. */
    private int exportAll(Optional<Sink> sink) throws IOException {
        Set<String> found = new HashSet<>(selected.keySet());
        // A newly created shard may have no replica yet. Its data is then still in the first group.
        DivisionListener onNewShards = (store, placement) -> {
            for (PlacedGroup group : placement.getGroupsList()) {
                if (Bootstrap.of(group) == placement.getVersion()
                        && !store.progress().getRestoring()
                        && found.add(group.getGroup())
                        && !exportShardFromCheckpoint(sink, group)) {
                    // Last resort: if this entry was applied before, compaction may have dropped keys.
                    exportShardFrom(sink, store, group);
                }
            }
        };
        Placement placement = exportGroup(sink, nodes.get(0).firstGroup(), onNewShards);
        int missing = 0;
        for (PlacedGroup group : Bootstrap.begun(placement)) {
            if (selected.containsKey(group.getGroup())) {
                exportGroup(sink, group.getGroup(), (store, none) -> {});
            } else if (!found.contains(group.getGroup()) && !exportShardFromCheckpoint(sink, group)) {
                missing += group.getSlots();
            }
        }
        return missing;
    }

    /** Exports one shard's part of a store that still has the keys of all shards. */
    private static void exportShardFrom(Optional<Sink> sink, GroupStore store, PlacedGroup group) throws IOException {
        if (sink.isPresent()) {
            sink.get().add(group.getGroup(), store, Optional.of(group));
        }
    }

    /** Exports a recovered group, and returns the placement stored in it. */
    private Placement exportGroup(Optional<Sink> sink, String group, DivisionListener listener) throws IOException {
        return recover(group, listener, store -> {
            restore.finish(store);
            if (sink.isPresent()) {
                transactions.complete(group, store);
                sink.get().add(group, store, Optional.empty());
            }
        });
    }

    /** An action on the temporary store of a recovered group. */
    @FunctionalInterface
    private interface StoreAction {
        void on(GroupStore store) throws IOException;
    }

    /** Builds a group from its {@link Selection}, runs an action on it, and returns its placement. */
    private Placement recover(String group, DivisionListener listener, StoreAction action) throws IOException {
        Selection selection = Objects.requireNonNull(selected.get(group), group);
        return inScratchDirectory(path -> {
            try (GroupStore store = selection.store().node().openFlushed(group, path, options)) {
                for (SurvivingLogs.Run<StoppedNode> run : selection.log()) {
                    run.node().replay(group, run.first(), run.last(), store, listener);
                }
                action.on(store);
                return store.placement();
            }
        });
    }

    /** Exports a shard from the checkpoint from which it starts. Returns false if no node has one. */
    private boolean exportShardFromCheckpoint(Optional<Sink> sink, PlacedGroup group) throws IOException {
        List<CorruptionException> damage = new ArrayList<>();
        for (StoppedNode node : nodes) {
            boolean exported = inScratchDirectory(path -> {
                Optional<GroupStore> divided = Optional.empty();
                try {
                    divided = node.openDivided(Bootstrap.of(group), path, options);
                } catch (CorruptionException e) {
                    damage.add(e);
                }
                if (divided.isEmpty()) {
                    return false;
                }
                try (GroupStore store = divided.get()) {
                    if (store.progress().getRestoring()) {
                        return false; // the shard began empty, and got its keys from a restore
                    }
                    exportShardFrom(sink, store, group);
                    return true;
                }
            });
            if (exported) {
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
    private interface DirectoryAction<T> {
        T in(Path directory) throws IOException;
    }

    private <T> T inScratchDirectory(DirectoryAction<T> action) throws IOException {
        Path directory = scratch.resolve("recovery-" + UUID.randomUUID());
        try {
            return action.in(directory);
        } finally {
            Directories.remove(options.disk(), directory);
        }
    }
}
