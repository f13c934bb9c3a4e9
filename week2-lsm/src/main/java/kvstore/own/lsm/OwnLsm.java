package kvstore.own.lsm;

import java.nio.file.Path;
import kvstore.io.Disk;
import kvstore.simple.adapter.SimpleStore;

/** The entry point of your own LSM tree. Its contract is docs/week2/own-lsm.md. */
public final class OwnLsm {
    private OwnLsm() {}

    /**
     * Creates the store's objects, without any I/O. The directory exists, and only the store has files in it.
     *
     * @param memtableBytes roughly how many bytes of recent keys and values the store may collect in memory
     */
    public static SimpleStore create(Disk disk, Path directory, long memtableBytes) {
        // exercise week2/own-lsm
        return new kvstore.simple.adapter.GuidedStore(
                new kvstore.simple.lsm.SimpleLsmFactory(), disk, directory, memtableBytes);
        // exercise ends
    }
}
