package kvstore.lsm;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import kvstore.KeyRange;
import kvstore.codec.OperationCursor;
import kvstore.codec.Operations;
import org.jspecify.annotations.Nullable;

/**
 * A cache of key ranges that contain only tombstones, so that an ascending scan can start after them. Without it, a
 * queue that takes the first key of a scan would iterate over every key that it has ever deleted.
 *
 * <p>A scan cannot vouch for a range alone, because a key may have been put since the scan's sequence number. So a
 * range is cached in two steps. A scan that skips many tombstones <em>proposes</em> the range, and from then on each
 * put in the range truncates it. A later scan that sees all earlier writes <em>confirms</em> the part that it found
 * empty.
 *
 * <p>Invariant: a run contains no key that was put after its sequence number and is visible. A confirmed run also had
 * no live key at that sequence number, and therefore has none at any later one.
 *
 * <p><b>Threads.</b> Thread-safe. The commit leader writes {@link #assigned} and then reads {@link #runs}; a proposing
 * scan does the opposite. Either the leader sees the run, or the run's sequence number includes the leader's group.
 */
final class DeletedRuns {
    /** Skipping fewer tombstones is cheaper than maintaining a run. */
    static final int MIN_TOMBSTONES = 32;

    /** Every put is compared with every run, so the oldest runs are evicted. */
    private static final int MAX_RUNS = 16;

    private static final byte[] FIRST_KEY = {};

    private final OperationCursor operation = new OperationCursor();
    private volatile List<Run> runs = List.of();

    /** The sequence number of the last operation that is visible or being committed. */
    private volatile long assigned;

    /** The keys from {@code from}, inclusive, to {@code to}, exclusive; {@code null} means no upper bound. */
    private static final class Run {
        final byte[] from;
        final byte @Nullable [] to;
        final long sequence;
        final boolean confirmed;

        Run(byte[] from, byte @Nullable [] to, long sequence, boolean confirmed) {
            this.from = from;
            this.to = to;
            this.sequence = sequence;
            this.confirmed = confirmed;
        }

        boolean contains(byte[] bytes, int start, int end) {
            return Arrays.compareUnsigned(bytes, start, end, from, 0, from.length) >= 0
                    && (to == null || Arrays.compareUnsigned(bytes, start, end, to, 0, to.length) < 0);
        }

        boolean contains(byte[] key) {
            return contains(key, 0, key.length);
        }
    }

    /**
     * Truncates the runs at the keys that a group puts. The commit leader calls this before the group is visible.
     *
     * @param previous the sequence number of the last operation before the group
     */
    void writing(List<Operations> group, long previous) {
        long last = previous;
        for (int i = 0; i < group.size(); i++) {
            last += group.get(i).count();
        }
        assigned = last;
        if (runs.isEmpty()) {
            return;
        }
        for (Operations batch : group) {
            operation.reset(batch);
            while (operation.next()) {
                if (operation.kind() == Operations.Kind.PUT && isInRun(operation)) {
                    truncate(operation.key());
                }
            }
        }
    }

    private boolean isInRun(OperationCursor put) {
        List<Run> known = runs;
        for (int i = 0; i < known.size(); i++) {
            if (known.get(i).contains(put.bytes(), put.keyOffset(), put.keyOffset() + put.keyLength())) {
                return true;
            }
        }
        return false;
    }

    private synchronized void truncate(byte[] key) {
        runs = runs.stream()
                .filter(run -> !Arrays.equals(run.from, key))
                .map(run -> run.contains(key) ? new Run(run.from, key, run.sequence, run.confirmed) : run)
                .toList();
    }

    /** Returns the range without its leading keys that are known to be deleted at a visible sequence number. */
    KeyRange trim(KeyRange range, long sequence) {
        for (Run run : runs) {
            if (run.confirmed && run.sequence <= sequence && run.contains(start(range))) {
                byte[] next = min(run.to, range.to());
                return next == null ? KeyRange.of(FIRST_KEY, FIRST_KEY) : KeyRange.of(next, range.to());
            }
        }
        return range;
    }

    /**
     * Records that a scan at a sequence number found no live key before {@code firstLive}, and confirms or proposes a
     * run.
     *
     * @param firstLive {@code null} if the range had no live key
     */
    synchronized void scanned(KeyRange range, long sequence, byte @Nullable [] firstLive) {
        byte[] from = start(range);
        byte[] to = min(firstLive, range.to());
        Run proposed = runs.stream()
                .filter(run -> !run.confirmed && Arrays.equals(run.from, from))
                .findFirst()
                .orElse(null);
        if (proposed == null) {
            replace(new Run(from, to, Long.MAX_VALUE, false)); // published before assigned is read
            replace(new Run(from, to, assigned, false));
        } else if (proposed.sequence <= sequence) {
            replace(new Run(from, min(to, proposed.to), sequence, true));
        }
    }

    /** Adds a run in place of the proposed run with its start. A confirmed run also replaces the confirmed one. */
    private void replace(Run added) {
        List<Run> after = new ArrayList<>(runs);
        after.removeIf(run -> Arrays.equals(run.from, added.from) && (added.confirmed || !run.confirmed));
        after.add(0, added);
        runs = List.copyOf(after.subList(0, Math.min(after.size(), MAX_RUNS)));
    }

    private static byte[] start(KeyRange range) {
        byte[] from = range.from();
        return from == null ? FIRST_KEY : from;
    }

    /** Returns the lower of two upper bounds. */
    private static byte @Nullable [] min(byte @Nullable [] one, byte @Nullable [] other) {
        return one == null || (other != null && Arrays.compareUnsigned(other, one) < 0) ? other : one;
    }
}
