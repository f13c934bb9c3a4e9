package kvstore.simple;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An iterator that may read from disk. Its source must not be modified while it is in use. */
@FunctionalInterface
public interface EntryIterator {
    /** Returns the next entry, or {@code null} at the end and on all later calls. */
    @Nullable
    KeyValue next() throws IOException;

    static EntryIterator of(Iterable<KeyValue> entries) {
        Iterator<KeyValue> iterator = entries.iterator();
        return () -> iterator.hasNext() ? iterator.next() : null;
    }

    /** Reads all remaining entries into a new list. */
    default List<KeyValue> toList() throws IOException {
        List<KeyValue> entries = new ArrayList<>();
        for (KeyValue entry = next(); entry != null; entry = next()) {
            entries.add(entry);
        }
        return entries;
    }
}
