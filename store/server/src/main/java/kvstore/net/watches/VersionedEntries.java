package kvstore.net.watches;

import java.io.Closeable;
import java.io.IOException;
import kvstore.net.v1.Event;
import org.jspecify.annotations.Nullable;

/**
 * An iterator over a snapshot of entries with their versions. Must be closed, because it pins old data in the store.
 */
public interface VersionedEntries extends Closeable {
    /** Returns the revision of the snapshot. */
    long revision();

    /** The next entry, as a put; {@code null} if there are no more. */
    @Nullable
    Event next() throws IOException;
}
