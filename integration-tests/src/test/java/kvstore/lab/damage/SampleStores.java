package kvstore.lab.damage;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kvstore.Durability;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.lab.CrashScenario;

/** Builds the sample stores of an engine for corruption testing. */
final class SampleStores {
    private final StorageEngine engine;
    private final int scale;

    /** @param scale approximate multiplier of file sizes; 1 gives small files */
    SampleStores(StorageEngine engine, int scale) {
        this.engine = engine;
        this.scale = scale;
    }

    List<SampleStore> all() throws IOException {
        List<SampleStore> all = new ArrayList<>(List.of(closed(), killed(), unforced(), sealed(), paged()));
        compacted().ifPresent(all::add);
        return all;
    }

    /** Two flushes of the same keys, a few more commits, and a clean close. */
    private SampleStore closed() throws IOException {
        SampleStoreBuilder store = new SampleStoreBuilder(engine, 10 * scale);
        return twoFlushes(store)
                .closed(open -> {
                    store.commit(open, 1, 7);
                    store.commit(open, 8);
                })
                .sample("closed");
    }

    /** The process is killed with every commit fsynced. */
    private SampleStore killed() throws IOException {
        SampleStoreBuilder store = new SampleStoreBuilder(engine, 10 * scale);
        return twoFlushes(store).killed("killed", Durability.SYNC, open -> {
            store.commit(open, 1, 7);
            store.commitEach(open, 3, 6);
        });
    }

    /** The process is killed with no commit of its last session fsynced. */
    private SampleStore unforced() throws IOException {
        SampleStoreBuilder store = new SampleStoreBuilder(engine, 10 * scale);
        return twoFlushes(store).killed("unforced", Durability.OS, open -> {
            store.commit(open, 1, 7);
            store.commitEach(open, 3, 6);
        });
    }

    /** The process is killed after a flush has started but before it writes anything, if the engine flushes. */
    private SampleStore sealed() throws IOException {
        int bytes = 900;
        SampleStoreBuilder store = new SampleStoreBuilder(engine, bytes);
        return store.killed("sealed", Durability.SYNC, open -> store.commitEach(open, 0, 7));
    }

    /** Files of several pages, closed cleanly. */
    private SampleStore paged() throws IOException {
        SampleStoreBuilder store = new SampleStoreBuilder(engine, 500 * scale);
        return store.closed(open -> {
                    store.commitEach(open, 0, 5);
                    open.flush();
                    store.commitEach(open, 3, 8);
                })
                .closed(open -> store.commitEach(open, 6, 12))
                .sample("paged");
    }

    /** Tables on two levels, the deeper ones written by compactions, and manifest edits that removed tables. */
    private Optional<SampleStore> compacted() throws IOException {
        SampleStoreBuilder store = new SampleStoreBuilder(engine, 300 * scale);
        boolean[] compacts = new boolean[1];
        store.closed(open -> {
            store.commitEach(open, 0, 9);
            open.flush();
            store.commitEach(open, 6, 12);
            compacts[0] = CrashScenario.compact(open);
        });
        return compacts[0] ? Optional.of(compactedAgain(store)) : Optional.empty();
    }

    private static SampleStore compactedAgain(SampleStoreBuilder store) throws IOException {
        return store.closed(open -> {
                    store.commit(open, 2, 5, 11);
                    open.flush();
                    store.commit(open, 3, 4);
                    CrashScenario.compact(open);
                    store.commit(open, 0, 7, 13);
                    open.flush();
                })
                .sample("compacted");
    }

    private static SampleStoreBuilder twoFlushes(SampleStoreBuilder store) throws IOException {
        return store.closed(open -> fillAndFlush(store, open)).closed(open -> fillAndFlush(store, open));
    }

    private static void fillAndFlush(SampleStoreBuilder store, KeyValueStore open) throws IOException {
        store.commit(open, 0, 1, 2, 3);
        store.commit(open, 4, 5);
        open.flush();
    }
}
