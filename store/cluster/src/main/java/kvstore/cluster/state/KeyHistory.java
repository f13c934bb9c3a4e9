package kvstore.cluster.state;

import com.google.protobuf.ByteString;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import kvstore.WriteBatch;
import kvstore.cluster.v1.ChangedKeys;
import kvstore.cluster.v1.Prepared;
import kvstore.codec.OperationCursor;
import kvstore.internal.WriteBatchInternal;
import kvstore.net.store.ChangeStamps;
import kvstore.net.store.ClearWrite;
import kvstore.net.v1.Change;

/**
 * The keys that a shard's last log entries have changed, for validating snapshots. Unlike the history for watches, it
 * includes touches, which have no revision, and can be read without decoding values.
 *
 * <p><b>Threads.</b> One thread applies; any thread may read.
 */
public final class KeyHistory {

    /** Enough for some thousand keys. A snapshot is validated milliseconds after it was taken. */
    private static final int MAX_BYTES = 256 << 10;

    private static final int OVERHEAD_BYTES = 32;
    private static final ChangedKeys ALL = ChangedKeys.newBuilder().setAll(true).build();

    private record Changed(long index, ByteString key) {}

    private final LockTable locks;
    private final ChangeStamps stamps = new ChangeStamps();

    /** The keys of the log entry that is being applied. Confined to the applying thread. */
    private List<ByteString> applying = List.of();

    // Guarded by this.
    private final Deque<Changed> changes = new ArrayDeque<>();
    private int bytes;
    /** The history has all changes after this log index. */
    private long start;
    /** The index of the last applied log entry. */
    private long end;

    KeyHistory(long index, LockTable locks) {
        this.locks = locks;
        this.start = index;
        this.end = index;
    }

    /** Returns a store's history, as {@link LockTable#of} returns its locks. */
    public static KeyHistory of(GroupStore store) {
        return store.history();
    }

    /** Returns a key's {@code Found.stamp} on this replica. */
    public long stamp(ByteString key) {
        return stamps.of(key);
    }

    /**
     * Call before the batch of a log entry is written.
     *
     * @param clears whether it deletes all keys
     */
    void begin(WriteBatch batch, boolean clears) {
        applying = new ArrayList<>();
        if (clears) {
            stamps.beginAll();
            return;
        }
        OperationCursor operation = new OperationCursor().reset(WriteBatchInternal.operations(batch));
        while (operation.next()) {
            if (operation.bytes()[operation.keyOffset()] == StoredEntry.ENTRY) {
                applying.add(
                        ByteString.copyFrom(operation.bytes(), operation.keyOffset() + 1, operation.keyLength() - 1));
            }
        }
        stamps.begin(applying);
    }

    /**
     * Records the log entry that has {@linkplain #begin begun}. Call after its batch has been written, and before its locks are released.
     *
     * @param changesAll whether to treat all keys as changed
     */
    synchronized void add(long index, boolean changesAll) {
        stamps.end();
        end = index;
        if (changesAll) {
            start = index;
            return;
        }
        for (ByteString key : applying) {
            changes.add(new Changed(index, key));
            bytes += key.size() + OVERHEAD_BYTES;
            while (bytes > MAX_BYTES) {
                Changed oldest = changes.remove();
                bytes -= oldest.key.size() + OVERHEAD_BYTES;
                start = Math.max(start, oldest.index);
            }
        }
    }

    /** Returns the index of the last applied log entry. */
    public synchronized long lastIndex() {
        return end;
    }

    /** Returns the keys that have changed after a log index, and those that a prepared transaction may write. */
    public ChangedKeys since(long index) {
        // The locks come first: a part that is resolved in between is then found in the history.
        ChangedKeys.Builder changed = ChangedKeys.newBuilder();
        long lockedBytes = 0;
        for (Prepared prepared : locks.prepared()) {
            if (ClearWrite.is(prepared.getPart())) {
                return ALL;
            }
            for (Change change : prepared.getPart().getChangesList()) {
                changed.addKeys(change.getKey());
                lockedBytes += change.getKey().size() + OVERHEAD_BYTES;
            }
        }
        return lockedBytes <= MAX_BYTES && addChangedAfter(index, changed) ? changed.build() : ALL;
    }

    /** Returns false if the history is incomplete. */
    private synchronized boolean addChangedAfter(long index, ChangedKeys.Builder changed) {
        for (Iterator<Changed> newestFirst = changes.descendingIterator(); newestFirst.hasNext(); ) {
            Changed change = newestFirst.next();
            if (change.index <= index) {
                break;
            }
            changed.addKeys(change.key);
        }
        return index >= start;
    }
}
