package kvstore.cluster.simulated;

import static kvstore.cluster.contacts.TimingOption.CATCH_UP_TIMEOUT;
import static kvstore.cluster.contacts.TimingOption.REPAIR_BACKOFF;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import kvstore.CorruptionException;
import kvstore.StoreOptions;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.cluster.group.Peers;
import kvstore.cluster.group.StoreMachine;
import kvstore.cluster.hosting.RepairDriver;
import kvstore.cluster.hosting.RepairSources;
import kvstore.cluster.hosting.ReplicaRepair;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.state.StoreIntegrity;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.LogEntry;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import kvstore.cluster.v1.ReplicaHealth;
import kvstore.consensus.Peer;
import kvstore.directory.FileNames;
import kvstore.history.Notification;
import kvstore.io.sim.SimulatedDisk;
import kvstore.watch.StorePicture.TablePart;
import org.jspecify.annotations.Nullable;

/**
 * Three simulated nodes, on one of which a table goes bad. The real classes detect and repair the damage. An operator
 * restarts the nodes that are killed, or that fail to start.
 */
final class DamagedGroup extends Group {
    private static final String GROUP = SimulatedNode.Setup.UNSHARDED.group();
    private static final int TICK_MILLIS = 5;
    private static final int SOME_MILLIS = 60;
    private static final long MAX_DAMAGED_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** A repair waits for its log in real time, during which the simulation stands still. */
    private static final ClusterTiming TIMING = ClusterTiming.DEFAULT
            .with(REPAIR_BACKOFF, Duration.ofMillis(10))
            .with(CATCH_UP_TIMEOUT, Duration.ofMillis(1));

    /** Background work would make a run depend on more than its seed. */
    private static final StoreOptions OPTIONS =
            StoreOptions.defaults().withoutCompaction().withBlockCacheBytes(0);

    enum Place {
        FIRST_BLOCK,
        ANYWHERE,
        FOOTER
    }

    enum Victim {
        LEADER,
        FOLLOWER
    }

    /** What happens besides the clients' reads, conditional writes and expiring keys. */
    enum Meanwhile {
        NOTHING,
        ELECTIONS,
        KILLS,
        PARTITIONS,
        SOURCE_HANGS,
        SOURCE_IS_DAMAGED,
        COPY_IS_CORRUPT
    }

    record Combination(ReadFault.Kind fault, Place place, Victim victim, Meanwhile meanwhile) {}

    enum Reaction {
        STALL,
        REPAIR_WHILE_RUNNING,
        REPAIR_AT_STARTUP,
        RECOVERY_WITHOUT_REPAIR
    }

    private final SimulatedLog log = new SimulatedLog(peers(3));
    private final Combination combination;
    private final Map<String, RepairDriver> drivers = new HashMap<>();
    private final Map<String, ReplicaRepair> repairs = new HashMap<>();
    private final Map<String, CorruptionException> failedStarts = new HashMap<>();
    private final Set<Reaction> reactions = EnumSet.noneOf(Reaction.class);
    private boolean isInjected;
    private boolean hasReportedDamage;
    private int disturbancesLeft = 4;
    private int transfers;

    DamagedGroup(long seed) throws IOException {
        super(new SplittableRandom(seed).nextLong()); // the first draws of consecutive seeds would be equal
        combination = new Combination(
                simulation.oneOf(List.of(ReadFault.Kind.values())),
                simulation.oneOf(List.of(Place.values())),
                simulation.oneOf(List.of(Victim.values())),
                simulation.oneOf(List.of(Meanwhile.values())));
        log.elect("n1");
        SimulatedNode.Setup setup =
                new SimulatedNode.Setup(GROUP, OPTIONS, NodeDisk::new, node -> run(() -> started(node)));
        for (Peer peer : log.configuration().voters()) {
            drivers.put(peer.id(), new RepairDriver(GROUP, TIMING, simulation::soon, simulation::now));
            add(
                    peer,
                    machine -> {
                        var member = new SimulatedMember<>(peer, log, simulation, machine);
                        member.whenDiskFails(
                                failure -> simulation.soon(() -> fail("a failed read stops the node", failure)));
                        member.start();
                        return member;
                    },
                    setup);
        }
        simulation.afterMillis(TICK_MILLIS, this::tick);
    }

    Combination combination() {
        return combination;
    }

    Set<Reaction> reactions() {
        if (hasReportedDamage
                && drivers.values().stream().allMatch(driver -> driver.history().repairs() == 0)) {
            reactions.add(Reaction.RECOVERY_WITHOUT_REPAIR);
        }
        return reactions;
    }

    private interface Step {
        void run() throws IOException;
    }

