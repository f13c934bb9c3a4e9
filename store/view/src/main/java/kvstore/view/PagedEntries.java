package kvstore.view;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import kvstore.Cursor;
import kvstore.KeyRange;

/**
 * The entries of a range, weakly consistent. It reads each page with a new cursor and closes that cursor at once, so an
 * abandoned iterator retains nothing in the store. Pages start small, because many callers need only a few entries.
 */
final class PagedEntries implements StoreIterator.Entries {
    private static final int MIN_PAGE_ENTRIES = 16;
    private static final int MAX_PAGE_ENTRIES = 1024;

    /** A page ends with the entry that reaches this size. */
    private static final int MAX_PAGE_BYTES = 1 << 20;

    private final TypedStore<?, ?> store;
    private final boolean descending;
    private final TypedStore.Decoder<?> decoder;

    private Queue<Map.Entry<byte[], byte[]>> page = new ArrayDeque<>(0);
    private int pageEntries = MIN_PAGE_ENTRIES;

    /** The keys after the current page. */
    private KeyRange remaining;

    private boolean lastPage;

    PagedEntries(TypedStore<?, ?> store, KeyRange range, boolean descending, TypedStore.Decoder<?> decoder) {
        this.store = store;
        this.remaining = range;
        this.descending = descending;
        this.decoder = decoder;
    }

    @Override
    public Optional<Map.Entry<byte[], byte[]>> next() {
        if (page.isEmpty() && !lastPage && !remaining.isEmpty()) {
            advance(store.scan(remaining, descending, this::readPage));
        }
        return Optional.ofNullable(page.poll());
    }

    /** @param last whether the cursor reached the end of the range */
    private record Page(ArrayDeque<Map.Entry<byte[], byte[]>> entries, boolean last) {}

    /** Changes no state, so that a call that failed can be repeated. */
    private Page readPage(Cursor cursor) throws IOException {
        ArrayDeque<Map.Entry<byte[], byte[]>> entries = new ArrayDeque<>(pageEntries);
        long bytes = 0;
        while (entries.size() < pageEntries && bytes < MAX_PAGE_BYTES) {
            if (!cursor.next()) {
                return new Page(entries, true);
            }
            byte[] key = cursor.key();
            byte[] value = decoder.valueOf(cursor);
            entries.add(Map.entry(key, value));
            bytes += (long) key.length + value.length;
        }
        return new Page(entries, false);
    }

    private void advance(Page next) {
        page = next.entries();
        lastPage = next.last();
        if (!lastPage) {
            remaining =
                    remaining.intersection(Bounds.after(next.entries().getLast().getKey(), false, descending));
            pageEntries = Math.min(MAX_PAGE_ENTRIES, 2 * pageEntries);
        }
    }
}
