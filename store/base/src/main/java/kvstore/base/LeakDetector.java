package kvstore.base;

import java.lang.ref.Cleaner;
import java.nio.file.Path;
import java.util.function.IntSupplier;
import kvstore.io.internal.EngineLog;
import org.jspecify.annotations.Nullable;

/**
 * Releases the cursors and snapshots of a store that became unreachable without being closed, and logs a warning. All
 * stores share one daemon thread, which starts on first use.
 */
public final class LeakDetector {
    private static final EngineLog LOG = new EngineLog(LeakDetector.class);

    /** Guarded by the class. */
    private static @Nullable Cleaner cleaner;

    /** The detector of all connections to servers. */
    public static final LeakDetector REMOTE = new LeakDetector("store=remote");

    private final String store;

    public LeakDetector(Path directory) {
        this("directory=" + directory);
    }

    private LeakDetector(String store) {
        this.store = store;
    }

    /**
     * Runs the release once the owner is unreachable. While the owner is in use, its methods must keep it {@linkplain
     * java.lang.ref.Reference#reachabilityFence reachable}.
     *
     * @param release returns how many cursors and snapshots were still open; must not refer to the owner
     * @return ends the watch; call it after a regular close
     */
    public Cleaner.Cleanable watch(Object owner, IntSupplier release) {
        try {
            return cleaner().register(owner, () -> warnOf(release.getAsInt()));
        } catch (OutOfMemoryError noThreadOrHeap) {
            return () -> {}; // the owner works without a watch, so its caller must not fail
        }
    }

    private static synchronized Cleaner cleaner() {
        if (cleaner == null) {
            cleaner = Cleaner.create();
        }
        return cleaner;
    }

    private void warnOf(int leaked) {
        if (leaked > 0) {
            LOG.warn(
                    "a cursor, snapshot or transaction was never closed, and retained old data until it was garbage"
                            + " collected; use try-with-resources: {}, count={}",
                    store,
                    leaked);
        }
    }
}
