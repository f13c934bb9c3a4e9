package kvstore.replication;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import kvstore.Durability;
import kvstore.KeyValueStore;
import kvstore.LocalStore;
import kvstore.StoreOptions;
import kvstore.WriteBatch;
import kvstore.directory.DataDirectory;
import kvstore.internal.WriteBatchInternal;
import kvstore.io.Disk;
import org.jspecify.annotations.Nullable;

/**
 * The state common to leaders and standbys: a store, its {@link ChangeLog}, and their position in a {@link Lineage}.
 *
 * <p><b>Numbers.</b> The engine numbers its own operations, and the leader's numbers differ from a standby's by the
 * constant {@link ReplicationState#offset}. The replication position is thus derived from the store itself, so a crash
 * cannot make the position and the data inconsistent.
 *
 * <p><b>Threads.</b> One writer and any number of readers.
 */
final class ReplicatedStore implements Closeable {
    private final KeyValueStore store;
    private final Path directory;
    private final Disk disk;
    private final ChangeLog changes;
    private final boolean changesAreWhole;
    private volatile @Nullable ReplicationState state;
    private volatile long position;

    /** Whether the store may be ahead of {@link #position}. */
    private volatile boolean writeInFlight;

    private ReplicatedStore(
            KeyValueStore store, Path directory, StoreOptions options, long keepBytes, @Nullable ReplicationState state)
            throws IOException {
        this.store = store;
        this.directory = directory;
        this.disk = options.disk();
        this.state = state;
        this.position = lastOperation(store) + (state == null ? 0 : state.offset());
        this.changes = new ChangeLog(
                ReplicationState.directoryIn(directory),
                disk,
                keepBytes,
                options.durability() == Durability.SYNC,
                position);
        this.changesAreWhole = state == null || state.role() == Role.COPYING || changes.resume();
    }

    /** @param options the options that the store was opened with */
    static ReplicatedStore open(KeyValueStore store, Path directory, StoreOptions options, long keepBytes)
            throws IOException {
        return new ReplicatedStore(
                store,
                directory,
                options,
                keepBytes,
                ReplicationState.read(directory, options.disk()).orElse(null));
    }

    /** Returns the engine's own number for its last operation. */
    static long lastOperation(KeyValueStore store) {
        return store instanceof LocalStore local
                ? local.lastOperation()
                : store.picture().log().lastOperation();
    }

    /** Returns the batch format that a standby of this store must support. */
    int format() throws IOException {
        return DataDirectory.mayHaveExpiringEntries(directory, disk)
                ? DivergenceCheck.FORMAT_WITH_EXPIRING_ENTRIES
                : DivergenceCheck.FIRST_FORMAT;
    }

    KeyValueStore store() {
        return store;
    }

    ChangeLog changes() {
        return changes;
    }

    /** Returns false if the store was found on open to contain writes that are missing from its change log. */
    boolean changesAreWhole() {
        return changesAreWhole;
    }

    /** Returns the replication state, or {@code null} if the store has never been replicated. */
    @Nullable
    ReplicationState state() {
        return state;
    }

    /** Durably replaces the replication state. */
    void become(ReplicationState next) throws IOException {
        next.write(directory, disk);
        state = next;
    }

    /**
     * Completes the initial copy and switches to the standby role.
     *
     * @param began the leader's last operation when the copy started; replication resumes after it
     * @param ended the leader's last operation when the copy ended
     */
    void startAt(long began, long ended) throws IOException {
        ReplicationState copying = Objects.requireNonNull(state);
        become(new ReplicationState(
                Role.STANDBY,
                copying.copy(),
                began - lastOperation(store),
                ended,
                copying.leader(),
                copying.lineage()));
        position = began;
        changes.beginAfter(began);
    }

    /** Returns the last operation, in the leader's numbering. */
    long position() {
        return position;
    }

    /**
     * Returns a position that includes every operation that a completed read has seen. The store shows a batch to
     * readers before {@link #position} advances.
     */
    long visiblePosition() {
        ReplicationState current = state;
        return writeInFlight ? lastOperation(store) + (current == null ? 0 : current.offset()) : position;
    }

    /**
     * Writes batches to the store atomically. They are logged separately, so that a replica can resume at any batch
     * boundary.
     */
    void write(List<WriteBatch> batches, WriteBatch all) throws IOException {
        if (WriteBatchInternal.hasRanges(all)) {
            writeUnlogged(all);
            return;
        }
        for (WriteBatch batch : batches) {
            changes.add(WriteBatchInternal.operations(batch));
        }
        writeInFlight = true;
        try {
            changes.ready();
            store.write(all);
            long next = position + all.size();
            position = next;
        } finally {
            writeInFlight = false;
        }
    }

    /** For a store that has never had a standby. Only the engine knows how many operations a range deletion takes. */
    private void writeUnlogged(WriteBatch batch) throws IOException {
        assert state == null : "a standby would miss this batch";
        store.write(batch);
        long next = lastOperation(store);
        changes.skip(next - position);
        position = next;
    }

    @Override
    public void close() throws IOException {
        try (store;
                changes) {
            return;
        }
    }
}
