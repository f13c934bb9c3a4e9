package kvstore.lsm;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import kvstore.KeyRange;
import kvstore.codec.OperationCursor;
import kvstore.codec.Operations;

/**
 * A cache of key ranges that contain only tombstones, so that a scan can seek past them. Without it, a queue that takes
 * the first or last key of a range would iterate over every key that it has ever deleted.
 *
 * <p>One scan cannot prove that a range is empty, because a key may have been put since the scan's sequence number. So
 * a range is cached in two steps. A scan that skips many tombstones <em>proposes</em> the range, and from then on each
 * put removes its key from it. A later scan that sees all earlier writes <em>confirms</em> the part that it found empty.
 *
 * <p>Invariants: the runs are sorted and disjoint. A run contains no key that was put after its version and is visible.
 * A confirmed run also had no live key at that version, and therefore has none at any later one.
 *
 * <p><b>Threads.</b> Thread-safe. The commit leader writes {@link #assigned} and then reads {@link #runs}; a proposing
 * scan does the opposite. Either the leader sees the run, or the run's version includes the leader's group.
 */
final class DeletedRuns {
    /** Bounds the heap usage, and the array that each update copies. Enough for a few thousand runs. */
    private static final int MAX_BYTES = 512 << 10;

    private static final int RUN_OVERHEAD_BYTES = 96;

    /** After this many puts, the parts of a run are dropped instead of split, so that a bulk load is not slowed. */
    private static final int MAX_SPLITS = 256;

    private static final byte[] START = {};

    /** The bound after all keys, recognized by its identity. */
    private static final byte[] END = {};

    private final OperationCursor operation = new OperationCursor();

    /** Copied on write. */
    private volatile Run[] runs = {};

    /** The sequence number of the last operation that is visible or being committed. */
    private volatile long assigned;

    /** The estimated heap usage of the runs. Guarded by this. */
    private long bytes;

    /**
     * The position of a {@link LsmReadPoint} in the store's history. The sequence number alone is not enough: a compaction
     * removes expired and filtered keys without a write, and older views still contain them.
     */
    record Version(long sequence, long generation) {
        boolean includes(Version other) {
            return sequence >= other.sequence && generation >= other.generation;
        }
    }

    /**
     * The keys from {@code from}, inclusive, to {@code to}, exclusive.
     *
     * @param splits shared by all parts of a split run
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Run(byte[] from, byte[] to, Version since, boolean confirmed, AtomicInteger splits) {
        Run(byte[] from, byte[] to, Version since, boolean confirmed) {
            this(from, to, since, confirmed, new AtomicInteger());
        }

        /** Returns the part between two bounds, which may be empty. */
        Run part(byte[] lower, byte[] upper) {
            return new Run(max(from, lower), min(to, upper), since, confirmed, splits);
        }

        boolean isEmpty() {
            return compare(from, to) >= 0;
        }

