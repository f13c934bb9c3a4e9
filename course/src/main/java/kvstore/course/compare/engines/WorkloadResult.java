package kvstore.course.compare.engines;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.zip.DataFormatException;
import org.HdrHistogram.Histogram;

/**
 * The results of one workload for one contender in one run.
 *
 * @param figure the name of the workload or of a part of it, such as {@code readwhilewriting.writer}
 * @param begunAtMillis the wall-clock start time since the epoch
 * @param wallMillis the elapsed time, including preparing and checking steps
 * @param perSecond throughput while any thread was being timed; for {@code readseq}, in key-value pairs
 * @param allocated heap bytes allocated per operation
 * @param percentiles latency percentiles in µs, by name; empty if operations are not timed individually
 * @param histogram the latency histogram in ns, in HdrHistogram's encoding
 * @param sliceMillis the length of one slice of {@code timeline}
 * @param timeline throughput per time slice; -1 if no thread was busy
 * @param marks the background events during the workload
 * @param before the engine's statistics at the start
 * @param after the engine's statistics at the end
 * @param collectorMillis the time spent in garbage collection
 * @param putBytes the size of the keys and values written
 */
record WorkloadResult(
        String figure,
        long operations,
        double begunAtMillis,
        double wallMillis,
        double perSecond,
        double allocated,
        Map<String, Double> percentiles,
        String histogram,
        double sliceMillis,
        List<Double> timeline,
        List<EventMarker> marks,
        Map<String, Long> before,
        Map<String, Long> after,
        double collectorMillis,
        long putBytes,
        long wrong) {
    /** The reported percentiles, by name. */
    static final Map<String, Double> TOLD =
            new java.util.TreeMap<>(Map.of("p50", 50.0, "p90", 90.0, "p99", 99.0, "p99.9", 99.9, "p99.99", 99.99));

    private static final String MAX = "max";

    WorkloadResult {
        timeline = List.copyOf(timeline);
        marks = List.copyOf(marks);
    }

    WorkloadResult withMarks(List<EventMarker> others) {
        return new WorkloadResult(
                figure,
                operations,
                begunAtMillis,
                wallMillis,
                perSecond,
                allocated,
                percentiles,
                histogram,
                sliceMillis,
                timeline,
                others,
                before,
                after,
                collectorMillis,
                putBytes,
                wrong);
    }

    /** Returns the current time in fractional milliseconds since the epoch. */
    static double clockMillis() {
        Instant now = Instant.now();
        return now.getEpochSecond() * 1e3 + now.getNano() / 1e6;
    }

    boolean isTimedByOperation() {
        return !percentiles.isEmpty();
    }

    Histogram nanos() {
        try {
            return Histogram.decodeFromCompressedByteBuffer(
                    ByteBuffer.wrap(Base64.getDecoder().decode(histogram)), 0);
        } catch (DataFormatException e) {
            throw new IllegalArgumentException("no histogram: figure=" + figure, e);
        }
    }

    static String encoded(Histogram nanos) {
        ByteBuffer buffer = ByteBuffer.allocate(nanos.getNeededByteBufferCapacity());
        int length = nanos.encodeIntoCompressedByteBuffer(buffer);
        return Base64.getEncoder().encodeToString(Arrays.copyOf(buffer.array(), length));
    }

    /** Returns the latency percentiles in microseconds, or an empty map if no operation was timed. */
    static Map<String, Double> percentiles(Histogram nanos) {
        Map<String, Double> micros = new java.util.LinkedHashMap<>();
        if (nanos.getTotalCount() > 0) {
            TOLD.forEach((name, percentile) -> micros.put(name, nanos.getValueAtPercentile(percentile) / 1e3));
            micros.put(MAX, nanos.getMaxValue() / 1e3);
        }
        return micros;
    }
}
