package kvstore.cluster.hosting;

import static kvstore.cluster.contacts.TimingOption.CLEANUP_DELAY;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import kvstore.CorruptionException;
import kvstore.StoreOptions;
import kvstore.StoreResources;
import kvstore.base.MemoryPlan;
import kvstore.cluster.group.GroupConfiguration;
import kvstore.cluster.group.Members;
import kvstore.cluster.members.NodeIdentity;
import kvstore.cluster.peers.NodeResources;
import kvstore.cluster.ratis.MemberFiles;
import kvstore.cluster.state.Bootstrap;
import kvstore.cluster.state.Directories;
import kvstore.cluster.state.StoreIntegrity;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.cluster.v1.Placement;
import kvstore.directory.DataDirectory;
import kvstore.io.Disk;
import kvstore.io.internal.Uninterruptible;
import kvstore.net.link.Workers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The replicas on this node: the cluster's first group, and the shards that the placement assigns to the node. Each has
 * its own directory with a {@link NodeIdentity}; a directory without one is incomplete or abandoned.
 *
 * <p><b>Threads.</b> One thread at a time manages the replicas; any thread may read.
 */
public final class HostedGroups implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(HostedGroups.class);

    /** The number of concurrent flushes, and of concurrent compactions. */
    private static final int STORE_THREADS = 2;

    private static final int THREADS = 4;

    private final Path node;
    private final NodeIdentity identity;
    private final StoreOptions options;
    private final NodeResources shared;
    private final HostedGroup first;
    private final UnstartedReplicas unstarted;
    private final Scrubber scrubber = new Scrubber(this);
    private final Map<String, HostedGroup> others = new ConcurrentHashMap<>();

    /** Threads that start and stop groups. */
    private final ExecutorService threads = Executors.newFixedThreadPool(THREADS, Workers.named("kvstore-group"));

    private final ScheduledThreadPoolExecutor cleaning =
            new ScheduledThreadPoolExecutor(1, Workers.named("kvstore-clean"));

    /** The number of cleanups that are scheduled or running. */
    private final AtomicInteger cleanups = new AtomicInteger();

    /** Memory and threads shared by the shards' stores; created with the first shard. */
    private @Nullable StoreResources stores;

    /** Whether the removal of the sharded keys from the first group has been scheduled. */
    private boolean cleansFirst;

    private boolean closed;

    public HostedGroups(
            Path node, NodeIdentity identity, StoreOptions options, NodeResources shared, HostedGroup first) {
        this.node = node;
        this.identity = identity;
        this.options = options;
        this.shared = shared;
        this.first = first;
        this.unstarted = new UnstartedReplicas(node, first, options, shared);
        cleaning.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    public String cluster() {
        return identity.cluster().toString();
    }

    public UnstartedReplicas unstarted() {
        return unstarted;
    }

    public Scrubber scrubber() {
        return scrubber;
    }

    public HostedGroup first() {
        return first;
    }

    /** Returns the local replica of a group, if there is one. An empty ID means the first group. */
    public Optional<HostedGroup> find(String group) {
        return group.isEmpty() || group.equals(first.id())
                ? Optional.of(first)
                : Optional.ofNullable(others.get(group));
    }

    /** Returns all local replicas, starting with the first group. */
    public List<HostedGroup> all() {
        List<HostedGroup> all = new ArrayList<>(List.of(first));
        others.values().stream()
                .sorted((one, other) -> one.id().compareTo(other.id()))
                .forEach(all::add);
        return all;
    }

    public Placement placement() {
        return first.member().placement();
    }

    /** Starts and stops replicas to match the placement. Call periodically. */
    public synchronized void look() throws IOException {
        Placement placement = placement();
        if (closed || placement.getVersion() == 0) {
            return;
        }
        if (stores == null) {
            long memtableBytes = Math.min(
                    MemoryPlan.SHARD_MEMTABLES * options.memtableBytes(),
                    MemoryPlan.OF_PROCESS.maxShardMemtableBytes());
            stores = StoreResources.create(options.blockCacheBytes(), Math.max(1 << 20, memtableBytes), STORE_THREADS);
        }
        List<PlacedGroup> begun = Bootstrap.begun(placement);
        for (long beginning : begun.stream().mapToLong(Bootstrap::of).distinct().toArray()) {
            seed(
                    beginning,
                    begun.stream()
                            .filter(group -> Bootstrap.of(group) == beginning)
                            .toList());
        }
        if (!cleansFirst) {
            cleansFirst = true;
            cleanLater(first);
        }
        try {
            forEach(stopped(begun).stream(), this::startIfNeeded);
        } finally {
            endLost(begun);
        }
    }

    private void endLost(List<PlacedGroup> begun) throws IOException {
        for (PlacedGroup group : begun) {
            HostedGroup here = others.get(group.getGroup());
            if (here != null && (!isWanted(group) || !here.member().isAlive())) {
                endIfLost(here);
            }
        }
    }

    /** Creates the shards that started at a placement version, if their checkpoint still exists. */
    private void seed(long placement, List<PlacedGroup> shards) throws IOException {
        if (options.disk().isDirectory(first.member().divided(placement))) {
            try (ShardSeed data = new ShardSeed(first, node, identity, shardOptions(), placement)) {
                forEach(shards.stream(), group -> seed(group, data));
                if (shards.stream().noneMatch(unstarted::awaitsRepair)) {
                    data.remove();
                }
            }
        }
    }

    private void seed(PlacedGroup shard, ShardSeed data) throws IOException {
        if (unstarted.repairIfDamaged(shard.getGroup())) {
            return;
        }
        try {
            data.make(shard);
        } catch (CorruptionException e) {
            unstarted.damaged(
                    shard.getGroup(),
                    e,
                    false,
                    cancelled ->
                            !StoreIntegrity.isReadableAgain(e, options.disk()) && data.makeFromPeers(shard, cancelled));
            return;
        }
        startIfNeeded(shard);
    }

    private StoreOptions shardOptions() {
        return options.withResources(Objects.requireNonNull(stores));
    }

    /** An action for one shard. */
    @FunctionalInterface
    private interface Step {
        void run(PlacedGroup group) throws IOException;
    }

    private void forEach(Stream<PlacedGroup> groups, Step step) throws IOException {
        together(groups.<Work>map(group -> () -> step.run(group)).toList());
    }

    /** A task that mostly waits, and so runs for several groups in parallel. */
    @FunctionalInterface
    private interface Work {
        void run() throws IOException;
    }

    /** Runs the tasks in parallel and waits uninterruptibly for all of them. */
    private void together(List<Work> all) throws IOException {
        List<Future<?>> begun = all.stream()
                .<Future<?>>map(work -> threads.submit(() -> {
                    work.run();
                    return null;
                }))
                .toList();
        IOException failure = null;
        for (Future<?> work : begun) {
            try {
                var _ = Uninterruptible.<Object, ExecutionException>await(work::get);
            } catch (ExecutionException e) {
                failure = new IOException(String.valueOf(e.getCause()), e);
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    private boolean isWanted(PlacedGroup group) {
        return group.getNodesList().contains(identity.self().getId());
    }

    /** Returns the shards that are not running here, but are wanted or have files. Normally there are none. */
    private List<PlacedGroup> stopped(List<PlacedGroup> shards) throws IOException {
        List<PlacedGroup> stopped = new ArrayList<>();
        for (PlacedGroup shard : shards) {
            if (!others.containsKey(shard.getGroup())
                    && (isWanted(shard)
                            || unstarted.contains(shard.getGroup())
                            || options.disk().exists(node.resolve(shard.getGroup())))) {
                stopped.add(shard);
            }
        }
        return stopped;
    }

    private void startIfNeeded(PlacedGroup placed) throws IOException {
        String group = placed.getGroup();
        if (others.containsKey(group) || unstarted.repairIfDamaged(group)) {
            return;
        }
        try {
            start(placed);
            unstarted.clear(group);
        } catch (IOException e) {
            unstarted.failed(placed, e);
        }
    }

    private void start(PlacedGroup placed) throws IOException {
        String group = placed.getGroup();
        Path directory = node.resolve(group);
        Disk disk = options.disk();
        if (!NodeIdentity.isIn(directory, disk)) {
            if (MemberFiles.hasRun(directory, disk)) {
                throw DataDirectory.missing(directory.resolve("NODE"));
            }
            Directories.remove(disk, directory);
            if (!isWanted(placed)) {
                return;
            }
            disk.createDirectories(directory);
            // No initial members: the replica receives a snapshot, and does not vote until then.
            new NodeIdentity(identity.cluster(), UUID.fromString(group), identity.self(), List.of())
                    .write(directory, disk);
        }
        NodeIdentity own = NodeIdentity.readAndRepair(directory, disk)
                .at(identity.self().getAddress(), identity.self().getLogAddress());
        HostedGroup started =
                HostedGroup.open(directory, own, false, shardOptions(), shared, unstarted.driverOf(group));
        started.keepHouse();
        started.repeat("cannot move replicas between nodes", new Relocation(started, first, this::placement)::look);
        others.put(group, started);
        LOG.info("this node hosts a replica of group {}", group);
        cleanLater(started);
    }

    /** Defers the cleanup while shards are starting, because it rewrites all data. */
    private void cleanLater(HostedGroup group) {
        cleanups.incrementAndGet();
        var _ = cleaning.schedule(
                () -> clean(group), first.member().timing().get(CLEANUP_DELAY).toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Reclaims the space used by keys of other shards. */
    private void clean(HostedGroup group) {
        try {
            if (Bootstrap.haveStarted(placement())) {
                cleanLater(group);
            } else {
                // The first group's own indexes must be gone before the shards build new ones beside the shared ones.
                Stream.of(first, group).distinct().forEach(this::removeForeignKeys);
            }
        } finally {
            cleanups.decrementAndGet();
        }
    }

    private void removeForeignKeys(HostedGroup group) {
        try {
            new ForeignKeys(group, options.disk()).remove();
        } catch (IOException | RuntimeException e) {
            LOG.warn(
                    "cannot delete the keys of other shards; they stay on disk until the node restarts: {}",
                    e.getMessage());
        }
    }

    /** Returns whether this node is about to delete the keys of other shards, or a replica that has moved. */
    public boolean reclaimsSpace() {
        return cleanups.get() > 0
                || placement().getGroupsList().stream()
                        .anyMatch(group -> !isWanted(group) && others.containsKey(group.getGroup()));
    }

    private void endIfLost(HostedGroup group) throws IOException {
        GroupConfiguration configuration = group.member().configuration();
        Members before = configuration.members();
        if (!group.place().isLost(first.member().members())) {
            return;
        }
        others.remove(group.id());
        group.close();
        if (configuration.hasListedSince(before, identity.self().getId())) {
            return; // A leader has added the replica back, and may count on its log. The next look restarts it.
        }
        LOG.info("this node no longer hosts a replica of group {}", group.id());
        delete(group.directory(), group.id(), group.member().term(), options.disk());
    }

    /** Deletes a stopped replica that its group has removed, by the given term. */
    static void delete(Path directory, String group, long term, Disk disk) throws IOException {
        MemberFiles.forget(directory, UUID.fromString(group), term, disk);
        NodeIdentity.remove(directory, disk);
        Directories.remove(disk, directory);
    }

    /** Returns whether the disk has failed for any group. */
    public boolean haveFailed() {
        return !first.member().isAlive() || others.values().stream().anyMatch(HostedGroup::hasFailed);
    }

    @Override
    public synchronized void close() throws IOException {
        closed = true;
        scrubber.close();
        unstarted.close();
        cleaning.shutdown();
        try {
            together(all().stream().<Work>map(group -> group::close).toList());
        } finally {
            threads.shutdown();
            if (stores != null) {
                stores.close();
            }
        }
    }
}
