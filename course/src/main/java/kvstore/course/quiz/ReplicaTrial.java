package kvstore.course.quiz;

import com.google.protobuf.ByteString;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import kvstore.StoreOptions;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.state.Outcome;
import kvstore.cluster.v1.LogEntry;
import kvstore.io.sim.SimulatedDisk;
import kvstore.net.v1.Change;
import kvstore.net.v1.Found;
import kvstore.net.v1.Write;

/** The state machine of one cluster node on a simulated disk. The question supplies the committed log entries. */
final class ReplicaTrial implements Closeable {
    static final String ABSENT = "absent";

    private final SimulatedDisk disk;
    private final GroupStore store;

    ReplicaTrial() throws IOException {
        this(new SimulatedDisk());
    }

    private ReplicaTrial(SimulatedDisk disk) throws IOException {
        this.disk = disk;
        this.store =
                GroupStore.open(EngineFixture.DIRECTORY, StoreOptions.defaults().withDisk(disk));
    }

    /** Returns the replica that would start from this one's disk if its process were killed now. */
    ReplicaTrial restartedAfterKill() throws IOException {
        return new ReplicaTrial(disk.killed());
    }

    GroupStore store() {
        return store;
    }

    /** Applies the next log entry, and returns the outcomes of its writes. */
    List<Outcome> apply(long clockMillis, Write... writes) throws IOException {
        return apply(LogEntry.newBuilder().setClockMillis(clockMillis).addAllWrites(List.of(writes)))
                .outcomes();
    }

    /** Opens a client session, and returns its ID. */
    long newClient() throws IOException {
        return apply(LogEntry.newBuilder().setNewClients(1)).firstClient();
    }

    private GroupStore.Applied apply(LogEntry.Builder entry) throws IOException {
        return store.apply(1, store.progress().getIndex() + 1, entry.build());
    }

    /** Returns a key's value, or {@link #ABSENT}. */
    String value(String key) throws IOException {
        Found found = store.get(ByteString.copyFromUtf8(key));
        return found.hasValue() ? found.getValue().toStringUtf8() : ABSENT;
    }

    static Change.Builder change(String key, String value) {
        return Change.newBuilder().setKey(ByteString.copyFromUtf8(key)).setValue(ByteString.copyFromUtf8(value));
    }

    static Write.Builder put(String key, String value) {
        return Write.newBuilder().addChanges(change(key, value));
    }

    static String describe(Outcome outcome) {
        return switch (outcome.kind()) {
            case DONE -> "succeeded with version " + outcome.version();
            case REFUSED -> "rejected: the key has version " + outcome.version();
            case OUTDATED -> "ignored: the client no longer waits for it";
            case CLIENT_FORGOTTEN -> "rejected: the session has expired";
            case MOVED -> "rejected: another shard owns a key";
            case LOCKED -> "rejected: a transaction across shards has locked a key";
        };
    }

    @Override
    public void close() throws IOException {
        store.close();
    }
}
