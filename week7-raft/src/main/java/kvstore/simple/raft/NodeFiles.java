package kvstore.simple.raft;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.SplittableRandom;
import kvstore.Durability;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.raft.Settings;
import kvstore.raft.store.LogStore;
import kvstore.raft.store.NodeFactory;
import kvstore.raft.store.Replica;
import kvstore.raft.store.StateMachine;

/**
 * The two stores of a Raft node: its log and its state machine. Log updates are fsynced before the node sends any
 * message that depends on them. The state is rebuilt from the log on each start, so it needs no write-ahead log.
 */
public final class NodeFiles implements Closeable {

    /** The engine that the student has written by the end of week 3. */
    public static final String SIMPLE_ENGINE = "simple-leveled";

    public static final String LOG = "log";
    private static final String STATE = "state";

    /** Small, so that a short experiment causes flushes and compactions. */
    private static final int SIMPLE_MEMTABLE_BYTES = 256 << 10;

    /** Limits the entries per message, because each message is a single line. */
    private static final Settings SETTINGS =
            new Settings(Settings.DEFAULT.electionTicks(), Settings.DEFAULT.heartbeatTicks(), 64);

    private final KeyValueStore log;
    private final KeyValueStore state;
    private final LogStore storage;

    private NodeFiles(KeyValueStore log, KeyValueStore state, LogStore storage) {
        this.log = log;
        this.state = state;
        this.storage = storage;
    }

    /**
     * Opens a node's stores, creating them if necessary.
     *
     * @param members the initial membership, used only for a new node
     */
    public static NodeFiles open(Path directory, Collection<String> members, StorageEngine engine) throws IOException {
        StoreOptions options = engine.name().equals(SIMPLE_ENGINE)
                ? StoreOptions.defaults().withMemtableBytes(SIMPLE_MEMTABLE_BYTES)
                : StoreOptions.defaults();
        KeyValueStore log = engine.open(directory.resolve(LOG), options.withDurability(Durability.SYNC));
        try {
            LogStore storage = new LogStore(log, members);
            KeyValueStore state = engine.open(directory.resolve(STATE), options.withDurability(Durability.NONE));
            return new NodeFiles(log, state, storage);
        } catch (IOException | RuntimeException | Error e) {
            log.close();
            throw e;
        }
    }

    /** Creates only the log, which records the membership. The node creates its state machine's store when it starts. */
    static void createLog(Path directory, Collection<String> members, StorageEngine engine) throws IOException {
        try (KeyValueStore log =
                engine.open(directory.resolve(LOG), StoreOptions.defaults().withDurability(Durability.SYNC))) {
            var _ = new LogStore(log, members);
        }
    }

    /** The state machine's store, which reflects the committed entries. */
    public KeyValueStore state() {
        return state;
    }

    /** Restores the node from its persistent state. */
    public Replica replica(String self, StateMachine.Interpreter interpreter, Replica.Outside outside)
            throws IOException {
        return new Replica(
                NodeFactory.installed().orElse(null),
                self,
                storage,
                new StateMachine(state, interpreter, rule -> {}),
                (term, attempt) -> timeout(self, term, attempt),
                SETTINGS,
                outside);
    }

    /** Randomized election timeout, seeded per node so that simultaneous candidacies are rare. */
    private static int timeout(String self, long term, int attempt) {
        int shortest = SETTINGS.electionTicks();
        return shortest + new SplittableRandom(self.hashCode() + 1000 * term + attempt).nextInt(shortest);
    }

    @Override
    public void close() throws IOException {
        try {
            state.close();
        } finally {
            log.close();
        }
    }
}
