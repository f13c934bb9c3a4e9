package kvstore.io;

import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import kvstore.io.internal.ProductName;

/**
 * An entry in the process-wide registry of locked files. The registry is stored as strings in the system properties,
 * because those are shared by all class loaders, each of which has its own copy of this class.
 *
 * <p>An application may be undeployed without closing its store. Its entry then remains, and can be replaced once its
 * file has been closed.
 *
 * <p><b>Threads.</b> Any thread may register a file; an entry is not thread-safe.
 */
final class LockEntry {
    private static final String KEY = ProductName.VALUE + ".lock:";

    /** The state of an entry whose file may not be open yet. */
    private static final String OPENING = "opening ";

    private static final String LOCKED = "locked ";

    private final String key;
    private final String id = Thread.currentThread().threadId() + "." + System.nanoTime();
    private String value = OPENING + id;

    private LockEntry(Path realPath) {
        this.key = KEY + realPath;
    }

    /** Registers a file. Returns empty if this process has already locked it or is doing so. */
    static Optional<LockEntry> enter(Path realPath) {
        LockEntry entry = new LockEntry(realPath);
        boolean free = register().putIfAbsent(entry.key, entry.value) == null || entry.replacesAbandoned(realPath);
        return free ? Optional.of(entry) : Optional.empty();
    }

    private boolean replacesAbandoned(Path realPath) {
        String other = register().getProperty(key, "");
        return other.startsWith(LOCKED)
                && LockOwner.canBeSeen()
                && !LockOwner.is(ProcessHandle.current().pid(), realPath)
                && register().replace(key, other, value);
    }

    /** Records that the file is open and locked. */
    void locked() {
        register().replace(key, value, LOCKED + id);
        value = LOCKED + id;
    }

    /** Removes the entry. The file must already be closed. */
    void remove() {
        register().remove(key, value);
    }

    private static Properties register() {
        return System.getProperties();
    }
}
