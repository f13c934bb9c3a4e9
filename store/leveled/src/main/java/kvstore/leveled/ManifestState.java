package kvstore.leveled;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import kvstore.WriteBatch;
import kvstore.codec.OperationCursor;
import kvstore.sorted.RangeTombstones;

/**
 * The state that results from replaying a manifest's records. Immutable.
 *
 * @param tables the live tables, by number
 * @param nextLog the number of the first log whose memtable has not been flushed
 * @param lastOperation all operations up to this one are known to have been durable
 * @param hasLog if false, all operations are in the tables, and {@code lastOperation} is the last of them
 * @param ranges the range tombstones. They are not part of any edit; see {@link ManifestRanges}
 */
record ManifestState(
        Map<Long, ManifestEntry> tables, long nextLog, long lastOperation, boolean hasLog, RangeTombstones ranges) {
    static final ManifestState EMPTY = new ManifestState(Map.of(), 0, 0, true);

    private static final String NEXT_LOG = "next-log";
    private static final String LAST_OPERATION = "last-operation";
    private static final String LOG = "log";
    private static final String NO_LOG = "none";

    ManifestState {
        tables = Map.copyOf(tables);
    }

    /** Creates a state without range tombstones. */
    ManifestState(Map<Long, ManifestEntry> tables, long nextLog, long lastOperation, boolean hasLog) {
        this(tables, nextLog, lastOperation, hasLog, RangeTombstones.EMPTY);
    }

    /** Returns whether this is the state of a store that has never been written to. */
    boolean isUnused() {
        return tables.isEmpty() && nextLog == 0 && lastOperation == 0;
    }

    /** Returns the state with {@code removed} removed and {@code added} added or moved to another level. */
    ManifestState with(Collection<ManifestEntry> added, Collection<Long> removed) {
        Map<Long, ManifestEntry> after = new TreeMap<>(tables);
        after.keySet().removeAll(removed);
        added.forEach(entry -> after.put(entry.number(), entry));
        return new ManifestState(after, nextLog, lastOperation, hasLog, ranges);
    }

    ManifestState withTables(Map<Long, ManifestEntry> others) {
        return new ManifestState(others, nextLog, lastOperation, hasLog, ranges);
    }

    ManifestState withNextLog(long number) {
        return new ManifestState(tables, number, lastOperation, hasLog, ranges);
    }

    ManifestState withLastOperation(long operation) {
        return new ManifestState(tables, nextLog, operation, hasLog, ranges);
    }

    ManifestState withLog(boolean logged) {
        return new ManifestState(tables, nextLog, lastOperation, logged, ranges);
    }

    ManifestState withRanges(RangeTombstones tombstones) {
        return new ManifestState(tables, nextLog, lastOperation, hasLog, tombstones);
    }

    /**
     * Returns the log format version needed for this state. A program that only knows version 1 would report the
     * absence of a log as corruption.
     */
    int version() {
        return hasLog ? 1 : 2;
    }

    /** Returns the changes that transform {@code before} into this state. */
    WriteBatch changesSince(ManifestState before) {
        WriteBatch changes = new WriteBatch();
        before.tables.keySet().stream()
                .filter(number -> !tables.containsKey(number))
                .sorted()
                .forEach(number -> changes.delete(ManifestEntry.key(number)));
        new TreeMap<>(tables)
                .values().stream()
                        .filter(entry -> !entry.equals(before.tables.get(entry.number())))
                        .forEach(entry -> changes.put(entry.key(), entry.value()));
        if (nextLog != before.nextLog) {
            changes.put(bytes(NEXT_LOG), bytes(Long.toString(nextLog)));
        }
        if (lastOperation != before.lastOperation) {
            changes.put(bytes(LAST_OPERATION), bytes(Long.toString(lastOperation)));
        }
        if (hasLog && !before.hasLog) {
            changes.delete(bytes(LOG));
        } else if (!hasLog && before.hasLog) {
            changes.put(bytes(LOG), bytes(NO_LOG));
        }
        return changes;
    }

    /**
     * Applies the changes of one record. Returns empty if they are not valid manifest changes. The result has no range
     * tombstones, because the caller reads those separately.
     */
    Optional<ManifestState> after(OperationCursor changes) {
        Map<Long, ManifestEntry> after = new TreeMap<>(tables);
        long next = nextLog;
        long last = lastOperation;
        boolean logged = hasLog;
        while (changes.next()) {
            String key = text(changes.key());
            String value = text(changes.value());
            Optional<Long> number = ManifestEntry.numberOf(key);
            boolean deleted = switch (changes.kind()) {
                case PUT -> false;
                case DELETE -> true;
                case DELETE_RANGE -> throw changes.kind().unsupported(); // ManifestRanges reads such records
            };
            if (number.isPresent() && deleted) {
                after.remove(number.get());
            } else if (number.isPresent()) {
                Optional<ManifestEntry> entry = ManifestEntry.decode(number.get(), value);
                if (entry.isEmpty()) {
                    return Optional.empty();
                }
                after.put(number.get(), entry.get());
            } else if (key.equals(NEXT_LOG) && isNumber(value)) {
                next = Long.parseLong(value);
            } else if (key.equals(LAST_OPERATION) && isNumber(value)) {
                last = Long.parseLong(value);
            } else if (key.equals(LOG) && (deleted || value.equals(NO_LOG))) {
                logged = deleted;
            } else {
                return Optional.empty();
            }
        }
        return changes.malformed() ? Optional.empty() : Optional.of(new ManifestState(after, next, last, logged));
    }

    static boolean isNumber(String value) {
        return value.matches("0|[1-9][0-9]{0,17}");
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }
}
