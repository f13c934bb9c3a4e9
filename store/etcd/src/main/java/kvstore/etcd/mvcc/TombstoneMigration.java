package kvstore.etcd.mvcc;

import java.io.IOException;

/**
 * Upgrades a key space to cluster format 5, by moving its tombstones away from the live heads. Each log entry does one
 * bounded step and stores the progress in the same batch, so every replica does the same, also after a crash. Reads and
 * writes continue meanwhile, because they accept a tombstone in either place.
 */
final class TombstoneMigration {
    private final MvccKeys keys;

    TombstoneMigration(MvccKeys keys) {
        this.keys = keys;
    }

    void start() {
        keys.setState(keys.state().toBuilder()
                .setUpgraded(true)
                .setMigrateFrom(KeySpan.ALL.key())
                .build());
    }

    boolean isRunning() {
        return !keys.state().getMigrateFrom().isEmpty();
    }

    /** Does one step, if any remains. */
    void advance() throws IOException {
        if (!isRunning()) {
            return;
        }
        Heads.Step step =
                Heads.firstStep(keys.records(), new KeySpan(keys.state().getMigrateFrom(), KeySpan.ALL.end()));
        step.heads().forEach((key, head) -> {
            if (!MvccKeys.isLive(head)) {
                keys.records().delete(StoredKeys.head(key));
                keys.records().put(StoredKeys.head(StoredKeys.TOMBSTONE, key), head.toByteArray());
            }
        });
        keys.setState(keys.state().toBuilder().setMigrateFrom(step.next()).build());
    }
}
