package kvstore.simple.adapter;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import kvstore.watch.StorePicture;
import org.jspecify.annotations.Nullable;

/**
 * The operations of a simple engine. {@link ManagedStore} calls them one at a time, and the store may keep the
 * arguments. After a change has failed, it only reads and closes the store, so no method needs to undo its work.
 */
public interface SimpleStore extends Closeable {
    /** Restores the state from the files. Called once, before any read or write. */
    void recover() throws IOException;

    /** Applies a batch atomically. If {@code sync} is set, the batch is durable before it is visible. */
    void write(List<KeyValue> batch, boolean sync) throws IOException;

    /** Returns the value, or {@code null} if the key is absent or deleted. */
    byte @Nullable [] get(byte[] key) throws IOException;

    /** Iterates in key order over the entries whose key is at least {@code from}, without tombstones. */
    EntryIterator scan(byte[] from) throws IOException;

    /** Makes the data in memory durable, and shortens the log. */
    void flush() throws IOException;

    /** Returns the action that compacts all tables after a flush, or empty if the engine does not compact. */
    default Optional<Change> fullCompaction() {
        return Optional.empty();
    }

    /** Describes the log, the memory and the tables for statistics. By default, it describes nothing. */
    default StorePicture describe() {
        return new StorePicture(new StorePicture.LogPart(0, 0, 0, 0, 0), List.of(), List.of());
    }

    /** An action that modifies the store's files. */
    @FunctionalInterface
    interface Change {
        void run() throws IOException;
    }
}
