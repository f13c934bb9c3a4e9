package kvstore.simple.adapter;

import java.io.IOException;
import java.util.function.Predicate;
import kvstore.simple.EntryIterator;

/**
 * A store with background work, whose reads need no lock. Changes still come one at a time, but any number of threads
 * may call {@link #get}, {@link #view} and {@link #isBusy} beside them.
 */
public interface ConcurrentStore extends SimpleStore {
    /** Opens a view that preserves the keys that {@code inRange} accepts. The caller reads no others. */
    ReadView view(Predicate<byte[]> inRange);

    /** Returns whether a flush or a compaction is pending or running. */
    boolean isBusy();

    /** Returns whether background work has failed, so that the next write will. */
    boolean hasFailed();

    /** Reads all entries at once, because an iterator cannot release its view. Long scans use {@link #view}. */
    @Override
    default EntryIterator scan(byte[] from) throws IOException {
        try (ReadView view = view(_ -> true)) {
            return EntryIterator.of(view.scan(from).toList());
        }
    }
}