        int bytes() {
            return RUN_OVERHEAD_BYTES + from.length + to.length;
        }
    }

    /**
     * Removes the keys that a group puts from the runs. The commit leader calls this before the group is visible.
     *
     * @param previous the sequence number of the last operation before the group
     */
    void writing(List<Operations> group, long previous) {
        long last = previous;
        for (int i = 0; i < group.size(); i++) {
            last += group.get(i).count();
        }
        assigned = last;
        if (runs.length == 0) {
            return;
        }
        for (Operations batch : group) {
            operation.reset(batch);
            while (operation.next()) {
                if (operation.kind() == Operations.Kind.PUT) {
                    byte[] key = operation.key();
                    if (indexOf(runs, key) >= 0) {
                        split(key);
                    }
                }
            }
        }
        operation.release();
    }

    private synchronized void split(byte[] key) {
        int index = indexOf(runs, key);
        if (index >= 0) {
            Run run = runs[index];
            List<Run> parts = run.splits().incrementAndGet() > MAX_SPLITS
                    ? List.of()
                    : List.of(run.part(START, key), run.part(successor(key), END));
            replace(index, index + 1, parts);
            evict();
        }
    }

    /**
     * Returns the range without the keys that a scan would visit first and that are known to be deleted at its version.
     */
    @SuppressWarnings("ReferenceEquality") // END is a sentinel
    KeyRange trim(KeyRange range, boolean descending, Version reader) {
        Run[] known = runs;
        if (known.length == 0) {
            return range;
        }
        byte[] from = Objects.requireNonNullElse(range.from(), START);
        byte[] to = Objects.requireNonNullElse(range.to(), END);
        int first = descending ? countStartingBefore(known, to) - 1 : indexOf(known, from);
        int index = first;
        for (; index >= 0 && index < known.length; index += descending ? -1 : 1) {
            Run run = known[index];
            boolean gap = descending ? compare(run.to(), to) < 0 : compare(from, run.from()) < 0;
            if (gap || !run.confirmed() || !reader.includes(run.since())) {
                break;
            } else if (descending) {
                to = run.from();
            } else {
                from = run.to();
            }
        }
        if (index == first) {
            return range;
        }
        return compare(from, to) >= 0 ? KeyRange.of(START, START) : KeyRange.of(from, to == END ? null : to);
    }

    /** Records that a scan found no live key in a range: confirms the runs in it, and proposes the rest. */
    synchronized void scanned(KeyRange empty, Version reader) {
        byte[] from = Objects.requireNonNullElse(empty.from(), START);
        byte[] to = Objects.requireNonNullElse(empty.to(), END);
        Version unknown = new Version(Long.MAX_VALUE, 0);
        int first = Math.max(0, countStartingBefore(runs, from) - 1);
        int end = countStartingBefore(runs, to);
        List<Run> updated = new ArrayList<>();
        byte[] covered = from;
        // Merging before confirming keeps the newest part separate, so slightly older snapshots still skip the rest.
        for (Run run : merged(Arrays.asList(runs).subList(first, end))) {
            updated.add(new Run(covered, run.from(), unknown, false));
            if (run.confirmed() || !reader.includes(run.since())) {
                updated.add(run);
            } else {
                updated.add(run.part(START, from));
                updated.add(new Run(max(from, run.from()), min(to, run.to()), reader, true));
                updated.add(run.part(to, END));
            }
            covered = max(covered, run.to());
        }
        updated.add(new Run(covered, to, unknown, false));
        end = replace(first, end, updated); // published before assigned is read
        Version proposed = new Version(assigned, 0);
        updated.replaceAll(run -> run.since().equals(unknown) ? new Run(run.from(), run.to(), proposed, false) : run);
        replace(first, end, updated);
        evict();
    }

    /** Joins adjacent confirmed runs. */
    private static List<Run> merged(List<Run> sorted) {
        List<Run> merged = new ArrayList<>();
        for (Run run : sorted) {
            Run last = merged.isEmpty() ? null : merged.getLast();
            if (last != null && last.confirmed() && run.confirmed() && compare(last.to(), run.from()) == 0) {
                Version later = run.since().includes(last.since()) ? run.since() : last.since();
                merged.set(merged.size() - 1, new Run(last.from(), run.to(), later, true));
            } else {
                merged.add(run);
            }
        }
        return merged;
    }

    /** Replaces the runs between two indexes with the non-empty replacements, and returns the index after those. */
    private int replace(int first, int end, List<Run> replacements) {
        Run[] before = runs;
        Run[] added = replacements.stream().filter(run -> !run.isEmpty()).toArray(Run[]::new);
        Run[] after = Arrays.copyOf(before, before.length - (end - first) + added.length);
        System.arraycopy(added, 0, after, first, added.length);
        System.arraycopy(before, end, after, first + added.length, before.length - end);
        bytes += Arrays.stream(added).mapToLong(Run::bytes).sum()
                - Arrays.stream(before, first, end).mapToLong(Run::bytes).sum();
        runs = after;
        return first + added.length;
    }

    /** Drops the older half of the runs until the cache is within its limit. */
    private void evict() {
        while (bytes > MAX_BYTES) {
            List<Run> newer = Arrays.stream(runs)
                    .sorted(Comparator.comparingLong(run -> run.since().sequence()))
                    .skip((runs.length + 1) / 2)
                    .sorted(Comparator.comparing(Run::from, DeletedRuns::compare))
                    .toList();
            replace(0, runs.length, newer);
        }
    }

    /** Returns the index of the run that contains the key, or -1. */
    private static int indexOf(Run[] sorted, byte[] key) {
        int next = countStartingBefore(sorted, key);
        if (next < sorted.length && compare(sorted[next].from(), key) == 0) {
            return next;
        }
        return next > 0 && compare(key, sorted[next - 1].to()) < 0 ? next - 1 : -1;
    }

    private static int countStartingBefore(Run[] sorted, byte[] bound) {
        int low = 0;
        int high = sorted.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (compare(sorted[middle].from(), bound) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Returns the smallest key after the given one. */
    static byte[] successor(byte[] key) {
        return Arrays.copyOf(key, key.length + 1);
    }

    @SuppressWarnings("ReferenceEquality") // END is a sentinel
    private static int compare(byte[] one, byte[] other) {
        return one == END || other == END
                ? Boolean.compare(one == END, other == END)
                : Arrays.compareUnsigned(one, other);
    }

    private static byte[] min(byte[] one, byte[] other) {
        return compare(one, other) <= 0 ? one : other;
    }

    private static byte[] max(byte[] one, byte[] other) {
        return compare(one, other) >= 0 ? one : other;
    }
}