    private static void run(Step step) {
        try {
            step.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void started(SimulatedNode node) throws IOException {
        node.machine().retryReadsWhile(() -> true);
        repairs.put(
                node.id(),
                new ReplicaRepair(
                        SimulatedNode.DIRECTORY,
                        node.disk().disk(),
                        inLog(node),
                        node.machine(),
                        sourcesOf(node),
                        driverOf(node)));
    }

    @Override
    protected void scheduleFault() {
        simulation.afterMillis(10 + simulation.draw(SOME_MILLIS), () -> {
            SimulatedNode victim = simulation.oneOf(nodes.values().stream()
                    .filter(node -> node.id().equals(log.leader()) == (combination.victim == Victim.LEADER))
                    .toList());
            run(() -> damage(victim, combination.fault));
            if (combination.meanwhile == Meanwhile.SOURCE_IS_DAMAGED) {
                run(() -> damage(simulation.oneOf(othersOf(victim)), ReadFault.Kind.FLIPPED_BIT));
            }
        });
    }

    private void damage(SimulatedNode node, ReadFault.Kind kind) throws IOException {
        node.machine().flush();
        List<TablePart> tables = StoreIntegrity.of(node.store()).tables();
        if (tables.isEmpty()) { // the node has applied nothing yet
            simulation.afterMillis(TICK_MILLIS, () -> run(() -> damage(node, kind)));
            return;
        }
        TablePart table = simulation.oneOf(tables);
        int footer = (int) table.bytes() - 20;
        int offset = switch (combination.place) {
            case FIRST_BLOCK -> 10;
            case ANYWHERE -> simulation.draw(footer);
            case FOOTER -> footer;
        };
        node.disk().inject(node.machine().directory().resolve(table.name()), new ReadFault(kind, offset));
        isInjected = true;
    }

    /** Runs the periodic tasks of the nodes, the operator and the other faults. */
    private void tick() {
        simulation.afterMillis(TICK_MILLIS, this::tick);
        if (simulation.now() > MAX_DAMAGED_NANOS) {
            fail("the group has not recovered: "
                    + repairs.values().stream().map(ReplicaRepair::damage).toList());
        }
        for (SimulatedNode node : nodes.values()) {
            if (node.isRunning()) {
                run(() -> keepHouse(node));
            } else if (simulation.oneIn(4)) {
                run(() -> restart(node));
            }
        }
        if (isInjected && disturbancesLeft > 0 && simulation.oneIn(4)) {
            disturbancesLeft--;
            run(() -> disturb(simulation.oneOf(List.copyOf(nodes.values()))));
        }
        if (!log.isConnected(log.leader())) {
            elect();
        }
    }

    private void keepHouse(SimulatedNode node) throws IOException {
        if (node.disk().hasFaults() && simulation.oneIn(12)) {
            scrub(node);
        }
        ReplicaRepair repair = Objects.requireNonNull(repairs.get(node.id()));
        repair.check();
        ReplicaHealth health = node.member().health();
        if (health != ReplicaHealth.INTACT) {
            hasReportedDamage = true;
            assertThat(repair.damage().orElseThrow().getRepair()).doesNotContain("kv restore");
            if (node.member().isRaftLeader() && simulation.oneIn(10)) {
                elect(); // a damaged leader resigns, but may start its repair first
            }
        }
        if (health == ReplicaHealth.STALLED) {
            reactions.add(Reaction.STALL);
        }
        // If the only intact replica fell behind the logs of two damaged ones, nothing could be repaired.
        if (combination.meanwhile != Meanwhile.SOURCE_IS_DAMAGED && simulation.oneIn(10)) {
            node.shortenLog();
        }
    }

    private static void scrub(SimulatedNode node) throws IOException {
        try {
            StoreIntegrity.of(node.store()).verifyTables();
        } catch (CorruptionException e) {
            assertThat(node.member().health()).as("after %s", e).isNotEqualTo(ReplicaHealth.INTACT);
        }
    }

    private void disturb(SimulatedNode node) throws IOException {
        switch (combination.meanwhile) {
            case ELECTIONS -> elect();
            case KILLS -> kill(node);
            case PARTITIONS -> {
                SimulatedMember<?, ?> member = inLog(node);
                member.cutOff(true);
                simulation.afterMillis(simulation.draw(SOME_MILLIS), () -> member.cutOff(false));
            }
            default -> {}
        }
    }

    private void elect() {
        if (log.hasQuorum()) {
            log.elect(simulation.oneOf(
                    nodes.keySet().stream().filter(log::isConnected).toList()));
        }
    }

    private void kill(SimulatedNode node) throws IOException {
        log.end(node.id());
        node.kill();
    }

    private void restart(SimulatedNode node) throws IOException {
        RepairDriver driver = driverOf(node);
        CorruptionException damage = failedStarts.get(node.id());
        if (damage != null && driver.damage().isPresent()) {
            driver.attemptIfDue(cancelled ->
                    !StoreIntegrity.isReadableAgain(damage, node.disk().disk()) && replaceStore(node));
            return;
        }
        try {
            failedStarts.remove(node.id());
            node.start();
        } catch (CorruptionException e) {
            failedStarts.put(node.id(), e);
            driver.begin(e);
        } catch (IOException e) {
            assertThat(e).hasMessageContaining("Input/output error"); // the operator tries again
        }
    }

    private boolean replaceStore(SimulatedNode node) throws IOException {
        sourcesOf(node).tryEach(source -> {
            try (StoreMachine machine = node.newMachine(node::copy)) {
                machine.fetch(Peers.of(source), 0);
                machine.keepFetched();
            }
        });
        reactions.add(Reaction.REPAIR_AT_STARTUP);
        return true;
    }

    private RepairSources sourcesOf(SimulatedNode node) {
        return new RepairSources(
                GROUP,
                () -> othersOf(node).stream()
                        .map(other -> Peers.node(inLog(other).self()))
                        .toList(),
                peers -> peers.stream()
                        .map(Member::getId)
                        .filter(log::isConnected)
                        .collect(Collectors.toMap(id -> id, this::statusOf)),
                (from, target, cancelled) -> transfer(node, from, target, cancelled));
    }

    private NodeStatus statusOf(String id) {
        GroupStatus.Builder replica = GroupStatus.newBuilder()
                .setGroup(GROUP)
                .setApplied(node(id).member().applied());
        Objects.requireNonNull(repairs.get(id)).damage().ifPresent(replica::setDamage);
        return NodeStatus.newBuilder().addGroups(replica).build();
    }

    /** The simulation continues during the transfer, so that the repair has entries to replay. */
    private void transfer(SimulatedNode node, Member from, Path target, CompletableFuture<?> cancelled)
            throws IOException {
        if (!log.isConnected(from.getId())) {
            throw new IOException("the source is unreachable");
        }
        boolean isDisturbed = transfers++ < 3;
        node.copy(from, target, cancelled);
        if (isDisturbed && combination.meanwhile == Meanwhile.COPY_IS_CORRUPT) {
            List<Long> tables = FileNames.numbers(node.disk().disk().list(target), FileNames::tableNumber);
            Path table = target.resolve(FileNames.table(simulation.oneOf(tables)));
            node.disk().inject(table, new ReadFault(ReadFault.Kind.FLIPPED_BIT, 10));
        }
        try {
            simulation.runFor(1 + simulation.draw(SOME_MILLIS));
        } catch (RuntimeException | AssertionError e) { // the repair would catch it, and try again
            simulation.after(0, () -> fail("an event has failed during a transfer", e));
        }
        if (cancelled.isDone() || (isDisturbed && combination.meanwhile == Meanwhile.SOURCE_HANGS)) {
            throw new IOException("the transfer has been abandoned");
        }
        reactions.add(Reaction.REPAIR_WHILE_RUNNING);
    }

    private List<SimulatedNode> othersOf(SimulatedNode node) {
        return nodes.values().stream().filter(other -> !other.equals(node)).toList();
    }

    private RepairDriver driverOf(SimulatedNode node) {
        return Objects.requireNonNull(drivers.get(node.id()));
    }

    private SimulatedMember<?, ?> inLog(SimulatedNode node) {
        return Objects.requireNonNull(log.member(node.id()));
    }

    /** Replays the log on an intact disk, because every node may have lost its history in a restart or a repair. */
    @Override
    List<List<Notification>> changesAfter(long revision, String prefix) {
        List<List<Notification>> all = new ArrayList<>(super.changesAfter(revision, prefix));
        run(() -> {
            try (GroupStore store = GroupStore.open(SimulatedNode.DIRECTORY, OPTIONS.withDisk(new SimulatedDisk()))) {
                for (long index = 0; index <= log.last(); index++) {
                    ByteString content = log.entry(index).content();
                    if (content != null) {
                        var _ = store.apply(log.entry(index).term(), index, LogEntry.parseFrom(content));
                    }
                }
                all.add(changesIn(store, "the log", revision, prefix).orElseThrow());
            }
        });
        return all;
    }

    @Override
    protected @Nullable String leader() {
        return log.leader();
    }

    @Override
    protected boolean isUpToDate() {
        return isInjected && log.leader() != null && nodes.values().stream().allMatch(this::isHealthy);
    }

    private boolean isHealthy(SimulatedNode node) {
        return inLog(node).isUpToDate()
                && !node.disk().hasFaults()
                && Objects.requireNonNull(repairs.get(node.id())).damage().isEmpty();
    }
}
