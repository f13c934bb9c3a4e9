package kvstore.table;

import java.io.IOException;
import java.lang.ref.SoftReference;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

/**
 * The sections of a table that are not in the cache: its properties, and its {@link TableRoot} from the first use on.
 *
 * <p>The root of format 2 is the whole index and filter, which may be larger than the cache, and takes milliseconds to
 * read. So no root is evicted, but the garbage collector may take one that is idle, and takes all before the heap is
 * full. The root is then read again, and still counts as pinned meanwhile.
 *
 * <p><b>Threads.</b> Thread-safe. Two threads may both read the root.
 */
final class TableMetadata {
    private final TableProperties properties;
    private final LongConsumer usage;
    private final AtomicLong memoryBytes = new AtomicLong();

    /** Replaced by any reader that finds it empty. */
    private volatile SoftReference<TableRoot> root = new SoftReference<>(null);

    /** @param usage receives each change of the heap usage, in bytes */
    TableMetadata(TableProperties properties, LongConsumer usage) {
        this.properties = properties;
        this.usage = usage;
    }

    TableProperties properties() {
        return properties;
    }

    /** @param file any link to the table */
    TableRoot root(TableFile file) throws IOException {
        TableRoot known = root.get();
        return known != null ? known : readRoot(file);
    }

    private TableRoot readRoot(TableFile file) throws IOException {
        TableRoot read = TableRoot.read(file, properties);
        count(read.memoryBytes());
        root = new SoftReference<>(read);
        return read;
    }

    /** Returns the approximate heap usage of the root. */
    long memoryBytes() {
        return memoryBytes.get();
    }

    /** Frees the root. */
    void clear() {
        root.clear();
        count(0);
    }

    private void count(long bytes) {
        usage.accept(bytes - memoryBytes.getAndSet(bytes));
    }
}
