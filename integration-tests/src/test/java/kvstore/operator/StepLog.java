package kvstore.operator;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A timestamped log of the steps on a cluster and their output. It is written to {@code target/operator-PID-1.txt} as
 * it happens; each later story gets the next number.
 */
final class StepLog {
    private static final AtomicInteger STORIES = new AtomicInteger();

    /** The number of trailing lines to report. More would bury the reason for a failure. */
    private static final int LAST_LINES = 20;

    private final Path file =
            Path.of("target", "operator-" + ProcessHandle.current().pid() + "-" + STORIES.incrementAndGet() + ".txt");
    private final List<String> lines = new ArrayList<>();
    private final long startedNanos = System.nanoTime();

    void add(String line) throws IOException {
        double seconds = (double) (System.nanoTime() - startedNanos) / TimeUnit.SECONDS.toNanos(1);
        lines.add(String.format(Locale.ROOT, "%6.1f s  %s", seconds, line));
        Files.writeString(file, lines.getLast() + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    /** Returns the last lines. */
    @Override
    public String toString() {
        List<String> last = lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size());
        return "the last of " + lines.size() + " lines of " + file + ":\n  " + String.join("\n  ", last);
    }
}
