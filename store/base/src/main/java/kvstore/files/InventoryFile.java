package kvstore.files;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.files.Inventory.TableSeal;
import kvstore.io.Disk;

/**
 * Maintains the {@link Inventory} of an open store. Anything added to it must already be durable.
 *
 * <p>The file is rewritten on open and close if its contents have changed. It is also rewritten when a table is added,
 * provided that this costs no more than writing the tables did: the file is short, or smaller than the tables that it
 * does not list yet. With large tables it is therefore always current. With many tiny tables, the bytes written per
 * table stay bounded, and the newest few are unlisted until the next close or open.
 *
 * <p><b>Threads.</b> Thread-safe; updates are serialized.
 */
public final class InventoryFile {
    /** Up to this size, the time to write and fsync a file does not depend on its length. */
    private static final int SHORT_BYTES = 4 << 10;

    /** The maximum length of a line, for tables of up to a terabyte. */
    private static final int LINE_BYTES = 64;

    private final DataDirectory directory;
    private final List<TableSeal> tables;
    private Inventory written;
    private long lackingBytes;

    /** @param written the current contents of the file */
    public InventoryFile(DataDirectory directory, Inventory written) {
        this(directory, written, written.tables());
    }

    /**
     * @param written the current contents of the file
     * @param tables all existing tables by number, which after a crash may include some that the file does not list
     */
    public InventoryFile(DataDirectory directory, Inventory written, List<TableSeal> tables) {
        this.directory = directory;
        this.written = written;
        this.tables = new ArrayList<>(tables);
        this.lackingBytes = tables.stream()
                .skip(written.tables().size())
                .mapToLong(TableSeal::bytes)
                .sum();
    }

    /** Records a new table. */
    public synchronized void add(TableSeal table) throws IOException {
        tables.add(table);
        lackingBytes += table.bytes();
        if ((long) LINE_BYTES * tables.size() <= Math.max(SHORT_BYTES, lackingBytes)) {
            reached(written.lastOperation());
        }
    }

    /** Records that all operations up to the given one are durable, together with the current tables. */
    public synchronized void reached(long lastOperation) throws IOException {
        Inventory now = new Inventory(lastOperation, tables);
        if (!now.equals(written)) {
            write(directory.path(), directory.disk(), now);
            written = now;
            lackingBytes = 0;
        }
    }

    /**
     * Like {@link #reached}, but only logs an I/O failure. Used on close: a full or failing disk must not prevent
     * closing a store whose data is already durable, and the older inventory remains valid.
     */
    public synchronized void reachedIfPossible(long lastOperation) {
        try {
            reached(lastOperation);
        } catch (IOException e) {
            System.getLogger(InventoryFile.class.getName())
                    .log(
                            System.Logger.Level.WARNING,
                            "cannot update the inventory in " + directory.path() + "; the previous one remains valid",
                            e);
        }
    }

    /** Writes an inventory into a directory, such as a checkpoint. */
    public static void write(Path directory, Disk disk, Inventory inventory) throws IOException {
        byte[] text = inventory.encode();
        DataDirectory.publish(directory, disk, FileNames.INVENTORY, file -> file.append(text, 0, text.length));
    }
}
