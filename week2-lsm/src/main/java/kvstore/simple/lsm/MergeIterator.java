package kvstore.simple.lsm;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.PriorityQueue;
import kvstore.simple.Bytes;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import org.jspecify.annotations.Nullable;

/** A k-way merge of sorted sources. Returns each key once, with its entry from the newest source that has the key. */
public final class MergeIterator implements EntryIterator {
    /** The next entry of {@code sources.get(source)}. */
    private record Head(KeyValue entry, int source) {}

    private final List<EntryIterator> sources;

    /** One head for each source that is not exhausted. */
    private final PriorityQueue<Head> heap = new PriorityQueue<>(MergeIterator::compare);

    /** @param sources newest first; the keys of each source are strictly ascending */
    public MergeIterator(List<EntryIterator> sources) throws IOException {
        this.sources = sources;
        for (int source = 0; source < sources.size(); source++) {
            advance(source);
        }
    }

    /** Orders heads by key, and those of one key from newest to oldest. */
    private static int compare(Head left, Head right) {
        // exercise week2/simple-merge
        int byKey = Bytes.compare(left.entry().key(), right.entry().key());
        return byKey != 0 ? byKey : Integer.compare(left.source(), right.source());
        // exercise ends
    }

    /** Adds the next entry of a source to the heap, if there is one. */
    private void advance(int source) throws IOException {
        // exercise week2/simple-merge
        KeyValue entry = sources.get(source).next();
        if (entry != null) {
            heap.add(new Head(entry, source));
        }
        // exercise ends
    }

    /** Returns the newest entry of the next key, even if it is a tombstone, or {@code null} at the end. */
    @Override
    public @Nullable KeyValue next() throws IOException {
        // exercise week2/simple-merge
        if (heap.isEmpty()) {
            return null;
        }
        KeyValue newest = heap.element().entry();
        while (!heap.isEmpty() && Arrays.equals(heap.element().entry().key(), newest.key())) {
            advance(heap.remove().source());
        }
        return newest;
        // exercise ends
    }

    /** Returns a view of this iterator that skips deleted keys. */
    public EntryIterator withoutTombstones() {
        // exercise week2/simple-merge
        return () -> {
            KeyValue entry = next();
            while (entry != null && entry.isTombstone()) {
                entry = next();
            }
            return entry;
        };
        // exercise ends
    }
}
