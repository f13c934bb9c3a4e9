package kvstore.etcd.testing;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.Status;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.Snapshot;
import kvstore.StoreOptions;
import kvstore.cluster.state.Extension;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.state.Settings;
import kvstore.cluster.v1.LogEntry;
import kvstore.etcd.mvcc.Budget;
import kvstore.etcd.mvcc.CountCache;
import kvstore.etcd.mvcc.EtcdException;
import kvstore.etcd.mvcc.History;
import kvstore.etcd.mvcc.KeySpan;
import kvstore.etcd.mvcc.MvccKeys;
import kvstore.etcd.mvcc.RangeQuery;
import kvstore.etcd.mvcc.RequestValidator;
import kvstore.etcd.v1.Command;
import kvstore.etcd.v1.CommandResult;
import kvstore.etcd.v3.Event;
import kvstore.etcd.v3.RangeRequest;
import kvstore.etcd.v3.RangeResponse;
import kvstore.etcd.watch.Replica;
import kvstore.io.sim.SimulatedDisk;
import kvstore.net.v1.Change;
import kvstore.net.v1.Write;

/** One replica on a simulated disk, without a cluster: the test plays the Raft log and its clock. */
public final class LocalReplica implements Replica, Closeable {
    private static final Path DIRECTORY = Path.of("/replica");

    private final CountCache counts = new CountCache();
    private SimulatedDisk disk = new SimulatedDisk();
    private GroupStore store;
    private long clockMillis;

    public LocalReplica() {
        this(Settings.UPGRADED_EXTENSION);
    }

    public LocalReplica(int format) {
        try {
            store = open();
            write(Settings.raiseFormat(format));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Applies a log entry with one write, such as that of a setting. */
    public void write(Write write) throws IOException {
        var _ = append(LogEntry.newBuilder().addWrites(write));
    }

    public GroupStore store() {
        return store;
    }

    /** Closes and reopens the store, which discards all state in memory. */
    public void restart() throws IOException {
        store.flush();
        store.close();
        store = open();
    }

    /** Reopens the store as after {@code kill -9}, which loses the log entries since its last flush. */
    public void crash() throws IOException {
        disk = disk.killed();
        store.close();
        store = open();
    }

    private GroupStore open() throws IOException {
        return GroupStore.open(DIRECTORY, StoreOptions.defaults().withDisk(disk));
    }

    private GroupStore.Applied append(LogEntry.Builder entry) throws IOException {
        return store.apply(
                1,
                store.progress().getIndex() + 1,
                entry.setClockMillis(clockMillis).build());
    }

    /** Applies one log entry with the given commands. */
    public List<CommandResult> entry(List<ByteString> commands) throws IOException {
        LogEntry.Builder entry = LogEntry.newBuilder();
        for (ByteString command : commands) {
            entry.addWrites(Write.newBuilder()
                    .addChanges(
                            Change.newBuilder().setKind(Change.Kind.EXTENSION).setValue(command)));
        }
        List<CommandResult> results = new ArrayList<>();
        for (var outcome : append(entry).outcomes()) {
            results.add(CommandResult.parseFrom(
                    Objects.requireNonNull(outcome.current()).getValue()));
        }
        return results;
    }

    public static ByteString command(Message.Builder request) {
        return Requests.wrap(Command.newBuilder(), request.build()).build().toByteString();
    }

    /** Applies each request in its own log entry, and returns the last response. Throws if one is rejected. */
    public ByteString apply(Message.Builder... requests) throws IOException {
        ByteString response = ByteString.EMPTY;
        for (Message.Builder request : requests) {
            CommandResult result = entry(List.of(command(request))).get(0);
            if (result.getErrorCode() != 0) {
                throw new EtcdException(
                        Status.fromCodeValue(result.getErrorCode()).getCode(), result.getErrorText());
            }
            response = result.getResponse();
        }
        return response;
    }

    /** Puts a multiple of 100 keys, which are the prefix and a number. */
    public void putKeys(String prefix, int count) throws IOException {
        for (int first = 0; first < count; first += 100) {
            apply(Requests.puts(prefix, first, 100));
        }
    }

    /** Returns the number of records that a range request reads. */
    public int readsOf(RangeRequest.Builder request) throws IOException {
        AtomicInteger reads = new AtomicInteger();
        Budget counting = new Budget() {
            @Override
            public void hold(long bytes) {}

            @Override
            public void read(int bytes) {
                reads.incrementAndGet();
            }
        };
        read(counting, keys -> RangeQuery.run(keys, request.build(), new CountCache()));
        return reads.get();
    }

    /** Advances the clock of the next log entry. */
    public void elapse(long millis) {
        clockMillis += millis;
    }

    /** Advances the clock, and applies one log entry without commands. */
    public void tick(long millis) throws IOException {
        elapse(millis);
        var _ = entry(List.of());
    }

    /** Advances the clock past the grace period of a compaction, and applies entries until no work is due. */
    public void collectGarbage() throws IOException {
        tick(1_001);
        settle();
    }

    /** Applies log entries until no work is due. */
    public void settle() throws IOException {
        while (store.needsTime(clockMillis)) {
            tick(0);
        }
    }

    public RangeResponse range(RangeRequest.Builder request) throws IOException {
        RequestValidator.check(request.build());
        return read(Budget.UNLIMITED, keys -> RangeQuery.run(keys, request.build(), counts));
    }

    /** Returns all events from a revision on, with their previous values. */
    public List<Event> events(long from) throws IOException {
        List<Event> events = new ArrayList<>();
        for (long next = from; next <= revision(); ) {
            long first = next;
            History.Page page = read(Budget.UNLIMITED, keys -> History.read(keys, KeySpan.ALL, first, true));
            events.addAll(page.events());
            next = page.through() + 1;
        }
        return events;
    }

    /** Returns the stored records of the etcd API, in hexadecimal. */
    public Map<String, String> records() throws IOException {
        Map<String, String> records = new TreeMap<>();
        HexFormat hex = HexFormat.of();
        try (Snapshot snapshot = store.everything();
                Cursor cursor = snapshot.scan(KeyRange.prefix(new byte[] {Extension.PREFIX}))) {
            while (cursor.next()) {
                records.put(hex.formatHex(cursor.key()), hex.formatHex(cursor.value()));
            }
        }
        return records;
    }

    @Override
    public long revision() {
        return store.extension().revision();
    }

    @Override
    public <T> T read(Budget budget, Read<T> read) throws IOException {
        try (Snapshot snapshot = store.everything()) {
            return read.from(new MvccKeys(snapshot, budget));
        }
    }

    @Override
    public void close() throws IOException {
        store.close();
    }
}
