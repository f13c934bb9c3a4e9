package kvstore.course.learn;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs tests in a forked JVM, which isolates the caller from anything they do, including infinite loops. The JVM runs
 * {@code kvstore.fork.ForkedTests} from test-support, which must be on the class path along with JUnit.
 *
 * @param classPath the class path of the tests, in search order
 * @param workingDirectory the JVM's working directory; the module directory for tests that read repository files
 * @param limit the timeout for one test invocation
 * @param properties system properties for the JVM, as {@code name=value}
 */
public record TestRun(List<Path> classPath, Path workingDirectory, Duration limit, List<String> properties) {
    /** Skips the assertions on message text and tuning constants, which a student is free to choose. */
    static final String GRADING = "-Dkvstore.learn.grading=true";

    /** Begins the property by which Maven, too, tells a test where to leave files. */
    static final String BASE_DIRECTORY = "basedir=";

    private static final String MAIN = "kvstore.fork.ForkedTests";
    private static final int LINES_OF_TROUBLE = 20;

    /**
     * After this many timeouts, the remaining tests are skipped: one infinite loop usually affects many tests. A single
     * deadlock suffices, because a busy machine cannot cause it.
     */
    private static final int MAX_TIMEOUTS = 2;

    /** After this many tests have terminated their JVM, the remaining tests are skipped. */
    private static final int MAX_LOST = 4;

    public TestRun {
        classPath = List.copyOf(classPath);
        properties = List.copyOf(properties);
    }

    /** Creates a run without additional system properties. */
    public TestRun(List<Path> classPath, Path workingDirectory, Duration limit) {
        this(classPath, workingDirectory, limit, List.of());
    }

    TestRun with(List<String> more) {
        return new TestRun(
                classPath,
                workingDirectory,
                limit,
                Stream.concat(properties.stream(), more.stream()).toList());
    }

    /** Returns a run with the given directories first on its class path. */
    TestRun shadowedBy(List<Path> classes) {
        return new TestRun(
                Stream.concat(classes.stream(), classPath.stream()).toList(), workingDirectory, limit, properties);
    }

    /** The state reported by the forked JVMs so far. {@code lost} holds the tests that terminated their JVM. */
    private static final class Hearing {
        private final Map<String, TestResult> verdicts = new LinkedHashMap<>();
        private final Set<String> planned = new LinkedHashSet<>();
        private final List<TestResult> lost = new ArrayList<>();
        private final List<String> budgets = new ArrayList<>();
        private @Nullable String running;
        private @Nullable TestResult last;
        private String output = "";
        private int timeouts;
        private boolean deadlocked;
        private boolean done;
    }

    /** Receives test events as they occur. */
    @FunctionalInterface
    public interface Listener {
        void judged(TestResult verdict);

        /** A test has been running for 10 s. */
        default void takesLong(String test) {}
    }

    /**
     * Runs tests and returns their verdicts in execution order.
     *
     * @param tests class names, or methods as {@code class#method}
     * @param listener notified of each verdict immediately
     */
    public List<TestResult> of(Collection<String> tests, Listener listener) throws IOException, InterruptedException {
        Hearing hearing = new Hearing();
        while (!hearing.done && !tests.isEmpty()) {
            int before = hearing.verdicts.size();
            String trouble = runRest(tests, hearing, listener);
            if (!hearing.done && hearing.running != null) {
                hear(
                        hearing,
                        new TestResult(
                                hearing.running, TestResult.Outcome.RED, "the test terminated the JVM\n" + trouble),
                        listener);
            }
            if (!hearing.done && hearing.verdicts.size() == before) {
                throw new IOException(
                        "the tests could not be run: " + (trouble.isEmpty() ? "the JVM exited" : trouble));
            }
            if (!hearing.done && hearing.last != null) {
                hearing.lost.add(hearing.last);
            }
            if (hearing.lost.size() == MAX_LOST || hearing.timeouts == MAX_TIMEOUTS || hearing.deadlocked) {
                giveUp(hearing, listener);
            }
        }
        return List.copyOf(hearing.verdicts.values());
    }

