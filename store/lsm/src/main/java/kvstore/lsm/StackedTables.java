package kvstore.lsm;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import kvstore.KeyRange;
import kvstore.explain.Place;
import kvstore.explain.Trace;
import kvstore.sorted.EntryCursor;
import kvstore.sorted.TracedCursor;
import kvstore.watch.StorePicture;
import org.jspecify.annotations.Nullable;

/**
 * A stack of tables, each newer than all below it. Table <i>n</i> was flushed from log <i>n</i>, and the numbers have
 * no gaps.
 *
 * @param newestFirst the tables, any of which may share keys
 */
record StackedTables(List<TableHandle> newestFirst) implements TableSet {
    StackedTables {
        newestFirst = List.copyOf(newestFirst);
    }

    /** Returns a set with the given table added as the newest. */
    StackedTables with(TableHandle table) {
        List<TableHandle> more = new ArrayList<>(newestFirst.size() + 1);
        more.add(table);
        more.addAll(newestFirst);
        return new StackedTables(more);
    }

    @Override
    public byte @Nullable [] get(byte[] key, @Nullable Trace trace) throws IOException {
        byte[] answer = null;
        for (int i = 0; answer == null && i < newestFirst.size(); i++) {
            answer = newestFirst.get(i).table().get(key, trace);
        }
        return answer;
    }

    @Override
    public void addCursors(KeyRange range, boolean descending, List<EntryCursor> iterators, @Nullable Trace trace) {
        for (TableHandle handle : newestFirst) {
            iterators.add(TracedCursor.of(handle.table(), Place.NO_LEVEL, range, descending, trace));
        }
    }

    @Override
    public Collection<Long> numbers() {
        return newestFirst.stream().map(TableHandle::number).toList();
    }

    @Override
    public long nextLog() {
        return newestFirst.size();
    }

    @Override
    public int count() {
        return newestFirst.size();
    }

    @Override
    public long bytes() {
        return newestFirst.stream()
                .mapToLong(handle -> handle.table().sizeBytes())
                .sum();
    }

    @Override
    public long entries() {
        return newestFirst.stream()
                .mapToLong(handle -> handle.table().entries())
                .sum();
    }

    @Override
    public List<StorePicture.TablePart> picture() {
        return newestFirst.stream()
                .map(handle -> handle.picture(StorePicture.NO_LEVEL))
                .toList();
    }

    @Override
    public void retain() {
        newestFirst.forEach(TableHandle::retain);
    }

    @Override
    public void release() {
        newestFirst.forEach(TableHandle::release);
    }
}
