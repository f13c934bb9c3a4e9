package kvstore.simple.adapter;

import java.io.IOException;
import kvstore.KeyRange;
import kvstore.simple.EntryIterator;

/**
 * A store with background work, whose reads need no lock. Changes still come one at a time, but any number of threads
 * may call {@link #get}, {@link #view} and {@link #isBusy} beside them.
 */
public interface ConcurrentStore extends SimpleStore {
    ReadView view(KeyRange range);

    /** Returns whether a flush or a compaction is pending or running. */
    boolean isBusy();

    /** Returns whether background work has failed, so that the next write will. */
    boolean hasFailed();

    /** Reads all entries at once, because an iterator cannot release its view. Long scans use {@link #view}. */
    @Override
    default EntryIterator scan(byte[] from) throws IOException {
        try (ReadView view = view(KeyRange.all())) {
            return EntryIterator.of(view.scan(from).toList());
        }
    }
}
