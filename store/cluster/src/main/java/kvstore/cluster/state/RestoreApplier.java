package kvstore.cluster.state;

import com.google.protobuf.ByteString;
import java.io.IOException;
import kvstore.KeyValueStore;
import kvstore.WriteBatch;
import kvstore.cluster.v1.Progress;
import kvstore.cluster.v1.RestoreBatch;
import kvstore.cluster.v1.RestoreState;
import kvstore.cluster.v1.RestoreStep;
import kvstore.net.RefusedException;
import kvstore.net.v1.Entry;
import kvstore.net.v1.Failure.Reason;

/**
 * The state machine of a restore into a running group: begin, any number of batches, and finish. Between begin and
 * finish, the group serves no client.
 *
 * <p>A batch is a compare-and-set on the last key loaded from its source. Retries and concurrent restores therefore
 * neither skip nor repeat keys, and an interrupted restore resumes from the stored positions.
 *
 * <p><b>Format.</b> One record, {@code 0 r}, with the {@link RestoreState}.
 *
 * <p><b>Threads.</b> One thread applies; any thread may read.
 */
public final class RestoreApplier {
    /** The {@link RestoreBatch#getSource source} whose entries are stored records of the {@link Extension}. */
    public static final String EXTENSION_SOURCE = "extension";

    private static final byte[] RECORD = {0, 'r'};

    private final PendingEntries entries;
    private final WriteBatch batch;

    /** The state as of the last applied log entry. */
    private volatile RestoreState state;

    /** The state including the step of the current log entry. */
    private RestoreState pending;

    RestoreApplier(KeyValueStore store, PendingEntries entries, WriteBatch batch) throws IOException {
        byte[] stored = store.get(RECORD);
        this.entries = entries;
        this.batch = batch;
        this.state = stored == null ? RestoreState.getDefaultInstance() : RestoreState.parseFrom(stored);
        this.pending = state;
    }

    /** Returns the error for a client's request to a group that is being restored. */
    public static RefusedException unavailable() {
        return new RefusedException(
                Reason.UNAVAILABLE,
                "a backup is being restored into this cluster, which serves no data until that is complete;"
                        + " 'kv cluster status' shows the progress");
    }

    /** Throws {@link #unavailable} if a store with this progress has only a part of a backup. */
    public static void requireComplete(Progress progress) throws RefusedException {
        if (progress.getRestoring()) {
            throw unavailable();
        }
    }

    /** Returns whether a restore has begun and not finished. */
    public static boolean isRunning(RestoreState state) {
        return state.hasPlan() && !state.getFinished();
    }

    RestoreState state() {
        return state;
    }

    RestoreState pending() {
        return pending;
    }

    /**
     * Adds the changes of a step to the batch. They take effect with {@link #use}.
     *
     * @param mayBegin whether the group is empty, and has no transaction or split in progress
     */
    void apply(RestoreStep step, boolean mayBegin) throws IOException {
        pending = next(step, mayBegin);
        if (pending.hasPlan()) {
            batch.put(RECORD, pending.toByteArray());
        } else {
            batch.delete(RECORD);
        }
    }

    private RestoreState next(RestoreStep step, boolean mayBegin) throws IOException {
        boolean isOwn = isRunning(state) && state.getPlan().getId() == step.getId();
        return switch (step.getKindCase()) {
            case BEGIN ->
                mayBegin && !state.hasPlan()
                        ? RestoreState.newBuilder()
                                .setPlan(step.getBegin())
                                .setClockMillis(entries.clockMillis())
                                .build()
                        : state;
            case LOAD -> isOwn ? load(step.getLoad()) : state;
            case FINISH -> isOwn ? finish() : state;
            case CANCEL -> isOwn && state.getPositionsCount() == 0 ? RestoreState.getDefaultInstance() : state;
            case KIND_NOT_SET -> throw NewerLogError.has("a restore step of another kind");
        };
    }

    private RestoreState load(RestoreBatch load) throws IOException {
        ByteString position = state.getPositionsOrDefault(load.getSource(), ByteString.EMPTY);
        if (!position.equals(load.getAfter())) {
            return state;
        }
        boolean isExtension = load.getSource().equals(EXTENSION_SOURCE);
        for (Entry entry : load.getEntriesList()) {
            if (isExtension) {
                batch.put(entry.getKey().toByteArray(), entry.getValue().toByteArray());
            } else {
                long ttlMillis = entry.getTtlMillis();
                long deadline = ttlMillis == 0 ? StoredEntry.NEVER : entries.clockMillis() + ttlMillis;
                entries.put(entry.getKey(), state.getPlan().getRevision(), entry.getValue(), deadline);
            }
            position = entry.getKey();
        }
        return state.toBuilder()
                .putPositions(load.getSource(), position)
                .setKeys(state.getKeys() + (isExtension ? 0 : load.getEntriesCount()))
                .build();
    }

    private RestoreState finish() {
        entries.skipTo(state.getPlan().getRevision());
        return state.toBuilder().setFinished(true).clearPositions().build();
    }

    /** Publishes the pending state. Call after the batch has been written. */
    void use() {
        state = pending;
    }
}
