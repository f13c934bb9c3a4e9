package kvstore.course.learn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import kvstore.repeat.Budget;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@LongTest
class TestRunTest {
    private static final Path TESTS = Path.of("target", "test-classes").toAbsolutePath();
    private static final Map<String, List<TestResult>> RUNS = new HashMap<>();

    /** Fixture that runs only in a child JVM. */
    static class Sample {
        @Test
        void green() {
            System.out.println("end\tkvstore.Fake#test\tgreen\t");
        }

        @Test
        void red() {
            assertThat("what it is").isEqualTo("what it should be");
        }

        @Test
        void otherBytes() {
            assertThat(new byte[] {'f', 'i', 'g'}).isEqualTo(new byte[] {'f', 'i', 0});
        }

        @Disabled("today")
        @Test
        void skipped() {}

        @ParameterizedTest
        @ValueSource(ints = {1, 2, 3})
        void redForOneOfThree(int number) {
            assertThat(number).isNotEqualTo(2);
        }

        @ParameterizedTest
        @ValueSource(ints = {1, 2, 3})
        void greenForAll(int number) {
            assertThat(number).isPositive();
        }
    }

    static class Measuring {
        @Test
        void withinBudget(TestReporter reporter) {
            reporter.publishEntry(Budget.REPORT_KEY, "yours 1");
        }

        @Test
        void overBudget(TestReporter reporter) {
            reporter.publishEntry(Budget.REPORT_KEY, "yours 9");
            assertThat(9).isEqualTo(1);
        }
    }

    static class Printing {
        @ParameterizedTest
        @ValueSource(ints = {1, 2, 3})
        void failsOnce(int number) {
            System.out.println("out " + number);
            System.err.print("err " + number);
            assertThat(number).isNotEqualTo(2);
        }

        @Test
        void fillsTheHeap() {
            IntStream.range(0, 10_000).forEach(System.out::println);
            assertThat(new long[1 << 30]).isEmpty();
        }
    }

    static class Stuck {
        @Test
        void first() {}

        @Test
        void forever() throws InterruptedException {
            new CountDownLatch(1).await();
        }

        @Test
        void last() {}
    }

    static class Deadlocked {
        @Test
        void one() throws InterruptedException {
            new CountDownLatch(1).await();
        }

        @Test
        void other() throws InterruptedException {
            new CountDownLatch(1).await();
        }
    }

    static class Ending {
        @Test
        void first() {}

        @Test
        void ends() {
            Runtime.getRuntime().halt(1);
        }

        @Test
        void last() {}
    }

    static class Exiting {
        @Test
        void exits() {
            System.exit(7);
        }
    }

    /** Fixture in which every test halts its JVM. */
    static class Hopeless {
        @Test
        void a() {
            Runtime.getRuntime().halt(1);
        }

        @Test
        void b() {
            Runtime.getRuntime().halt(1);
        }

        @Test
        void c() {
            Runtime.getRuntime().halt(1);
        }

        @Test
        void d() {
            Runtime.getRuntime().halt(1);
        }

        @Test
        void e() {
            Runtime.getRuntime().halt(1);
        }
    }

    static class BadStart {
        @BeforeAll
        static void fails() {
            throw new IllegalStateException("not today");
        }

        @Test
        void one() {}

        @Test
        void other() {}
    }

    static class BadEnd {
        @Test
        void one() {}

        @AfterAll
        static void fails() {
            throw new IllegalStateException("too late");
        }
    }

    @Test
    void eachTestHasAVerdictWhateverItPrints() throws Exception {
        List<TestResult> verdicts = run(Sample.class.getName());

        assertThat(verdicts)
                .extracting(verdict -> method(verdict) + " " + verdict.outcome())
                .containsExactlyInAnyOrder(
                        "green GREEN",
                        "red RED",
                        "otherBytes RED",
                        "skipped SKIPPED",
                        "redForOneOfThree RED",
                        "greenForAll GREEN");
        assertThat(text(verdicts, "red"))
                .contains("what it should be")
                .contains("TestRunTest.java:")
                .doesNotContain("org.junit");
    }

    @Test
    void bytesAreShownAsTextIfTheyAreText() throws Exception {
        assertThat(text(run(Sample.class.getName()), "otherBytes")).contains("\"fig\"", "[102, 105, 0]");
    }

    @Test
    void verdictHasTheOutputOfOnlyTheFailedInvocation() throws Exception {
        assertThat(run(Printing.class.getName())).extracting(TestResult::output).contains("out 2\nerr 2");
    }

    @Test
    void longOutputKeepsItsEnd() throws Exception {
        assertThat(run(Printing.class.getName()))
                .anySatisfy(verdict -> assertThat(verdict.output())
                        .startsWith("[earlier output omitted]\n9980\n")
                        .endsWith("9999"));
    }

    @Test
    void exhaustedHeapIsExplainedWithItsPlace() throws Exception {
        assertThat(text(run(Printing.class.getName()), "fillsTheHeap"))
                .startsWith("the test ran out of memory")
                .contains("Printing.fillsTheHeap(");
    }

    @Test
    void methodsCanBeRunAlone() throws Exception {
        List<TestResult> verdicts = run(Sample.class.getName() + "#green");

        assertThat(verdicts).extracting(TestRunTest::method).containsExactly("green");
    }

