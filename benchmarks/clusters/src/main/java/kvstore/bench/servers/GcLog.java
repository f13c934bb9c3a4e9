package kvstore.bench.servers;

import java.util.OptionalDouble;
import java.util.regex.Pattern;

/** A part of a JVM's log with the tags in {@link #TAGS}. */
record GcLog(String text) {
    static final String TAGS = "gc,gc+cpu,safepoint";

    private static final Pattern PAUSE = Pattern.compile("Safepoint .* Total: (\\d+) ns");
    private static final Pattern CPU = Pattern.compile("User=([\\d.]+)s Sys=([\\d.]+)s");
    private static final Pattern HEAP_AFTER = Pattern.compile("->(\\d+)M");

    /** Returns the longest time for which the application's threads were stopped. */
    double longestPauseMillis() {
        return PAUSE.matcher(text)
                .results()
                .mapToDouble(pause -> Long.parseLong(pause.group(1)) / 1e6)
                .max()
                .orElseThrow(() -> new IllegalStateException("the log has no pause: " + text));
    }

    /** Returns the most CPU time of one pause, summed over all threads. ZGC does not log it. */
    OptionalDouble maxPauseCpuMillis() {
        return CPU.matcher(text)
                .results()
                .mapToDouble(cpu -> 1e3 * (Double.parseDouble(cpu.group(1)) + Double.parseDouble(cpu.group(2))))
                .max();
    }

    /** Returns the used heap after the last collection. */
    long heapMebibytes() {
        return HEAP_AFTER
                .matcher(text)
                .results()
                .mapToLong(heap -> Long.parseLong(heap.group(1)))
                .reduce((earlier, later) -> later)
                .orElseThrow(() -> new IllegalStateException("the log has no collection: " + text));
    }
}
