package kvstore.cluster.state;

import com.google.protobuf.ByteString;
import java.io.IOException;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.WriteBatch;
import kvstore.cluster.v1.Progress;
import kvstore.cluster.v1.RestoreBatch;
import kvstore.cluster.v1.RestoreCommit;
import kvstore.cluster.v1.RestoreOpening;
import kvstore.cluster.v1.RestorePlan;
import kvstore.cluster.v1.RestoreState;
import kvstore.cluster.v1.RestoreStep;
import kvstore.net.RefusedException;
import kvstore.net.v1.Entry;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.Write;

/**
 * The state machine of a restore into a running group, which moves it through each {@link RestorePhase}.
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

    static final byte[] RECORD = {0, 'r'};

    /** The user keys, and the records of the extension that follow them. */
    private static final KeyRange DATA = KeyRange.of(new byte[] {StoredEntry.ENTRY}, new byte[] {Extension.PREFIX + 1});

    private final PendingEntries entries;
    private final Settings settings;
    private final WriteBatch batch;

    /** The state as of the last applied log entry. */
    private volatile RestoreState state;

    /** The state including the step of the current log entry. */
    private RestoreState pending;

    RestoreApplier(KeyValueStore store, PendingEntries entries, Settings settings, WriteBatch batch)
            throws IOException {
        byte[] stored = store.get(RECORD);
        this.entries = entries;
        this.settings = settings;
        this.batch = batch;
        this.state = stored == null ? RestoreState.getDefaultInstance() : RestoreState.parseFrom(stored);
        this.pending = state;
    }

    /** Returns the error for a client's request to a group that is being restored. */
    public static RefusedException unavailable() {
        return new RefusedException(
                Reason.UNAVAILABLE,
                "this cluster is being restored from a backup, and serves no data until that is complete;"
                        + " 'kv cluster status' shows the progress");
    }

    /** Throws {@link #unavailable} if a store with this progress has only a part of a backup. */
    public static void requireComplete(Progress progress) throws RefusedException {
        if (progress.getRestoring()) {
            throw unavailable();
        }
    }

    /** Returns whether a group serves no clients. */
    public static boolean isClosed(RestoreState state) {
        return RestorePhase.of(state) != RestorePhase.SERVING;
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
        if (pending.equals(RestoreState.getDefaultInstance())) {
            batch.delete(RECORD);
        } else {
            batch.put(RECORD, pending.toByteArray());
        }
    }

    private RestoreState next(RestoreStep step, boolean mayBegin) throws IOException {
        boolean isOwn = RestorePhase.of(state) == RestorePhase.RESTORING
                && state.getPlan().getId() == step.getId();
        return switch (step.getKindCase()) {
            case BEGIN -> mayBegin ? begin(step.getBegin()) : state;
            case LOAD -> isOwn ? load(step.getLoad()) : state;
            case COMMIT -> isOwn && !state.getCommitted() ? commit(step.getCommit()) : state;
            case OPEN -> isOwn ? open(step.getOpen()) : state;
            case FINISH -> isOwn ? finish(state.getPlan().getRevision()) : state;
            case CANCEL ->
                isOwn && state.getPositionsCount() == 0 && !state.getCommitted()
                        ? state.toBuilder().clearPlan().clearClockMillis().build()
                        : state;
            case ABANDON_BELOW -> abandonBelow(step.getAbandonBelow());
            case KIND_NOT_SET -> throw NewerLogError.has("a restore step of another kind");
        };
    }

    private RestoreState begin(RestorePlan plan) {
        return state.hasPlan() || plan.getAttempt() < state.getMinAttempt()
                ? state
                : state.toBuilder()
                        .setPlan(plan)
                        .setClockMillis(entries.clockMillis())
                        .build();
    }

    private RestoreState abandonBelow(long attempt) {
        boolean isLate =
                attempt <= Math.max(state.getMinAttempt(), state.getPlan().getAttempt());
        if (isLate || !isClosed(state) || state.getCommitted()) {
            return state;
        }
        batch.deleteRange(DATA).deleteRange(KeyRange.prefix(new byte[] {0, ExpiryIndex.RECORD}));
        return RestoreState.newBuilder().setWaiting(true).setMinAttempt(attempt).build();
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

    private RestoreState commit(RestoreCommit commit) {
        Write.Builder missing = Write.newBuilder();
        commit.getSettingsMap().forEach((name, value) -> {
            if (name.equals(Settings.FORMAT) || !settings.pending().containsKey(name)) {
                missing.addChanges(Settings.change(name, value));
            }
        });
        settings.apply(missing.build(), batch);
        return state.toBuilder().setCommitted(true).build();
    }

    private RestoreState open(RestoreOpening opening) {
        for (Entry record : opening.getExtensionList()) {
            batch.put(record.getKey().toByteArray(), record.getValue().toByteArray());
        }
        long revision = Math.max(opening.getRevision(), state.getPlan().getRevision());
        entries.raiseVersionsTo(revision);
        return finish(revision);
    }

    private RestoreState finish(long revision) {
        entries.skipTo(revision);
        return state.toBuilder().setFinished(true).clearPositions().build();
    }

    /** Publishes the pending state. Call after the batch has been written. */
    void use() {
        state = pending;
    }
}
