package kvstore.leveled;

import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import kvstore.KeyRange;
import kvstore.sorted.EntryCursor;
import kvstore.sorted.ReadCounts;
import kvstore.sorted.SortedTable;
import org.jspecify.annotations.Nullable;

/**
 * A concatenating iterator over non-overlapping tables. It accesses a table only on reaching it, so a merging iterator
 * needs one source per level instead of one per table.
 */
final class LevelIterator extends EntryCursor {
    private final List<SortedTable> tables;
    private final KeyRange range;
    private final boolean descending;
    private int next;
    private @Nullable EntryCursor current;
    private ReadCounts ended = ReadCounts.NOTHING;
    private boolean closed;

    private LevelIterator(List<SortedTable> tables, KeyRange range, boolean descending) {
        this.tables = tables;
        this.range = range;
        this.descending = descending;
    }

    static LevelIterator ascending(SortedTable[] inOrder, KeyRange range) {
        return new LevelIterator(List.of(inOrder), range, false);
    }

    static LevelIterator descending(SortedTable[] inOrder, KeyRange range) {
        List<SortedTable> reversed = Arrays.asList(inOrder.clone());
        Collections.reverse(reversed);
        return new LevelIterator(reversed, range, true);
    }

    @Override
    public boolean next() throws IOException {
        if (closed) {
            throw new IllegalStateException("the cursor is closed");
        }
        while (true) {
            EntryCursor iterator = current;
            if (iterator != null) {
                if (iterator.next()) {
                    show(iterator);
                    return true;
                }
                current = null;
                ended = ended.plus(iterator.tally());
                iterator.close();
            }
            if (next == tables.size()) {
                return false;
            }
            SortedTable table = tables.get(next);
            current = descending ? table.descending(range) : table.ascending(range);
            next++; // advance last: if creating the cursor runs out of memory, a retry must not skip the table
        }
    }

    @Override
    public void close() throws IOException {
        closed = true;
        EntryCursor iterator = current; // kept so that tally() can compute its statistics lazily
        if (iterator != null) {
            iterator.close();
        }
    }

    @Override
    public ReadCounts tally() {
        EntryCursor iterator = current;
        return iterator == null ? ended : ended.plus(iterator.tally());
    }
}
