package kvstore.simple.adapter;

import java.io.IOException;
import kvstore.simple.EntryIterator;

/** A range of a store's entries at one instant. Later writes do not affect the view or its iterators. */
public interface ReadView extends AutoCloseable {
    /** Iterates from a key of the range on, without tombstones. The caller stops at the end of the range. */
    EntryIterator scan(byte[] from) throws IOException;

    /** Releases the memory and the files that the view retains. Call it once. */
    @Override
    void close();
}
