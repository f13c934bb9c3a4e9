package kvstore.course.compare;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import kvstore.bench.report.Sample;
import kvstore.bench.workload.ClosedLoop;
import kvstore.cluster.node.NodeClient;
import kvstore.cluster.v1.GroupStatus;
import kvstore.net.Login;

/**
 * Benchmarks the same puts and gets against two remote stores in alternating turns. For the production cluster and the
 * course's Raft, also explains the difference.
 */
final class SideBySide {
    private static final List<Integer> IN_FLIGHT = List.of(1, 16, 64);
    static final Duration TURN = Duration.ofMillis(500);

    private static final int KEYS = 64;
    private static final byte[] VALUE = "v".repeat(100).getBytes(UTF_8);

    private static final String REASONS = """

            How their designs differ:
              batched       The cluster's leader puts all waiting puts into one entry of the log. The lesson makes an entry of each.
              fsynced       So each node of the cluster fsyncs once for many puts. The lesson's nodes fsync once for each.
              side by side  The cluster's leader sends an entry while its own disk writes it. The lesson's leader fsyncs it first.
              pipelined     The lesson sends the next entry without waiting for an answer. The cluster has one in flight, and the
                            puts that arrive meanwhile share the next one.""";

    /** One of the two stores, with the duration of each measurement turn. */
    private record Side(ScratchKeys keys, Duration turn) {
        boolean isCluster() {
            return keys.client().engine().equals("cluster");
        }

        boolean isLesson() {
            return keys.client().engine().equals("raft");
        }

        /** Returns the number of log entries committed so far. */
        long entries() throws IOException {
            if (isLesson()) {
                return keys.client().stats().value("committed").orElse(0);
            }
            try (NodeClient node = new NodeClient(keys.address().split(",", 2)[0])) {
                return node.status(Duration.ofSeconds(10)).getGroupsList().stream()
                        .mapToLong(GroupStatus::getCommitted)
                        .sum();
            }
        }

        CompletableFuture<?> begin(boolean puts, int number) {
            byte[] key = key(number % KEYS);
            return puts
                    ? keys.putAsync(key, VALUE)
                    : keys.getAsync(key).thenAccept(value -> {
                        if (!Arrays.equals(value, VALUE)) {
                            throw new IllegalStateException(
                                    keys.address() + " has lost a value that it had acknowledged");
                        }
                    });
        }
    }

    private SideBySide() {}

    private static byte[] key(int number) {
        return String.valueOf(number).getBytes(UTF_8);
    }

    /**
     * Returns the result table and the explanation.
     *
     * @param ours the addresses of the first store
     * @param theirs the addresses of the second store
     */
    static List<String> compare(String ours, String theirs, int rounds, Duration turn)
            throws IOException, InterruptedException {
        try (ScratchKeys one = new ScratchKeys(ours, Login.NONE);
                ScratchKeys other = new ScratchKeys(theirs, Login.NONE)) {
            return compare(new Side(one, turn), new Side(other, turn), rounds);
        }
    }

    private static List<String> compare(Side ours, Side theirs, int rounds) throws IOException, InterruptedException {
        for (int number = 0; number < KEYS; number++) {
            ours.keys().put(key(number), VALUE);
            theirs.keys().put(key(number), VALUE);
        }
        boolean areKnown = ours.isCluster() && theirs.isLesson();
        List<String> lines = new ArrayList<>();
        lines.add(KEYS + " keys, values of " + VALUE.length + " bytes; " + rounds + (rounds == 1 ? " run" : " runs"));
        lines.add("each store has its server's settings, including durability");
        lines.add("");
        lines.add(String.format(Locale.ROOT, "%-20s %12s %12s %8s", "ops/s", "--connect", "--beside", "ratio"));
        for (boolean puts : List.of(true, false)) {
            for (int inFlight : IN_FLIGHT) {
                lines.add(line(ours, theirs, puts, inFlight, rounds));
            }
        }
        if (areKnown) {
            lines.add(String.format(
                    Locale.ROOT, "%-20s %12.1f %12.1f", "puts in an entry", putsInEntry(ours), putsInEntry(theirs)));
            lines.addAll(REASONS.lines().toList());
        }
        return lines;
    }

    private static String line(Side ours, Side theirs, boolean puts, int inFlight, int rounds)
            throws IOException, InterruptedException {
        double[] one = new double[rounds];
        double[] other = new double[rounds];
        for (int round = 0; round < rounds; round++) {
            one[round] = perSecond(ours, puts, inFlight);
            other[round] = perSecond(theirs, puts, inFlight);
        }
        double median = Sample.of(one).median().orElseThrow();
        double beside = Sample.of(other).median().orElseThrow();
        return String.format(
                Locale.ROOT,
                "%-20s %,12.0f %,12.0f %8.2f",
                (puts ? "puts, " : "gets, ") + inFlight + " in flight",
                median,
                beside,
                beside / median);
    }

    /** Measures the average number of puts per log entry at the highest concurrency. */
    private static double putsInEntry(Side side) throws IOException, InterruptedException {
        long before = side.entries();
        int inFlight = IN_FLIGHT.getLast();
        long begun = System.nanoTime();
        double puts = perSecond(side, true, inFlight) * (System.nanoTime() - begun) / 1e9;
        return puts / Math.max(1, side.entries() - before);
    }

    private static double perSecond(Side side, boolean puts, int inFlight) throws IOException, InterruptedException {
        AtomicInteger number = new AtomicInteger();
        try {
            return ClosedLoop.rate(inFlight, side.turn(), () -> side.begin(puts, number.getAndIncrement()));
        } catch (IllegalStateException e) {
            Throwable problem = Objects.requireNonNullElse(e.getCause(), e);
            throw new IOException(side.keys().address() + " has failed: " + problem.getMessage(), e);
        }
    }
}
