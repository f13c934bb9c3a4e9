package kvstore.fork;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.PrintStream;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import kvstore.repeat.Budget;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Reports test events in the protocol of {@link ForkedTests}, and halts the process when a test times out.
 *
 * <p><b>Threads.</b> Tests run on one thread; a watchdog thread enforces the timeout.
 */
final class EventReporter implements TestExecutionListener {
    private static final long LOOK_MILLIS = 50;
    private static final long LONG_MILLIS = 10_000;

    /** Longer than the timeouts of 10 s, after which another thread may still wake the test. */
    private static final long DEADLOCK_MILLIS = 15_000;

    private final PrintStream events;
    private final OutputTail output;
    private final long limitMillis;
    private final Thread tests;
    private final DeadlockDetector deadlocks;

    private final Map<String, String> failures = new HashMap<>();

    /** What each failed test printed in its first failed invocation. */
    private final Map<String, String> outputs = new HashMap<>();

    private final Set<String> planned = new LinkedHashSet<>();
    private final Set<String> ended = new HashSet<>();
    private final Set<String> timedOut = new HashSet<>();
    private final Set<String> red = new HashSet<>();
    private @Nullable TestPlan plan;

    /** The running test, started at {@code sinceNanos}; {@code null} between tests. */
    private @Nullable String running;

    private long sinceNanos;
    private TestTimeout timeout;
    private boolean saidThatItIsLong;

    EventReporter(PrintStream events, OutputTail output, long limitMillis, Thread tests) {
        this.events = events;
        this.output = output;
        this.limitMillis = limitMillis;
        this.timeout = new TestTimeout(limitMillis);
        this.tests = tests;
        this.deadlocks = new DeadlockDetector(tests);
    }

    @Override
    public synchronized void testPlanExecutionStarted(TestPlan begun) {
        plan = begun;
        for (TestIdentifier root : begun.getRoots()) {
            begun.getDescendants(root).forEach(one -> testOf(one).ifPresent(planned::add));
        }
        planned.forEach(test -> say("plan\t" + test));
        Runtime.getRuntime().addShutdownHook(new Thread(this::endedByATest, "who-ended-it"));
        if (limitMillis > 0) {
            Thread watch = new Thread(this::watch, "time-limit");
            watch.setDaemon(true);
            watch.start();
        }
    }

    @Override
    public synchronized void executionStarted(TestIdentifier one) {
        testOf(one).ifPresent(test -> {
            if (!test.equals(running)) {
                say("begin\t" + test);
                saidThatItIsLong = false;
            }
            output.clear();
            running = test;
            sinceNanos = System.nanoTime();
            timeout = new TestTimeout(limitMillis);
        });
    }

    @Override
    public synchronized void reportingEntryPublished(TestIdentifier one, ReportEntry entry) {
        String line = entry.getKeyValuePairs().get(Budget.REPORT_KEY);
        if (line != null) {
            say("budget\t" + base64(line));
        }
    }

    @Override
    public synchronized void executionSkipped(TestIdentifier one, String reason) {
        below(one).forEach(test -> end(test, "skipped", reason));
    }

    @Override
    public synchronized void executionFinished(TestIdentifier one, TestExecutionResult result) {
        String failure = result.getStatus() == TestExecutionResult.Status.FAILED
                ? FailureText.of(result.getThrowable().orElse(null))
                : null;
        Optional<String> test = testOf(one);
        if (test.isEmpty()) {
            if (failure != null) {
                below(one).forEach(each -> end(each, "red", failure));
            }
            return;
        }
        if (failure != null && !failures.containsKey(test.get())) {
            failures.put(test.get(), failure);
            outputs.put(test.get(), output.text());
            if (result.getThrowable().orElse(null) instanceof TimeoutException) { // the test's own, shorter limit
                timedOut.add(test.get());
            }
        }
        boolean isWhole = test.equals(testOf(one)) && !isRunOfSeveral(one, test.get());
        if (isWhole) {
            String first = failures.get(test.get());
            boolean aborted = result.getStatus() == TestExecutionResult.Status.ABORTED;
            String failed = timedOut.contains(test.get()) ? "timed_out" : "red";
            end(test.get(), first != null ? failed : aborted ? "skipped" : "green", first == null ? "" : first);
            running = null;
        }
    }

    /** Whether this is just one invocation of a method that runs several times. */
    private boolean isRunOfSeveral(TestIdentifier one, String test) {
        return plan != null
                && plan.getParent(one)
                        .flatMap(this::testOf)
                        .filter(test::equals)
                        .isPresent();
    }

    private Set<String> below(TestIdentifier one) {
        Set<String> tests = new LinkedHashSet<>();
        testOf(one).ifPresent(tests::add);
        if (plan != null) {
            plan.getDescendants(one).forEach(each -> testOf(each).ifPresent(tests::add));
        }
        return tests;
    }

    /** Reports a verdict. A class-level failure after the tests have run overrides their passing verdicts. */
    private void end(String test, String verdict, String text) {
        boolean isNew = ended.add(test);
        boolean isWorse = verdict.equals("red") && red.add(test);
        if (isNew || isWorse) {
            String printed = verdict.equals("green") ? "" : outputs.getOrDefault(test, output.text());
            say("output\t" + base64(printed));
            say(String.join("\t", "end", test, verdict, base64(text)));
        }
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    /** Fails the running test, or rethrows the error if there is none. */
    synchronized void heapExhausted(OutOfMemoryError error) {
        if (running == null) {
            throw error;
        }
        end(running, "red", FailureText.ofExhaustedHeap(error));
    }

    /** Returns the name of the test method; for a dynamic test, that of the method that created it. */
    private Optional<String> testOf(TestIdentifier one) {
        Optional<String> own = one.getSource()
                .filter(source -> source instanceof MethodSource)
                .map(source -> ForkedTests.nameOf((MethodSource) source));
        if (own.isPresent() || plan == null) {
            return own;
        }
        return plan.getParent(one).flatMap(this::testOf);
    }

    private void watch() {
        try {
            while (true) {
                TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
                look();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void look() {
        if (running == null) {
            return;
        }
        long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - sinceNanos);
        boolean isDeadlocked = deadlocks.sample() * LOOK_MILLIS >= DEADLOCK_MILLIS;
        if (isDeadlocked || timeout.hasExpired(millis)) {
            say((isDeadlocked ? "deadlock\t" : "late\t") + running);
            end(
                    running,
                    "timed_out",
                    isDeadlocked
                            ? FailureText.ofDeadlock(DEADLOCK_MILLIS, tests)
                            : FailureText.ofEndless(limitMillis, tests));
            Runtime.getRuntime().halt(0);
        }
        if (millis > LONG_MILLIS && !saidThatItIsLong) {
            say("long\t" + running);
            saidThatItIsLong = true;
        }
    }

    /** Shutdown hook. The thread that called {@code exit} is blocked while it runs, so its stack can be reported. */
    private synchronized void endedByATest() {
        String test = running;
        if (test != null) {
            Thread.getAllStackTraces().values().stream()
                    .filter(FailureText::callsExit)
                    .findFirst()
                    .ifPresent(stack -> end(test, "red", FailureText.ofExit(stack)));
        }
    }

    private void say(String line) {
        events.println(line);
        events.flush();
    }
}
