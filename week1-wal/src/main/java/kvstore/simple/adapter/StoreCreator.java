package kvstore.simple.adapter;

import java.nio.file.Path;
import kvstore.io.Disk;

/** The entry point of a store that chooses its own files. Unlike a {@link StoreFactory}, it is given no log. */
@FunctionalInterface
public interface StoreCreator {
    /** Creates the store's objects, without any I/O. The directory exists, and only the store has files in it. */
    SimpleStore create(Disk disk, Path directory, long memtableBytes);
}
