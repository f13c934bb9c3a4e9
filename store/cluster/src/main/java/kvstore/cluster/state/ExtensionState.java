package kvstore.cluster.state;

import java.io.IOException;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.WriteBatch;
import kvstore.net.v1.Change;
import kvstore.net.v1.Found;
import kvstore.net.v1.Write;
import org.jspecify.annotations.Nullable;

/**
 * A store's {@link Extension}, which is inactive until the cluster's format enables it.
 *
 * <p><b>Threads.</b> One thread applies; any thread may read.
 */
public final class ExtensionState {
    /** The range of all stored keys of the extension. */
    public static final KeyRange KEYS = KeyRange.prefix(new byte[] {Extension.PREFIX});

    private final KeyValueStore store;
    private volatile @Nullable Active active;

    private record Active(Extension extension, Extension.Machine machine) {}

    ExtensionState(KeyValueStore store) {
        this.store = store;
    }

    /** Returns whether a write consists of exactly one command for the extension. */
    public static boolean isCommand(Write write) {
        return write.getChangesCount() == 1
                && write.getConditionsCount() == 0
                && write.getChanges(0).getKind() == Change.Kind.EXTENSION;
    }

    /**
     * Opens the extension once the settings enable it. Call between log entries.
     *
     * @param restoring whether its records are being replaced, in which case it is inactive until they are complete
     */
    void follow(Settings settings, boolean restoring) throws IOException {
        if (restoring) {
            active = null;
        } else if (active == null && settings.format() >= Settings.EXTENSION) {
            Extension extension = Extension.load();
            active = new Active(extension, extension.open(store, settings.all()));
        }
    }

    void begin(long clockMillis) throws IOException {
        Active current = active;
        if (current != null) {
            current.machine.begin(clockMillis);
        }
    }

    /** Applies a command. The outcome has the log index as its version, and no result if the extension is inactive. */
    Outcome apply(Write command, long index) throws IOException {
        Active current = active;
        Found.Builder result = Found.newBuilder();
        if (current != null) {
            result.setValue(current.machine.apply(command.getChanges(0).getValue()));
        }
        return new Outcome(Outcome.Kind.DONE, index, 0, result.build());
    }

    void configure(Settings settings) {
        Active current = active;
        if (current != null) {
            current.machine.configure(settings.pending());
        }
    }

    void addTo(WriteBatch batch) {
        Active current = active;
        if (current != null) {
            current.machine.addTo(batch);
        }
    }

    void end() {
        Active current = active;
        if (current != null) {
            current.machine.end();
        }
    }

    long dueMillis() {
        Active current = active;
        return current == null ? ExpiryIndex.NONE : current.machine.dueMillis();
    }

    public boolean isActive() {
        return active != null;
    }

    /** Returns the extension's revision, or 0 if it is inactive. */
    public long revision() {
        Active current = active;
        return current == null ? 0 : current.machine.revision();
    }

    /** Returns whether a stored record, which may be of any kind, stands for a live key of the extension. */
    public boolean isLiveKey(byte[] key, byte[] value) throws IOException {
        Active current = active;
        return current != null && key[0] == Extension.PREFIX && current.extension.isLiveKey(key, value);
    }

    /** The revisions start at 1. */
    boolean hasHadKeys() {
        return revision() > 1;
    }

    /** As {@link Extension#hasKeylessData}. */
    boolean hasKeylessData() throws IOException {
        Active current = active;
        return current != null && current.extension.hasKeylessData(store);
    }

    /** Reads all records of the extension, and returns the number of its keys. */
    public long count() throws IOException {
        long keys = 0;
        try (Cursor cursor = store.scan(KEYS)) {
            while (cursor.next()) {
                keys += isLiveKey(cursor.key(), cursor.value()) ? 1 : 0;
            }
        }
        return keys;
    }

    /** Returns the size of the extension's live keys and their values. */
    public long liveBytes() throws IOException {
        Active current = active;
        return current == null ? 0 : current.extension.liveBytes(store);
    }

    /** As {@link Extension#restore}. */
    long restoreInto(KeyValueStore target, Extension.Restore restore) throws IOException {
        Active current = active;
        return current == null ? 0 : current.extension.restore(store, target, restore);
    }
}
