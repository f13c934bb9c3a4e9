package kvstore.cluster.search;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.base.FileTree;
import kvstore.ports.FreePorts;

/** Runs schedules with consecutive seeds, several at a time, until one violates an invariant. Runs in its own JVM. */
final class Search {

    static final ExecutorService THREADS = Executors.newCachedThreadPool();

    /** A schedule mostly waits for timeouts, so as many run at once as the machine allows, within these limits. */
    private static final int MIN_PARALLEL = 3;

    private static final int MAX_PARALLEL = 32;

    private final Path directory;
    private final Pattern sought;
    private final Queue<Integer> freePorts = new ConcurrentLinkedQueue<>();
    private final AtomicInteger completed = new AtomicInteger();
    private final Map<Coverage, Long> counts = new ConcurrentHashMap<>();
    private final CompletableFuture<String> failure = new CompletableFuture<>();

    private Search(Path directory, Pattern sought) {
        this.directory = directory;
        this.sought = sought;
    }

    /**
     * Exits with 1 after a violation. The arguments are the first seed, the number of schedules, a scratch directory, and a
     * pattern for the violations that end the search.
     */
    public static void main(String[] arguments) throws InterruptedException {
        Search search = new Search(Path.of(arguments[2]), Pattern.compile(arguments[3]));
        search.runAll(Long.parseLong(arguments[0]), Integer.parseInt(arguments[1]));
        System.out.println(search.completed + " schedules from seed " + arguments[0]);
        System.out.println(search.failure.getNow(search.coverage()));
        Runtime.getRuntime().halt(search.failure.isDone() ? 1 : 0);
    }

    private void runAll(long firstSeed, int schedules) throws InterruptedException {
        int started = 0;
        while (completed.get() < schedules && !failure.isDone()) {
            int limit = MachineLoad.observe() ? MAX_PARALLEL : MIN_PARALLEL;
            if (started < schedules && started - completed.get() < limit) {
                long seed = firstSeed + started++;
                THREADS.execute(() -> run(seed));
            }
        }
    }

    private void run(long seed) {
        try {
            Integer reused = freePorts.poll();
            int firstPort = reused == null ? FreePorts.firstOf(2 * Group.NODES) : reused;
            Path files = directory.resolve(Long.toString(seed));
            Trace trace = new Schedule(seed, files, firstPort).run();
            trace.counts().forEach((state, count) -> counts.merge(state, count, Long::sum));
            if (trace.hasViolation()) {
                report(seed, trace); // a broken member may still use its ports and files
            } else {
                FileTree.delete(files);
                freePorts.add(firstPort);
            }
            completed.incrementAndGet();
        } catch (IOException | RuntimeException | Error e) {
            failure.complete("the search has failed: " + describe(e));
        }
    }

    private void report(long seed, Trace trace) throws IOException {
        Path file =
                Files.createDirectories(Path.of("target", "consensus-traces")).resolve(seed + ".txt");
        Files.writeString(file, trace.full());
        if (sought.matcher(trace.violation()).find()) {
            failure.complete(
                    "Violation with seed " + seed + ": " + trace.summary() + "All events: " + file.toAbsolutePath());
        } else {
            System.out.println("seed " + seed + " has another violation: "
                    + trace.violation().lines().findFirst().orElseThrow());
        }
    }

    private String coverage() {
        return Stream.of(Coverage.values())
                .map(state -> String.format(Locale.ROOT, "%9d  %s", counts.getOrDefault(state, 0L), state))
                .collect(Collectors.joining("\n"));
    }

    static String describe(Throwable failure) {
        StringWriter text = new StringWriter();
        failure.printStackTrace(new PrintWriter(text));
        return text.toString();
    }
}