    @Test
    void aTestThatDoesNotEndTimesOutAndTheOthersAreRun() throws Exception {
        List<TestResult> verdicts = run(Duration.ofMillis(1500), Stuck.class.getName());

        assertThat(verdicts)
                .extracting(verdict -> method(verdict) + " " + verdict.outcome())
                .containsExactlyInAnyOrder("first GREEN", "forever TIMED_OUT", "last GREEN");
        assertThat(text(verdicts, "forever")).startsWith("blocked after ").contains("Stuck.forever");
    }

    @Test
    void deadlockEndsTheRunBeforeTheTimeout() throws Exception {
        List<TestResult> verdicts = run(Deadlocked.class.getName());

        assertThat(verdicts)
                .extracting(TestResult::outcome)
                .containsExactly(TestResult.Outcome.TIMED_OUT, TestResult.Outcome.SKIPPED);
        assertThat(verdicts.get(0).text()).contains("no thread has made progress", "Deadlocked.one(");
        assertThat(verdicts.get(0).isDeadlock()).isTrue();
    }

    @Test
    void aTestThatEndsJavaIsRedAndTheOthersAreRun() throws Exception {
        List<TestResult> verdicts = run(Ending.class.getName());

        assertThat(verdicts)
                .extracting(verdict -> method(verdict) + " " + verdict.outcome())
                .containsExactlyInAnyOrder("first GREEN", "ends RED", "last GREEN");
    }

    @Test
    void callerOfExitIsShown() throws Exception {
        assertThat(text(run(Exiting.class.getName()), "exits"))
                .startsWith("the test terminated the JVM: System.exit was called")
                .contains("Exiting.exits(TestRunTest.java:");
    }

    @Test
    void killedJvmReportsItsExitStatus() throws Exception {
        assertThat(text(run(Ending.class.getName()), "ends")).contains("exit status 1");
    }

    @Test
    void afterFourTestsThatTookTheirJavaWithThemTheRestIsNotRun() throws Exception {
        List<TestResult> verdicts = run(Hopeless.class.getName());

        assertThat(verdicts).hasSize(5);
        assertThat(verdicts.stream().filter(TestResult::isRed)).hasSize(4);
        assertThat(verdicts.get(4).text())
                .startsWith("skipped: 4 earlier tests")
                .contains("the first of them: ", "exit status 1");
    }

    @Test
    void beforeAllFailureFailsEveryTest() throws Exception {
        List<TestResult> verdicts = run(BadStart.class.getName());

        assertThat(verdicts).extracting(TestRunTest::method).containsExactlyInAnyOrder("one", "other");
        assertThat(verdicts)
                .allMatch(TestResult::isRed)
                .allMatch(verdict -> verdict.text().contains("not today"));
    }

    @Test
    void afterAllFailureFailsEveryTest() throws Exception {
        assertThat(run(BadEnd.class.getName())).singleElement().matches(TestResult::isRed);
    }

    @Test
    void eachVerdictIsReportedAtOnce() throws Exception {
        List<TestResult> told = new ArrayList<>();

        List<TestResult> all = testRun(Duration.ofMinutes(5)).of(List.of(Sample.class.getName()), told::add);

        assertThat(told).containsExactlyInAnyOrderElementsOf(all);
    }

    @Test
    void whereNoTestCanBeRunTheReasonIsSaid() {
        TestRun nothing = new TestRun(List.of(TESTS), Path.of("").toAbsolutePath(), Duration.ofSeconds(30));

        assertThatThrownBy(() -> nothing.of(List.of(Sample.class.getName()), verdict -> {}))
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith("the tests could not be run: ")
                .hasMessageContaining("kvstore.fork.ForkedTests");
    }

    /** Runs a test class and caches the verdicts, because each run starts at least one JVM. */
    @Test
    void budgetsAreReportedWhetherTheyAreMetOrNot() throws Exception {
        assertThat(run(Measuring.class.getName()))
                .map(verdict -> verdict.outcome() + " " + verdict.budgets())
                .containsExactlyInAnyOrder("GREEN [yours 1]", "RED [yours 9]");
    }

    private static List<TestResult> run(String tests) throws Exception {
        List<TestResult> verdicts = RUNS.get(tests);
        if (verdicts == null) {
            verdicts = run(Duration.ofMinutes(5), tests);
            RUNS.put(tests, verdicts);
        }
        return verdicts;
    }

    private static List<TestResult> run(Duration limit, String... tests) throws Exception {
        return testRun(limit).of(List.of(tests), verdict -> {});
    }

    private static TestRun testRun(Duration limit) throws IOException {
        List<Path> classPath = new ArrayList<>(List.of(TESTS));
        classPath.addAll(ClassPath.of(Week.WEEK1, StarterHarness.root()));
        return new TestRun(classPath, Path.of("").toAbsolutePath(), limit);
    }

    private static String method(TestResult verdict) {
        return verdict.test().substring(verdict.test().indexOf('#') + 1);
    }

    private static String text(List<TestResult> verdicts, String method) {
        return verdicts.stream()
                .filter(verdict -> method(verdict).equals(method))
                .findFirst()
                .orElseThrow()
                .text();
    }
}
