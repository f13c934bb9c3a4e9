package kvstore.cluster.hosting;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kvstore.cluster.state.SmallFile;
import kvstore.cluster.state.StoreIntegrity;
import kvstore.directory.FileNames;
import kvstore.io.Disk;
import kvstore.watch.StorePicture.TablePart;

/**
 * The scrub of one replica. Each pass verifies the tables that existed at its start, in the order of their numbers.
 * The file {@code SCRUB} records the position after each table, so that a restart resumes the pass.
 *
 * <p><b>Threads.</b> One thread at a time scrubs; any thread may close.
 */
final class ReplicaScrub {
    private static final Pattern POSITION =
            Pattern.compile("started ([0-9]{1,18}) next ([0-9]{1,18}) end ([0-9]{1,18})");

    private final SmallFile file;
    private final Duration interval;

    /** The start of the current or last pass, on the wall clock because it must survive a restart. */
    private long startedMillis;

    /** The numbers of the tables that remain in this pass: from the first, and below the second. */
    private long next;

    private long end;

    /** Guarded by this. */
    private boolean closed;

    ReplicaScrub(Path directory, Disk disk, Duration interval) throws IOException {
        this.file = new SmallFile(directory.resolve("SCRUB"), disk);
        this.interval = interval;
        Matcher saved = POSITION.matcher(file.readHint().orElse(""));
        if (saved.matches()) {
            startedMillis = Long.parseLong(saved.group(1));
            next = Long.parseLong(saved.group(2));
            end = Long.parseLong(saved.group(3));
        }
    }

    /**
     * Verifies the next table if one is due, and returns whether one was.
     *
     * @param progress receives the size of each block
     */
    boolean verifyNext(StoreIntegrity store, long nowMillis, IntConsumer progress) throws IOException {
        if (next >= end && nowMillis >= startedMillis && nowMillis - startedMillis < interval.toMillis()) {
            return false;
        }
        NavigableMap<Long, TablePart> tables = new TreeMap<>();
        store.tables()
                .forEach(table -> tables.put(FileNames.tableNumber(table.name()).orElseThrow(), table));
        if (tables.isEmpty()) {
            return false;
        }
        if (next >= end) {
            startedMillis = nowMillis;
            next = 0;
            end = tables.lastKey() + 1;
        }
        Map.Entry<Long, TablePart> due = tables.subMap(next, true, end, false).firstEntry();
        if (due == null) {
            advanceTo(end);
            return false;
        }
        try {
            store.verify(due.getValue(), progress);
        } catch (IOException e) {
            next = due.getKey() + 1; // a table that cannot be read must not hide the later ones
            throw e;
        }
        advanceTo(due.getKey() + 1);
        return true;
    }

    private synchronized void advanceTo(long table) throws IOException {
        next = table;
        if (!closed) {
            file.writeHint("started " + startedMillis + " next " + next + " end " + end);
        }
    }

    /** Stops writing to the replica's directory, so that it can be deleted. */
    synchronized void close() {
        closed = true;
    }
}
