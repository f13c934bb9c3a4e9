package kvstore.bench.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * Measures the CPU use of other programs: total busy time minus that of this process and its terminated children. Linux
 * only; elsewhere it reports 0.
 */
public final class ExternalCpuLoad {
    /** The maximum CPU share of other programs at which results may be published. */
    private static final double MAX = 0.1;

    private static final long LOOK_SECONDS = 5;

    private static final Path MACHINE = Path.of("/proc/stat");
    private static final Path PROCESS = Path.of("/proc/self/stat");

    private final Ticks begin;

    private ExternalCpuLoad(Ticks begin) {
        this.begin = begin;
    }

    /** CPU times in kernel ticks since boot. */
    record Ticks(long all, long busy, long own) {
        /** Returns the fraction of CPU time that other programs have used since {@code before}. */
        double othersSince(Ticks before) {
            long others = busy - before.busy - (own - before.own);
            return all == before.all ? 0 : Math.max(0, (double) others / (all - before.all));
        }

        /**
         * Parses the CPU times.
         *
         * @param machine the first line of {@code /proc/stat}: user, nice, system, idle, iowait, irq, softirq, steal
         * @param process the only line of {@code /proc/self/stat}, whose second field may contain spaces
         */
        static Ticks parse(String machine, String process) {
            long[] times = Arrays.stream(machine.trim().split(" +", -1))
                    .skip(1)
                    .limit(8)
                    .mapToLong(Long::parseLong)
                    .toArray();
            long all = Arrays.stream(times).sum();
            String[] fields = process.substring(process.lastIndexOf(')') + 2).split(" ", -1);
            long own = Arrays.stream(fields, 11, 15).mapToLong(Long::parseLong).sum();
            return new Ticks(all, all - times[3] - times[4], own);
        }
    }

    /** Starts measuring. */
    public static ExternalCpuLoad since() throws IOException {
        return new ExternalCpuLoad(now());
    }

    /**
     * Measures for a few seconds and checks that the machine is idle.
     *
     * @throws IOException if the machine is too busy to publish results
     */
    public static void requireNone() throws IOException {
        ExternalCpuLoad work = since();
        try {
            TimeUnit.SECONDS.sleep(LOOK_SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
        work.require();
    }

    /** Returns the fraction of all processors that other programs have used since measuring started. */
    public double share() throws IOException {
        return now().othersSince(begin);
    }

    /**
     * Checks the CPU use of other programs since measuring started.
     *
     * @throws IOException if other programs used too much CPU time
     */
    public void require() throws IOException {
        double share = share();
        if (share > MAX) {
            throw new IOException(String.format(
                    Locale.ROOT,
                    "the machine is busy: other programs use %.0f %% of its processors, and at most %.0f %% are allowed for"
                            + " published results; stop them, and run it again",
                    100 * share,
                    100 * MAX));
        }
    }

    private static Ticks now() throws IOException {
        return Files.isReadable(MACHINE) && Files.isReadable(PROCESS)
                ? Ticks.parse(
                        Files.readAllLines(MACHINE).get(0),
                        Files.readString(PROCESS).trim())
                : new Ticks(0, 0, 0);
    }
}
