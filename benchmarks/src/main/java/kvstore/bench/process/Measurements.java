package kvstore.bench.process;

import java.util.LinkedHashMap;
import java.util.Map;
import kvstore.bench.workload.WorkloadRunner;

/**
 * The metrics of one store in one round, by name, such as {@code fillseq}, {@code fillseq.p999} or {@code diskBytes}. A
 * worker prints them as {@code name=number} lines.
 */
public record Measurements(Map<String, Double> metrics) {
    private static final String MARK = "figure ";

    public static Measurements empty() {
        return new Measurements(new LinkedHashMap<>());
    }

    public void add(String name, double metric) {
        metrics.put(name, metric);
    }

    /** Adds the metrics of another process for the same store and round, keeping existing values. */
    public void addMissing(Measurements other) {
        other.metrics.forEach(metrics::putIfAbsent);
    }

    public void add(String name, WorkloadRunner.Outcome outcome) {
        add(name, outcome.perSecond());
        add(name + ".p50", outcome.micros(50));
        add(name + ".p99", outcome.micros(99));
        add(name + ".p999", outcome.micros(99.9));
        add(name + ".allocated", outcome.allocated());
    }

    public void print() {
        metrics.forEach((name, metric) -> System.out.println(MARK + name + "=" + metric));
        System.out.flush();
    }

    /** Parses a line written by {@link #print}. Returns {@code false} for any other line. */
    public boolean take(String line) {
        if (!line.startsWith(MARK)) {
            return false;
        }
        int equals = line.lastIndexOf('=');
        add(line.substring(MARK.length(), equals), Double.parseDouble(line.substring(equals + 1)));
        return true;
    }
}
