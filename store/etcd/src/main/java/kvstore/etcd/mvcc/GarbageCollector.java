package kvstore.etcd.mvcc;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import kvstore.etcd.v1.KeyChange;
import kvstore.etcd.v1.KeySpaceState;
import kvstore.etcd.v3.CompactionResponse;

/**
 * Compacts the history. A compaction only records a revision. Later log entries then visit the changes before that
 * revision, a bounded number each, and delete the versions that no permitted read can reach. The progress is stored
 * with the deletions, so every replica does the same, also after a crash.
 */
final class GarbageCollector {
    /** Lets running watches read the last changes before a compaction, which they may not have seen yet. */
    static final long GRACE_MILLIS = 1_000;

    private static final int MAX_CHANGES_PER_ENTRY = 1_000;
    private static final int MAX_BYTES_PER_ENTRY = 4 << 20;

    private final MvccKeys keys;
    private final Records records;

    GarbageCollector(MvccKeys keys) {
        this.keys = keys;
        this.records = keys.records();
    }

    CompactionResponse compact(long revision, long clockMillis) {
        if (revision <= keys.compactRevision()) {
            throw EtcdError.COMPACTED.exception();
        }
        if (revision > keys.revision()) {
            throw EtcdError.FUTURE_REVISION.exception();
        }
        // A backlog is not postponed, or frequent compactions would stop the collection.
        long startMillis = Math.min(dueMillis(), clockMillis + GRACE_MILLIS);
        keys.setState(keys.state().toBuilder()
                .setCompactRevision(revision)
                .setGcAfterMillis(startMillis)
                .build());
        return CompactionResponse.newBuilder()
                .setHeader(MvccKeys.header(keys.revision()))
                .build();
    }

    /** Returns the time after which there is garbage to collect, or {@link Long#MAX_VALUE}. */
    long dueMillis() {
        return keys.state().getGcRevision() < keys.compactRevision()
                ? keys.state().getGcAfterMillis()
                : Long.MAX_VALUE;
    }

    /** Does one bounded step, if any is due. */
    void advance(long clockMillis) throws IOException {
        if (dueMillis() >= clockMillis) {
            return;
        }
        List<KeyChange> step = new ArrayList<>();
        KeySpaceState.Builder next =
                keys.state().toBuilder().setGcRevision(keys.compactRevision()).setGcPosition(0);
        long[] bytes = {0};
        records.scan(
                StoredKeys.change(keys.state().getGcRevision(), keys.state().getGcPosition()),
                StoredKeys.change(keys.compactRevision(), 0),
                (key, stored) -> {
                    KeyChange change = MvccKeys.parseChange(stored);
                    if (step.size() == MAX_CHANGES_PER_ENTRY || bytes[0] >= MAX_BYTES_PER_ENTRY) {
                        next.setGcRevision(change.getCurrent().getModRevision())
                                .setGcPosition(change.getCurrent().getPosition());
                        return false;
                    }
                    bytes[0] += stored.length;
                    return step.add(change);
                });
        for (KeyChange change : step) {
            collect(change);
            VersionIndex.remove(keys, change.getKey(), change.getPrevious());
        }
        keys.setState(next.build());
    }

    /** Deletes the records that a change before the compaction revision has made unreachable. */
    private void collect(KeyChange change) throws IOException {
        if (MvccKeys.isLive(change.getPrevious())) {
            records.delete(StoredKeys.change(change.getPrevious()));
        }
        if (!MvccKeys.isLive(change.getCurrent())) {
            records.delete(StoredKeys.change(change.getCurrent()));
            if (keys.head(change.getKey()).equals(change.getCurrent())) {
                keys.deleteHead(change.getKey());
            }
        }
    }
}
