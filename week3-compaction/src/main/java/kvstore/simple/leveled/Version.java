package kvstore.simple.leveled;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import kvstore.simple.Bytes;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import org.jspecify.annotations.Nullable;

/**
 * An immutable arrangement of tables in levels, as in LevelDB. Tables on level 0 come from flushes, and may overlap.
 * On every other level, the key ranges are disjoint. Of two entries for a key, the one on the deeper level is older.
 */
final class Version {
    static final int LEVELS = 7;

    private static final Comparator<Table> NEWEST_FIRST =
            Comparator.comparingLong(Table::number).reversed();
    private static final Comparator<Table> BY_KEY = Comparator.comparing(Table::firstKey, Bytes::compare);

    private final List<List<Table>> levels;

    /** @throws IllegalArgumentException if a level does not exist, or tables overlap below level 0 */
    Version(List<Table> tables) {
        for (Table table : tables) {
            if (table.level() < 0 || table.level() >= LEVELS) {
                throw new IllegalArgumentException("there are only the levels 0 to " + (LEVELS - 1) + ": " + table);
            }
        }
        levels = IntStream.range(0, LEVELS)
                .mapToObj(level -> tables.stream()
                        .filter(table -> table.level() == level)
                        .sorted(level == 0 ? NEWEST_FIRST : BY_KEY)
                        .toList())
                .toList();
        for (List<Table> sorted : levels.subList(1, LEVELS)) {
            for (int i = 1; i < sorted.size(); i++) {
                if (sorted.get(i - 1).overlaps(sorted.get(i))) {
                    throw new IllegalArgumentException("tables overlap: " + sorted.subList(i - 1, i + 1));
                }
            }
        }
    }

    /** Returns the tables of a level: newest first on level 0, and in key order on the others. */
    List<Table> level(int level) {
        return levels.get(level);
    }

    /** Returns all tables, level by level. */
    List<Table> tables() {
        return levels.stream().flatMap(List::stream).toList();
    }

    /** Returns a new version in which some tables are replaced. */
    Version with(List<Table> removed, List<Table> added) {
        List<Table> tables = new ArrayList<>(tables());
        tables.removeAll(removed);
        tables.addAll(added);
        return new Version(tables);
    }

    /** Returns the key's newest entry, which may be a tombstone, or {@code null} if there is none. */
    @Nullable
    KeyValue get(byte[] key) throws IOException {
        // exercise week3/simple-levels
        List<Table> candidates = new ArrayList<>(level(0));
        for (int level = 1; level < LEVELS; level++) {
            List<Table> rest = tablesFrom(level(level), key);
            if (!rest.isEmpty()) {
                candidates.add(rest.getFirst());
            }
        }
        for (Table table : candidates) {
            KeyValue entry = table.get(key);
            if (entry != null) {
                return entry;
            }
        }
        return null;
        // exercise ends
    }

    /** Returns the sources of a merge, newest first: one for each table of level 0, and one for each other level. */
    List<EntryIterator> scans(byte[] from) {
        // exercise week3/simple-levels
        List<EntryIterator> sources = new ArrayList<>();
        level(0).forEach(table -> sources.add(table.file().scan(from)));
        for (int level = 1; level < LEVELS; level++) {
            sources.add(concatenate(tablesFrom(level(level), from).iterator(), from));
        }
        return sources;
        // exercise ends
    }

    /** Returns the tables of a sorted level whose last key is at least {@code key}, by binary search. */
    private static List<Table> tablesFrom(List<Table> sorted, byte[] key) {
        // exercise week3/simple-levels
        int low = 0;
        int high = sorted.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (Bytes.compare(sorted.get(middle).lastKey(), key) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return sorted.subList(low, sorted.size());
        // exercise ends
    }

    /** Scans disjoint tables one after the other, each from the key {@code from} on. */
    private static EntryIterator concatenate(Iterator<Table> tables, byte[] from) {
        // exercise week3/simple-levels
        return new EntryIterator() {
            private EntryIterator current = EntryIterator.of(List.of());

            @Override
            public @Nullable KeyValue next() throws IOException {
                KeyValue entry = current.next();
                while (entry == null && tables.hasNext()) {
                    current = tables.next().file().scan(from);
                    entry = current.next();
                }
                return entry;
            }
        };
        // exercise ends
    }
}
