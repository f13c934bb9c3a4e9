package kvstore.simple;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An iterator that may read from disk. Its source must not be modified while it is in use. */
@FunctionalInterface
public interface EntryIterator {
    /** The number of times in a row that a key may repeat before {@link #toList} gives up. */
    int MAX_REPEATS = 100;

    /** Returns the next entry, or {@code null} at the end and on all later calls. */
    @Nullable
    KeyValue next() throws IOException;

    static EntryIterator of(Iterable<KeyValue> entries) {
        Iterator<KeyValue> iterator = entries.iterator();
        return () -> iterator.hasNext() ? iterator.next() : null;
    }

    /**
     * Reads all remaining entries into a new list.
     *
     * @throws IllegalStateException if one key is returned over and over, which would fill the heap
     */
    default List<KeyValue> toList() throws IOException {
        List<KeyValue> entries = new ArrayList<>();
        int repeats = 0;
        for (KeyValue entry = next(); entry != null; entry = next()) {
            boolean isRepeat = !entries.isEmpty()
                    && Arrays.equals(
                            entry.key(), entries.get(entries.size() - 1).key());
            repeats = isRepeat ? repeats + 1 : 0;
            if (repeats == MAX_REPEATS) {
                throw new IllegalStateException(
                        "the iterator does not advance; next() must move past the entry that it returns,"
                                + " and return null at the end: repeated=" + entry);
            }
            entries.add(entry);
        }
        return entries;
    }
}
