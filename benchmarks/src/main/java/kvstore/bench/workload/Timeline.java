package kvstore.bench.workload;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The throughput of a workload, in total and per time slice. Operations are divided by the time during which any thread
 * was being timed. Adding the threads' own rates instead would count threads that took turns as if they ran in parallel.
 *
 * <p>The slice length doubles as needed to bound the number of slices. Not thread-safe.
 */
final class Timeline {
    private static final int MAX_SLICES = 256;
    private static final long FIRST_SLICE_NANOS = 500_000;

    private final double[] operations = new double[MAX_SLICES];
    private final List<Interval> timed = new ArrayList<>();
    private long sliceNanos = FIRST_SLICE_NANOS;

    /** Mutable, so that consecutive groups of a scan allocate nothing. */
    private static final class Interval {
        final long from;
        long to;

        Interval(long from, long to) {
            this.from = from;
            this.to = to;
        }
    }

    /** Records {@code count} operations spread evenly over an interval, in nanoseconds since the workload's start. */
    void add(long from, long to, int count) {
        long end = Math.max(to, from + 1); // a coarse clock may not have advanced
        makeRoomFor(end);
        spread(count, from, end, operations);
        append(timed, from, end);
    }

    private void spread(double amount, long from, long to, double[] slices) {
        for (long slice = from / sliceNanos; slice <= to / sliceNanos; slice++) {
            long within = Math.min(to, (slice + 1) * sliceNanos) - Math.max(from, slice * sliceNanos);
            slices[(int) slice] += amount * within / (to - from);
        }
    }

    /** Appends an interval, or extends the last one if the new one begins within it. */
    private static void append(List<Interval> intervals, long from, long to) {
        Interval last = intervals.isEmpty() ? null : intervals.getLast();
        if (last != null && last.from <= from && from <= last.to) {
            last.to = Math.max(last.to, to);
        } else {
            intervals.add(new Interval(from, to));
        }
    }

    /** Merges another thread's timeline into this one. */
    void add(Timeline other) {
        makeRoomFor(other.sliceNanos * MAX_SLICES - 1);
        other.makeRoomFor(sliceNanos * MAX_SLICES - 1);
        for (int slice = 0; slice < MAX_SLICES; slice++) {
            operations[slice] += other.operations[slice];
        }
        timed.addAll(other.timed);
    }

    private void makeRoomFor(long nanos) {
        while (nanos / sliceNanos >= MAX_SLICES) {
            for (int slice = 0; slice < MAX_SLICES; slice++) {
                operations[slice] = slice < MAX_SLICES / 2 ? pair(operations, slice) : 0;
            }
            sliceNanos *= 2;
        }
    }

    private static double pair(double[] values, int index) {
        return values[2 * index] + values[2 * index + 1];
    }

    double sliceMillis() {
        return sliceNanos / 1e6;
    }

    /** Returns the time during which at least one thread was being timed. */
    long busyNanos() {
        return union().stream().mapToLong(busy -> busy.to - busy.from).sum();
    }

    private List<Interval> union() {
        List<Interval> union = new ArrayList<>();
        timed.sort(Comparator.comparingLong(interval -> interval.from));
        timed.forEach(interval -> append(union, interval.from, interval.to));
        return union;
    }

    /** Returns each slice's throughput. Idle slices are -1, or omitted at the end. */
    List<Double> perSecond() {
        double[] busyNanos = new double[MAX_SLICES];
        union().forEach(busy -> spread((double) (busy.to - busy.from), busy.from, busy.to, busyNanos));
        int used = MAX_SLICES;
        while (used > 0 && busyNanos[used - 1] <= 0) {
            used--;
        }
        return IntStream.range(0, used)
                .mapToObj(slice -> busyNanos[slice] <= 0 ? -1 : operations[slice] / busyNanos[slice] * 1e9)
                .toList();
    }
}