    private static void giveUp(Hearing hearing, Listener listener) {
        TestResult first = hearing.lost.get(0);
        String cause = hearing.lost.size() == 1
                ? "an earlier test is blocked: "
                : hearing.lost.size() + " earlier tests timed out or terminated the JVM\nthe first of them: ";
        String reason = "skipped: " + cause + first.test() + "\n" + first.text();
        for (String test : hearing.planned) {
            if (!hearing.verdicts.containsKey(test)) {
                hear(hearing, new TestResult(test, TestResult.Outcome.SKIPPED, reason), listener);
            }
        }
        hearing.done = true;
    }

    /** Runs the tests without a verdict in a new JVM until it exits. Returns the tail of its standard error. */
    private String runRest(Collection<String> tests, Hearing hearing, Listener listener)
            throws IOException, InterruptedException {
        hearing.running = null;
        Process process = new ProcessBuilder(command())
                .directory(workingDirectory.toFile())
                .start();
        Thread killer = new Thread(process::destroyForcibly);
        Runtime.getRuntime().addShutdownHook(killer);
        try {
            Deque<String> trouble = new ArrayDeque<>();
            Thread errors = new Thread(() -> drain(process, trouble), "test-output");
            errors.setDaemon(true);
            errors.start();
            try (Writer asked = process.outputWriter(UTF_8)) {
                for (String line : request(tests, hearing)) {
                    asked.write(line + "\n");
                }
            }
            BufferedReader said = process.inputReader(UTF_8);
            for (String line = said.readLine(); line != null; line = said.readLine()) {
                hear(line, hearing, listener);
            }
            int status = process.waitFor();
            errors.join();
            return hearing.running == null ? String.join("\n", trouble) : withStatus(status, trouble);
        } finally {
            process.destroyForcibly();
            Runtime.getRuntime().removeShutdownHook(killer);
        }
    }

    private static String withStatus(int status, Deque<String> trouble) {
        return "exit status " + status + (trouble.isEmpty() ? "" : "\n" + String.join("\n", trouble));
    }

    private List<String> command() {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-ea",
                "-Xmx768m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1", // most tests end before C2 compilation pays off
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:-BytecodeVerificationRemote", // verifying javac's own output only delays the start
                GRADING,
                "-cp",
                classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator))));
        properties.forEach(property -> command.add("-D" + property));
        command.add(MAIN);
        return command;
    }

    private List<String> request(Collection<String> tests, Hearing hearing) {
        List<String> lines = new ArrayList<>();
        lines.add("limit " + limit.toMillis());
        tests.forEach(test -> lines.add((test.contains("#") ? "method " : "class ") + test));
        hearing.verdicts.keySet().forEach(test -> lines.add("skip " + test));
        return lines;
    }

    private static void hear(String line, Hearing hearing, Listener listener) {
        List<String> words = List.of(line.split("\t", -1));
        switch (words.get(0)) {
            case "plan" -> hearing.planned.add(words.get(1));
            case "long" -> listener.takesLong(words.get(1));
            case "late" -> hearing.timeouts++;
            case "deadlock" -> hearing.deadlocked = true;
            case "begin" -> hearing.running = words.get(1);
            case "output" -> hearing.output = decoded(words.get(1));
            case "budget" -> hearing.budgets.add(decoded(words.get(1)));
            case "end" -> {
                TestResult.Outcome outcome =
                        TestResult.Outcome.valueOf(words.get(2).toUpperCase(Locale.ROOT));
                hear(
                        hearing,
                        new TestResult(words.get(1), outcome, decoded(words.get(3)), hearing.output, hearing.budgets),
                        listener);
            }
            case "done" -> hearing.done = true;
            default -> {} // not a protocol line
        }
    }

    private static String decoded(String base64) {
        return new String(Base64.getDecoder().decode(base64), UTF_8);
    }

    private static void hear(Hearing hearing, TestResult verdict, Listener listener) {
        hearing.running = null;
        hearing.budgets.clear();
        TestResult before = hearing.verdicts.get(verdict.test());
        if (before == null || (verdict.isRed() && !before.isRed())) {
            hearing.verdicts.put(verdict.test(), verdict);
            hearing.last = verdict;
            listener.judged(verdict);
        }
    }

    private static void drain(Process process, Deque<String> trouble) {
        process.errorReader(UTF_8).lines().forEach(line -> {
            trouble.add(line);
            if (trouble.size() > LINES_OF_TROUBLE) {
                trouble.remove();
            }
        });
    }
}
