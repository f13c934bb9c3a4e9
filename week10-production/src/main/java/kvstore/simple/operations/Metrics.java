package kvstore.simple.operations;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import kvstore.simple.server.Command;
import kvstore.simple.server.Handler;
import kvstore.simple.server.Reply;

/** Counts and times the commands of the next handler. Reports the results in {@code INFO}, and to Prometheus. */
public final class Metrics implements Handler {
    private static final long[] BOUNDS_MICROS = {
        100, 250, 500, 1_000, 2_500, 5_000, 10_000, 25_000, 100_000, 250_000, 1_000_000, 10_000_000, Histogram.INFINITE
    };

    private static final Set<String> LABELS =
            Set.of("PING", "GET", "SET", "DEL", "INCR", "RANGE", "DBSIZE", "BACKUP", "RESTORE");

    private final Handler next;
    private final LongSupplier nanoTime;

    // Guarded by this handler's lock.
    private final Map<String, Long> commands = new TreeMap<>();
    private final Histogram latencyMicros = new Histogram(BOUNDS_MICROS);
    private long errors;

    /** @param nanoTime a clock like {@link System#nanoTime} */
    public Metrics(Handler next, LongSupplier nanoTime) {
        this.next = next;
        this.nanoTime = nanoTime;
    }

    @Override
    public Reply handle(Command command) throws IOException {
        return command.name().equals("INFO") ? new Reply.Bulk(info().getBytes(UTF_8)) : measure(command);
    }

    /** Executes a command without holding the lock, and counts it. A failure reply and an exception are both errors. */
    private Reply measure(Command command) throws IOException {
        // exercise week10/simple-metrics
        long start = nanoTime.getAsLong();
        boolean failed = true;
        try {
            Reply reply = next.handle(command);
            failed = reply instanceof Reply.Failure;
            return reply;
        } finally {
            count(command.name(), failed, (nanoTime.getAsLong() - start) / 1000);
        }
        // exercise ends
    }

    /** Updates all metrics. A name that is not in {@link #LABELS} is counted as {@code other}. */
    private synchronized void count(String name, boolean failed, long micros) {
        // exercise week10/simple-metrics
        commands.merge(LABELS.contains(name) ? name : "other", 1L, Long::sum);
        if (failed) {
            errors++;
        }
        latencyMicros.record(micros);
        // exercise ends
    }

    private synchronized String info() {
        StringBuilder text = new StringBuilder();
        commands.forEach((name, count) -> text.append("commands_" + name + ":" + count + "\r\n"));
        text.append("errors:" + errors + "\r\n");
        for (int percent : new int[] {50, 99}) {
            long bound = latencyMicros.percentile(percent);
            text.append("latency_p" + percent + "_micros:" + (bound == Histogram.INFINITE ? "inf" : bound) + "\r\n");
        }
        return text.toString();
    }

    /** Returns the metrics in the text format of Prometheus, whose unit of time is the second. */
    public synchronized String prometheus() {
        StringBuilder text = new StringBuilder();
        declare(text, "store_commands_total", "counter", "Completed commands.");
        commands.forEach(
                (name, count) -> text.append("store_commands_total{command=\"" + name + "\"} " + count + "\n"));
        declare(text, "store_errors_total", "counter", "Commands that failed.");
        text.append("store_errors_total " + errors + "\n");
        declare(text, "store_latency_seconds", "histogram", "The time to execute a command.");
        for (long bound : BOUNDS_MICROS) {
            String label = bound == Histogram.INFINITE ? "+Inf" : seconds(bound);
            text.append("store_latency_seconds_bucket{le=\"" + label + "\"} " + latencyMicros.countUpTo(bound) + "\n");
        }
        text.append("store_latency_seconds_sum " + seconds(latencyMicros.sum()) + "\n");
        text.append("store_latency_seconds_count " + latencyMicros.countUpTo(Histogram.INFINITE) + "\n");
        return text.toString();
    }

    private static void declare(StringBuilder text, String metric, String type, String help) {
        text.append("# HELP " + metric + " " + help + "\n# TYPE " + metric + " " + type + "\n");
    }

    private static String seconds(long micros) {
        return BigDecimal.valueOf(micros, 6).stripTrailingZeros().toPlainString();
    }
}
