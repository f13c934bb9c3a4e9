package kvstore.simple.adapter;

import java.io.IOException;
import kvstore.directory.DataDirectory;
import kvstore.simple.log.WriteAheadLog;

/** Assembles one kind of {@link SimpleStore}. */
public interface StoreFactory {
    /** Returns the engine's name. A directory records it, so that engines refuse each other's files. */
    String name();

    /** Creates the store's objects, without opening or changing a file. The store closes the log. */
    SimpleStore newStore(DataDirectory directory, WriteAheadLog log, long memtableBytes) throws IOException;

    /** Creates the files that a new store needs besides its log. An attempt before a crash may have left them. */
    default void createFiles(DataDirectory directory) throws IOException {}

    /** Returns whether the store ignores the given log, and makes its writes durable in files of its own. */
    default boolean hasOwnLog() {
        return false;
    }
}
