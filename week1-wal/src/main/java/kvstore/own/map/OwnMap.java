package kvstore.own.map;

import java.nio.file.Path;
import kvstore.io.Disk;
import kvstore.simple.adapter.SimpleStore;

/** The entry point of your own log and map store. Its contract is docs/week1/own-map.md. */
public final class OwnMap {
    private OwnMap() {}

    /** Creates the store's objects, without any I/O. The directory exists, and only the store has files in it. */
    public static SimpleStore create(Disk disk, Path directory) {
        // exercise week1/own-map
        return new kvstore.simple.adapter.GuidedStore(new kvstore.simple.map.SimpleMapFactory(), disk, directory, 0);
        // exercise ends
    }
}
