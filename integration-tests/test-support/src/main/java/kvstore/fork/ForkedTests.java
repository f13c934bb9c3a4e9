package kvstore.fork;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.assertj.core.presentation.StandardRepresentation;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * Main class of a forked test JVM. Runs tests and reports their results line by line on standard output. The tests' own
 * output is captured.
 *
 * <p><b>Input</b> lines: {@code limit MILLIS}, {@code class
 * NAME}, {@code method NAME#METHOD} (restricts that class to the listed methods), and {@code skip NAME#METHOD}.
 *
 * <p><b>Output</b> lines, tab-separated: {@code plan TEST} for each discovered test, {@code begin TEST}, {@code long
 * TEST} after 10 s, {@code late TEST} on timeout, {@code deadlock TEST} if no thread makes progress,
 * {@code end TEST green|red|timed_out|skipped TEXT}, and finally {@code done}.
 * TEXT is the failure message in Base64. Before {@code end}, {@code output TEXT} has the last lines that a failed test
 * printed, and {@code budget TEXT} a measurement. All invocations of a method count as one test.
 *
 * <p><b>Errors.</b> A test that times out terminates this process, because its threads are in an unknown
 * state. The parent starts a new process for the remaining tests. The same applies to a test that terminates the
 * process itself, or exhausts the heap.
 */
public final class ForkedTests {
    private static final int MAX_PRINTED_ELEMENTS = 200_000;

    private ForkedTests() {}

    public static void main(String[] args) throws IOException {
        PrintStream events = System.out;
        long limitMillis = 0;
        Set<String> classes = new TreeSet<>();
        Map<String, Set<String>> methods = new HashMap<>();
        Set<String> skipped = new HashSet<>();
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            List<String> words = List.of(line.split(" ", 2));
            String what = words.get(1);
            switch (words.get(0)) {
                case "limit" -> limitMillis = Long.parseLong(what);
                case "class" -> classes.add(what);
                case "skip" -> skipped.add(what);
                case "method" -> {
                    String type = what.substring(0, what.indexOf('#'));
                    classes.add(type);
                    methods.computeIfAbsent(type, key -> new HashSet<>()).add(what);
                }
                default -> throw new IllegalArgumentException("unknown request: line=" + line);
            }
        }
        // FirstDifference needs whole lists; FailureText abbreviates them afterwards.
        StandardRepresentation.setMaxElementsForPrinting(MAX_PRINTED_ELEMENTS);
        OutputTail output = new OutputTail();
        PrintStream errors = System.err;
        System.setOut(new PrintStream(output, true, UTF_8));
        System.setErr(System.out);
        EventReporter reporter = new EventReporter(events, output, limitMillis, Thread.currentThread());
        try {
            LauncherFactory.create().execute(request(classes, methods, skipped), reporter);
            events.println("done");
        } catch (OutOfMemoryError e) { // JUnit does not treat it as a test's failure
            reporter.heapExhausted(e);
        } finally {
            System.setErr(errors); // for a failure of JUnit itself
        }
        events.flush();
        Runtime.getRuntime().halt(0); // do not wait for threads that tests have leaked
    }

    private static LauncherDiscoveryRequest request(
            Set<String> classes, Map<String, Set<String>> methods, Set<String> skipped) {
        return LauncherDiscoveryRequestBuilder.request()
                .selectors(classes.stream().map(name -> selectClass(name)).toList())
                .filters((PostDiscoveryFilter) descriptor -> FilterResult.includedIf(testOf(descriptor)
                        .map(test -> isSelected(test, methods, skipped))
                        .orElse(true)))
                .build();
    }

    private static boolean isSelected(String test, Map<String, Set<String>> methods, Set<String> skipped) {
        Set<String> only = methods.get(test.substring(0, test.indexOf('#')));
        return !skipped.contains(test) && (only == null || only.contains(test));
    }

    private static Optional<String> testOf(TestDescriptor descriptor) {
        return descriptor
                .getSource()
                .filter(source -> source instanceof MethodSource)
                .map(source -> nameOf((MethodSource) source));
    }

    static String nameOf(MethodSource source) {
        return source.getClassName() + "#" + source.getMethodName();
    }
}
