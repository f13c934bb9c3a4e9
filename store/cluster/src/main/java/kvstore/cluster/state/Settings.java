package kvstore.cluster.state;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.WriteBatch;
import kvstore.net.v1.Change;
import kvstore.net.v1.Condition;
import kvstore.net.v1.Write;

/**
 * Cluster-wide settings, such as the users, by name. They are stored in the first group, which every node replicates.
 * Settings are not user keys: scans and watches do not show them, and a change has no revision.
 *
 * <p><b>Format.</b> One record per setting: {@code 0 o} and the name.
 *
 * <p><b>Threads.</b> One writer; any number of readers.
 */
public final class Settings {
    /** The setting that enables the {@link Extension} and names its format. It never decreases. */
    public static final String FORMAT = "format";

    /** The highest value of {@link #FORMAT} without the extension. */
    public static final int NO_EXTENSION = 3;

    /** The extension's first record layout, which only stored data still has. */
    public static final int EXTENSION = 4;

    /** The extension's second record layout, and the rules that come with it. */
    public static final int UPGRADED_EXTENSION = 5;

    private static final ByteString RECORD = ByteString.copyFrom(new byte[] {0, 'o'});

    private volatile Map<String, ByteString> all;

    /** The settings including changes not yet written to the store. */
    private Map<String, ByteString> pending;

    private volatile int format;

    private Settings(Map<String, ByteString> all) {
        this.all = all;
        this.format = formatOf(all);
        this.pending = all;
    }

    static Settings load(KeyValueStore store) throws IOException {
        Map<String, ByteString> found = new HashMap<>();
        try (Cursor cursor = store.scan(KeyRange.prefix(RECORD.toByteArray()))) {
            while (cursor.next()) {
                String name = ByteString.copyFrom(cursor.key())
                        .substring(RECORD.size())
                        .toStringUtf8();
                found.put(name, ByteString.copyFrom(cursor.value()));
            }
        }
        return new Settings(Map.copyOf(found));
    }

    static byte[] record(String name) {
        return RECORD.concat(ByteString.copyFromUtf8(name)).toByteArray();
    }

    /** Returns a compare-and-set write for a setting. */
    public static Write change(String name, ByteString expected, ByteString value) {
        return Write.newBuilder()
                .addConditions(unchanged(name, expected))
                .addChanges(change(name, value))
                .build();
    }

    static Condition.Builder unchanged(String name, ByteString expected) {
        return Condition.newBuilder().setKey(ByteString.copyFromUtf8(name)).setValue(expected);
    }

    public static boolean hasExtension(Map<String, ByteString> settings) {
        return formatOf(settings) >= EXTENSION;
    }

    public static boolean hasUpgradedExtension(Map<String, ByteString> settings) {
        return formatOf(settings) >= UPGRADED_EXTENSION;
    }

    /** Returns a write that raises the format. It has no effect if the format is already higher. */
    public static Write raiseFormat(int format) {
        return Write.newBuilder()
                .addChanges(change(FORMAT, formatValue(format)))
                .build();
    }

    /** Encodes a value of {@link #FORMAT}. */
    public static ByteString formatValue(int format) {
        return ByteString.copyFromUtf8(Integer.toString(format));
    }

    /** Returns the format that the settings record, or 1 if they have none. */
    public static int formatOf(Map<String, ByteString> settings) {
        ByteString value = settings.get(FORMAT);
        return value == null ? 1 : parseFormat(value);
    }

    private static int parseFormat(ByteString value) {
        return Integer.parseInt(value.toStringUtf8());
    }

    static Change.Builder change(String name, ByteString value) {
        return Change.newBuilder()
                .setKind(Change.Kind.SETTING)
                .setKey(ByteString.copyFromUtf8(name))
                .setValue(value);
    }

    static boolean areIn(Write write) {
        return write.getChangesCount() > 0 && write.getChanges(0).getKind() == Change.Kind.SETTING;
    }

    /** Adds a write's changes to a batch. They take effect with {@link #use}. */
    void apply(Write write, WriteBatch batch) {
        for (Condition condition : write.getConditionsList()) {
            if (!pending.getOrDefault(condition.getKey().toStringUtf8(), ByteString.EMPTY)
                    .equals(condition.getValue())) {
                return;
            }
        }
        Map<String, ByteString> next = new HashMap<>(pending);
        for (Change change : write.getChangesList()) {
            String name = change.getKey().toStringUtf8();
            if (name.equals(FORMAT) && parseFormat(change.getValue()) < formatOf(next)) {
                continue; // the format never decreases
            }
            if (change.getValue().isEmpty()) {
                next.remove(name);
                batch.delete(record(name));
            } else {
                next.put(name, change.getValue());
                batch.put(record(name), change.getValue().toByteArray());
            }
        }
        pending = Map.copyOf(next);
    }

    /** Publishes the pending changes. Call after the batch has been written. */
    @SuppressWarnings("ReferenceEquality") // each change creates a new map; this runs for every log entry
    void use() {
        if (all != pending) {
            format = formatOf(pending);
            all = pending;
        }
    }

    Map<String, ByteString> pending() {
        return pending;
    }

    int format() {
        return format;
    }

    /** Returns all settings. Each change produces a new map instance. */
    Map<String, ByteString> all() {
        return all;
    }
}
