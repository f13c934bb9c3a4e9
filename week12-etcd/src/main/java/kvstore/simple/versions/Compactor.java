package kvstore.simple.versions;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import kvstore.simple.KeyValue;
import kvstore.simple.adapter.ManagedStore;

/** Garbage collection of the history. It only deletes keys; the engine's own compaction frees their space later. */
final class Compactor {
    /** The most revisions to collect in one batch, because the whole history may not fit in memory. */
    static final int PAGE_REVISIONS = 32;

    private final ManagedStore engine;
    private final Namespace versions;
    private final ChangeLog log;
    private final StoredNumber oldest;

    /** @param versions has one entry for each version, under its {@link VersionKey} */
    Compactor(ManagedStore engine, Namespace versions, ChangeLog log, StoredNumber oldest) {
        this.engine = engine;
        this.versions = versions;
        this.log = log;
        this.oldest = oldest;
    }

    /**
     * Makes a revision the oldest available one, and deletes all entries that no available read or watch needs. After a
     * crash, either nothing has changed or the revision is the oldest one and intact; another call completes the work.
     */
    void compact(long revision) throws IOException {
        // exercise week12/simple-history
        engine.write(List.of(oldest.put(revision))); // first, so that no read sees a half-deleted history

        // Oldest first: each change finds at most one older version of its key that is not deleted yet.
        long collected = 0;
        while (true) {
            List<KeyValue> batch = new ArrayList<>();
            for (Revision old : log.read(collected, PAGE_REVISIONS)) {
                if (old.number() > revision) {
                    break;
                }
                for (KeyValue change : old.changes()) {
                    KeyValue replaced = versions.scan(VersionKey.encode(change.key(), old.number() - 1))
                            .next();
                    if (replaced != null && Arrays.equals(VersionKey.keyOf(replaced.key()), change.key())) {
                        batch.add(versions.delete(replaced.key()));
                    }
                    if (change.isTombstone()) { // it has nothing left to hide
                        batch.add(versions.delete(VersionKey.encode(change.key(), old.number())));
                    }
                }
                batch.addAll(log.remove(old));
                collected = old.number();
            }
            if (batch.isEmpty()) {
                return;
            }
            engine.write(batch);
        }
        // exercise ends
    }
}
