package kvstore.lsm;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.atomic.AtomicInteger;
import kvstore.base.HeapGauge;
import kvstore.codec.Printable;
import kvstore.files.Inventory;
import kvstore.io.Closing;
import kvstore.sorted.SortedTable;
import kvstore.watch.StorePicture;
import org.jspecify.annotations.Nullable;

/** An open table with a count of the table sets that reference it. The last release closes the file. Thread-safe. */
public final class TableHandle {
    private static final int SHOWN_KEY_BYTES = 64;

    private final SortedTable table;
    private final long number;
    private final AtomicInteger sets = new AtomicInteger();
    private volatile @Nullable Runnable removal;

    public TableHandle(SortedTable table, long number) {
        this.table = table;
        this.number = number;
    }

    public SortedTable table() {
        return table;
    }

    /** Returns the table's file number. */
    public long number() {
        return number;
    }

    /** Returns a description of the table for display. */
    public StorePicture.TablePart picture(int level) {
        return new StorePicture.TablePart(
                table.name(),
                level,
                table.entries(),
                table.sizeBytes(),
                shown(table.smallestKey()),
                shown(table.largestKey()));
    }

    private static String shown(byte[] key) {
        return key.length <= SHOWN_KEY_BYTES ? Printable.of(key) : Printable.of(key, 0, SHOWN_KEY_BYTES) + "…";
    }

    Inventory.TableSeal seal() {
        return new Inventory.TableSeal(table.sizeBytes(), table.lastChecksum());
    }

    /** Closes, after a failure, a table that no set has retained. */
    public void closeAfter(Throwable because) {
        Closing.after(because, table);
    }

    public void retain() {
        sets.incrementAndGet();
    }

    /** Marks the table as obsolete: the last release runs the given action, which deletes the file. */
    public void removeWhenUnused(Runnable file) {
        long bytes = table.memoryBytes();
        removal = () -> {
            HeapGauge.RETAINED.add(-bytes);
            file.run();
        };
        HeapGauge.RETAINED.add(bytes);
    }

    public void release() {
        if (sets.decrementAndGet() == 0) {
            try {
                table.close();
                Runnable file = removal;
                if (file != null) {
                    file.run();
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
