package kvstore.own.leveled;

import java.nio.file.Path;
import kvstore.io.Disk;
import kvstore.simple.adapter.SimpleStore;

/** The entry point of your own LSM tree with compaction. Its contract is docs/week3/own-leveled.md. */
public final class OwnLeveled {
    private OwnLeveled() {}

    /**
     * Creates the store's objects, without any I/O. The directory exists, and only the store has files in it.
     *
     * @param memtableBytes roughly how many bytes of recent keys and values the store may collect in memory
     */
    public static SimpleStore create(Disk disk, Path directory, long memtableBytes) {
        // exercise week3/own-leveled
        var settings = kvstore.simple.leveled.Settings.DEFAULTS
                .withCompaction(kvstore.simple.leveled.Settings.Compaction.TIERED)
                .withCacheBytes(0);
        return new kvstore.simple.adapter.GuidedStore(
                new kvstore.simple.leveled.SimpleLeveledFactory(settings, null), disk, directory, memtableBytes);
        // exercise ends
    }
}
