package kvstore.cluster.simulated;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import kvstore.StoreOptions;
import kvstore.cluster.contacts.Contacts;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.group.StateSource;
import kvstore.cluster.group.StoreMachine;
import kvstore.cluster.group.Timer;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.state.StateDirectories;
import kvstore.cluster.state.StoreIntegrity;
import kvstore.cluster.v1.LogEntry;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.consensus.Consensus;
import kvstore.consensus.Peer;
import kvstore.net.link.Callbacks;
import org.jspecify.annotations.Nullable;

/** A simulated node with a disk, running the real classes above the Raft log. */
public final class SimulatedNode implements Closeable {
    static final Path DIRECTORY = Path.of("/data");

    private final Peer self;
    private final Log log;
    private final Setup setup;
    private final Simulation simulation;
    private final Function<String, SimulatedNode> others;
    private NodeDisk disk;
    private int copies;
    private @Nullable Running running;

    /** Keeps the node's log. */
    public interface Log {
        /** Called at each start of the node. */
        Consensus<LogEntry, GroupStore.Applied> start(StoreMachine machine) throws IOException;
    }

    /**
     * What the nodes of a group have in common.
     *
     * @param group the group's ID
     * @param disks returns the disk of a new node
     * @param started notified of each start of a node
     */
    record Setup(String group, StoreOptions options, Supplier<NodeDisk> disks, Consumer<SimulatedNode> started) {
        /** The low bits of the group ID are 0, so client IDs start at the first number. */
        static final Setup UNSHARDED = new Setup(
                new UUID(1, 0).toString(),
                StoreOptions.defaults().withMemtableBytes(16 << 10),
                NodeDisk::new,
                node -> {});
    }

    /** The state that is lost when the process exits. */
    private record Running(GroupMember member, StoreMachine machine, Timer timer) {}

    /** @param others finds a node by its id */
    SimulatedNode(Peer self, Log log, Setup setup, Simulation simulation, Function<String, SimulatedNode> others) {
        this.self = self;
        this.log = log;
        this.setup = setup;
        this.disk = setup.disks.get();
        this.simulation = simulation;
        this.others = others;
    }

    /** Returns a disk with the initial data of an empty shard. */
    static NodeDisk diskOf(PlacedGroup shard) throws IOException {
        NodeDisk disk = new NodeDisk();
        Path directory = new StateDirectories(DIRECTORY, disk.disk()).current();
        try (GroupStore store =
                GroupStore.open(directory, StoreOptions.defaults().withDisk(disk.disk()))) {
            store.become(shard);
            store.flush();
        }
        return disk;
    }

    public String id() {
        return self.id();
    }

    public void start() throws IOException {
        StoreMachine machine = newMachine(this::copy);
        Consensus<LogEntry, GroupStore.Applied> inLog = log.start(machine);
        Timer timer = new SimulatedTimer(simulation);
        running = new Running(new GroupMember(setup.group, inLog, machine, new Contacts(), timer), machine, timer);
        setup.started.accept(this);
    }

    StoreMachine newMachine(StateSource snapshots) throws IOException {
        return new StoreMachine(
                new StateDirectories(DIRECTORY, disk.disk()), setup.options.withDisk(disk.disk()), snapshots);
    }

    NodeDisk disk() {
        return disk;
    }

    StoreMachine machine() {
        return running().machine;
    }

    /** Transfers a snapshot from another node. */
    void copy(Member from, Path target, CompletableFuture<?> cancelled) throws IOException {
        SimulatedNode source = others.apply(from.getId());
        if (source.disk.hasFaults()) {
            StoreIntegrity.of(source.store()).verifyTables(); // as a real source does while it sends them
        }
        Path copy = Path.of("/copy-" + ++copies + "-for-" + id());
        source.running().machine.store().copyTo(copy);
        disk.take(source.disk, copy, target);
    }

    /** Returns the number of snapshots that this node has fetched. */
    public int copies() {
        return copies;
    }

    public boolean isRunning() {
        return running != null;
    }

    private Running running() {
        return Objects.requireNonNull(running, "the node does not run");
    }

    public GroupMember member() {
        return running().member;
    }

    /** Returns the timer of the current process, which stops when the node is killed. */
    Timer timer() {
        return running().timer;
    }

    GroupStore store() {
        return running().machine.store();
    }

    /**
     * Sends a request to the node. The callback is not invoked if there is no response, for example if the node is
     * killed.
     */
    @SuppressWarnings("ReferenceEquality") // compares process identity
    <T> void ask(Function<GroupMember, CompletableFuture<T>> question, BiConsumer<T, Throwable> answer) {
        Running asked = running;
        if (asked != null) {
            Callbacks.whenDone(question.apply(asked.member), (value, failure) -> {
                if (running == asked) {
                    answer.accept(value, failure);
                }
            });
        }
    }

    /** Flushes and truncates the log, so that lagging nodes need a snapshot. */
    public void shortenLog() throws IOException {
        running().machine.flush();
        member().shortenLog();
    }

    /** Simulates {@code kill -9}: all in-memory state is lost. */
    public void kill() throws IOException {
        NodeDisk left = disk.killed();
        close();
        disk = left;
    }

    @Override
    public void close() throws IOException {
        Running ended = running;
        running = null;
        if (ended != null) {
            ended.member.close();
        }
    }
}
