package kvstore.simple.leveled;

import java.util.IdentityHashMap;
import java.util.function.Supplier;

/** Reference counts of the versions that reads are using. The lock is never held during disk I/O. */
final class Readers {
    private final Supplier<Version> current;
    private final IdentityHashMap<Version, Integer> counts = new IdentityHashMap<>();

    Readers(Supplier<Version> current) {
        this.current = current;
    }

    /** Returns the current version, and counts a reader of it. The lock lets no {@link #use} come in between. */
    synchronized Version enter() {
        Version version = current.get();
        counts.merge(version, 1, Integer::sum);
        return version;
    }

    /** Returns whether the caller was the last reader of a version that is no longer current. */
    synchronized boolean leave(Version version) {
        return counts.merge(version, -1, (count, _) -> count == 1 ? null : count - 1) == null
                && !version.equals(current.get());
    }

    /** Returns whether a reader may still read a table. */
    synchronized boolean use(long number) {
        return counts.keySet().stream()
                .flatMap(version -> version.tables().stream())
                .anyMatch(table -> table.number() == number);
    }
}
