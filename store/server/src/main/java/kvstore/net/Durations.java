package kvstore.net;

import java.util.concurrent.atomic.LongAdder;
import java.util.stream.DoubleStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** A latency histogram with fixed buckets. Recording costs a few nanoseconds. Thread-safe. */
public final class Durations {
    /** The upper bounds of the buckets; one more bucket is unbounded. */
    private static final long[] BOUNDS_MICROS = {
        100,
        250,
        500,
        1_000,
        2_500,
        5_000,
        10_000,
        25_000,
        50_000,
        100_000,
        250_000,
        500_000,
        1_000_000,
        2_500_000,
        10_000_000
    };

    private static final int NANOS_IN_MICRO = 1_000;

    private final LongAdder[] counts =
            Stream.generate(LongAdder::new).limit(BOUNDS_MICROS.length + 1L).toArray(LongAdder[]::new);
    private final LongAdder sumNanos = new LongAdder();

    /** Records and returns the nanoseconds elapsed since the given {@link System#nanoTime}. */
    public long addSince(long nanoTime) {
        long nanos = System.nanoTime() - nanoTime;
        int bucket = 0;
        while (bucket < BOUNDS_MICROS.length && nanos > BOUNDS_MICROS[bucket] * NANOS_IN_MICRO) {
            bucket++;
        }
        counts[bucket].increment();
        sumNanos.add(nanos);
        return nanos;
    }

    /** Returns the upper bound of each bucket; the last is infinite. */
    public static double[] boundsSeconds() {
        return DoubleStream.concat(
                        LongStream.of(BOUNDS_MICROS).mapToDouble(micros -> micros / 1e6),
                        DoubleStream.of(Double.POSITIVE_INFINITY))
                .toArray();
    }

    /** Returns the count of each bucket. */
    public long[] counts() {
        return Stream.of(counts).mapToLong(LongAdder::sum).toArray();
    }

    public double sumSeconds() {
        return sumNanos.sum() / 1e9;
    }
}
