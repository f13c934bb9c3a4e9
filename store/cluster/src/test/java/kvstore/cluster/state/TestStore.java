package kvstore.cluster.state;

import com.google.protobuf.ByteString;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.Snapshot;
import kvstore.StoreOptions;
import kvstore.cluster.v1.LogEntry;
import kvstore.net.v1.Change;
import kvstore.net.v1.Condition;
import kvstore.net.v1.Found;
import kvstore.net.v1.Write;

/** A group's store driven by a test-written log, with shorthand helpers. */
final class TestStore implements Closeable {
    /** Small, so that expired keys await removal even in a test with few keys. */
    static final ExpiryIndex.Step SMALL_STEP = new ExpiryIndex.Step(3, 1 << 20);

    private GroupStore store;

    private TestStore(GroupStore store) {
        this.store = store;
    }

    static TestStore open(Path directory) throws IOException {
        return new TestStore(GroupStore.open(directory, options(), SMALL_STEP));
    }

    private static StoreOptions options() {
        return StoreOptions.defaults().withMemtableBytes(1 << 16);
    }

    /** Applies an entry of the log at a time of the group's clock. */
    GroupStore.Applied at(long clockMillis, Write... writes) throws IOException {
        LogEntry.Builder entry = LogEntry.newBuilder().setClockMillis(clockMillis);
        for (Write write : writes) {
            entry.addWrites(write);
        }
        return apply(entry.build());
    }

    /** Applies a single write and returns its outcome. */
    Outcome once(long clockMillis, Write write) throws IOException {
        return at(clockMillis, write).outcomes().get(0);
    }

    GroupStore.Applied apply(LogEntry entry) throws IOException {
        return store.apply(1, store.progress().getIndex() + 1, entry);
    }

    long newClient() throws IOException {
        return apply(LogEntry.newBuilder().setNewClients(1).build()).firstClient();
    }

    void reopen(Path directory) throws IOException {
        store.close();
        store = GroupStore.open(directory, options(), SMALL_STEP);
    }

    /** Switches to a snapshot, as a node does after a long outage. */
    void continueWithCopy(Path directory) throws IOException {
        store.copyTo(directory);
        reopen(directory);
    }

    GroupStore store() {
        return store;
    }

    Found get(String key) throws IOException {
        return store.get(bytes(key));
    }

    String value(String key) throws IOException {
        return get(key).hasValue() ? get(key).getValue().toStringUtf8() : "absent";
    }

    long revision() {
        return store.progress().getRevision();
    }

    /** Returns the key-value pairs visible in a snapshot. */
    Map<String, String> entries() throws IOException {
        try (Snapshot snapshot = store.snapshot();
                Cursor cursor = snapshot.scan(KeyRange.all())) {
            Map<String, String> entries = new TreeMap<>();
            while (cursor.next()) {
                entries.put(text(cursor.key()), text(cursor.value()));
            }
            return entries;
        }
    }

    private static String text(byte[] bytes) {
        return ByteString.copyFrom(bytes).toStringUtf8();
    }

    /** Returns all stored records, including internal ones. */
    Map<String, String> records() throws IOException {
        try (Snapshot everything = store.everything();
                Cursor cursor = everything.scan(KeyRange.all())) {
            Map<String, String> records = new TreeMap<>();
            while (cursor.next()) {
                records.put(
                        HexFormat.of().formatHex(cursor.key()), HexFormat.of().formatHex(cursor.value()));
            }
            return records;
        }
    }

    @Override
    public void close() throws IOException {
        store.close();
    }

    static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    static Write put(String key, String value) {
        return write(change(key, value));
    }

    static Write put(String key, String value, long ttlMillis) {
        return write(change(key, value).setTtlMillis(ttlMillis));
    }

    static Write delete(String key) {
        return write(Change.newBuilder().setKind(Change.Kind.DELETE).setKey(bytes(key)));
    }

    static Write touch(String key, long ttlMillis) {
        return write(Change.newBuilder()
                .setKind(Change.Kind.TOUCH)
                .setKey(bytes(key))
                .setTtlMillis(ttlMillis));
    }

    static Change.Builder change(String key, String value) {
        return Change.newBuilder().setKey(bytes(key)).setValue(bytes(value));
    }

    static Write write(Change.Builder... changes) {
        Write.Builder write = Write.newBuilder();
        for (Change.Builder change : changes) {
            write.addChanges(change);
        }
        return write.build();
    }

    /** Returns the write with the conditions added. */
    static Write given(Write write, Condition.Builder... conditions) {
        Write.Builder conditional = write.toBuilder();
        for (Condition.Builder condition : conditions) {
            conditional.addConditions(condition);
        }
        return conditional.build();
    }

    /** Returns the write with a client id and sequence number. */
    static Write numbered(long client, long number, Write write) {
        return write.toBuilder().setClient(client).setNumber(number).build();
    }

    static Condition.Builder absent(String key) {
        return Condition.newBuilder().setKey(bytes(key)).setAbsent(true);
    }

    static Condition.Builder present(String key) {
        return Condition.newBuilder().setKey(bytes(key)).setAbsent(false);
    }

    static Condition.Builder version(String key, long version) {
        return Condition.newBuilder().setKey(bytes(key)).setVersion(version);
    }

    static Condition.Builder value(String key, String value) {
        return Condition.newBuilder().setKey(bytes(key)).setValue(bytes(value));
    }
}
