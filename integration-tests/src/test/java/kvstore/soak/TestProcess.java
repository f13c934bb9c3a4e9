package kvstore.soak;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.realworld.Totals;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/**
 * Runs a test as an experiment, in a separate process with the round's seed. Counts are parsed from its output.
 *
 * @param test a class name, or a JUnit method selector
 * @param heap the heap size, such as {@code 768m}
 * @param environment additional environment variables
 * @param properties system properties in addition to the seed
 * @param counted maps the words that follow numbers in the output to the names of their totals
 */
record TestProcess(
        String test,
        String heap,
        Map<String, String> environment,
        Map<String, String> properties,
        Map<String, String> counted)
        implements SoakExperiment.Trial {
    private static final String SKIPPED = "SKIPPED: ";

    /** Lines with this prefix are printed immediately and are not counted. */
    private static final String PROGRESS = "progress: ";

    /** Overrides the tests' timeouts, because a soak runs at low priority and may be suspended. */
    private static final long HOURS = 3;

    /** Runs an integration test class with the heap size that Maven gives it. */
    TestProcess(String test, Map<String, String> properties, Map<String, String> counted) {
        this(test, "768m", Map.of(), properties, counted);
    }

    /** Runs tests; the exit status reports whether all passed. */
    public static void main(String[] arguments) {
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(Stream.of(arguments)
                                        .map(test -> test.contains("#") ? selectMethod(test) : selectClass(test))
                                        .toList())
                                .configurationParameter("junit.jupiter.execution.timeout.mode", "disabled")
                                .build(),
                        listener);
        TestExecutionSummary summary = listener.getSummary();
        summary.printFailuresTo(new PrintWriter(System.out, true, UTF_8));
        System.out.println(summary.getTestsSucceededCount() + " tests passed");
        boolean well = summary.getTotalFailureCount() == 0
                && summary.getTestsFoundCount() > 0
                && summary.getTestsFoundCount()
                        == summary.getTestsSucceededCount()
                                + summary.getTestsAbortedCount()
                                + summary.getTestsSkippedCount();
        System.exit(well ? 0 : 1);
    }

    @Override
    public Totals run(long seed, Path scratch) throws IOException {
        Path output = scratch.resolve("output.txt");
        ProcessBuilder builder = new ProcessBuilder(command(seed, scratch))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().putAll(environment);
        Process process = builder.start();
        try {
            boolean ended = awaitEnd(process, output);
            String printed = withoutProgress(Files.readString(output));
            if (!ended || process.exitValue() != 0) {
                throw new AssertionError(test + (ended ? " failed: " : " hangs: ") + printed);
            }
            return count(printed);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for " + test, e);
        } finally {
            process.destroyForcibly();
        }
    }

    private static boolean awaitEnd(Process process, Path output) throws IOException, InterruptedException {
        long told = 0;
        long started = System.nanoTime();
        while (!process.waitFor(1, TimeUnit.SECONDS)) {
            List<String> progress = progress(Files.readString(output));
            progress.stream().skip(told).forEach(System.out::println);
            told = progress.size();
            if (System.nanoTime() - started > TimeUnit.HOURS.toNanos(HOURS)) {
                return false;
            }
        }
        return true;
    }

    /** Ignores an incomplete last line. */
    private static List<String> progress(String printed) {
        return printed.substring(0, printed.lastIndexOf('\n') + 1)
                .lines()
                .filter(line -> line.startsWith(PROGRESS))
                .toList();
    }

    private static String withoutProgress(String printed) {
        return printed.lines().filter(line -> !line.startsWith(PROGRESS)).collect(Collectors.joining("\n"));
    }

    private List<String> command(long seed, Path scratch) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx" + heap,
                "-Djava.io.tmpdir=" + scratch,
                "-Dkvstore.laboratory=true",
                "-Dkvstore.soak=true",
                "-Dkvstore.seed=" + seed));
        properties.forEach((name, value) -> command.add("-D" + name + "=" + value));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), TestProcess.class.getName(), test));
        return command;
    }

    /** Parses the totals from a test's output. The test must report either a count or that it was skipped. */
    private Totals count(String printed) {
        Totals totals = new Totals();
        printed.lines().filter(line -> line.startsWith(SKIPPED)).distinct().forEach(line -> {
            System.out.println(line);
            totals.add("skipped " + test.substring(test.lastIndexOf('.') + 1), 1);
        });
        counted.forEach((words, name) -> {
            Matcher numbers = Pattern.compile("(\\d+) " + Pattern.quote(words)).matcher(printed);
            numbers.results().forEach(number -> totals.add(name, Long.parseLong(number.group(1))));
        });
        if (totals.all().isEmpty()) {
            throw new AssertionError(
                    test + " has counted none of " + counted.values() + " in what it prints:\n" + printed);
        }
        return totals;
    }
}
