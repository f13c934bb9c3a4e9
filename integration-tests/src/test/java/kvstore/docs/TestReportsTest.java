package kvstore.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cited test must have run and passed. */
class TestReportsTest {
    private static final Instant BEGAN = Instant.parse("2026-01-01T00:00:00Z");

    @TempDir
    private Path module;

    @Test
    void aGreenRunProvesItsTestAndItsClass() throws IOException {
        report("<testcase classname='P5: a log' name='holds(int)[1]'/>");

        assertThat(isProved("LogTest", "holds")).isTrue();
        assertThat(isProved("LogTest", null)).isTrue();
        assertThat(isProved("LogTest", "hold")).isFalse();
        assertThat(isProved("OtherLogTest", "holds")).isFalse();
        assertThat(isProved("Test", "holds")).isFalse();
    }

    @Test
    void oneRedRunIsEnough() throws IOException {
        report("<testcase classname='P5: a log' name='holds(int)[1]'/>"
                + "<testcase classname='P5: a log' name='holds(int)[2]'><failure/></testcase>");

        assertThat(isProved("LogTest", "holds")).isFalse();
    }

    @Test
    void aTestThatIsSwitchedOffProvesNothing() throws IOException {
        report("<testcase classname='P5: a log' name='holds'><skipped message='today'/></testcase>");

        assertThat(isProved("LogTest", "holds")).isFalse();
    }

    @Test
    void aTestSkippedForAMissingToolProvesNothing() throws IOException {
        report("<testcase classname='P5: a log' name=''><skipped>Assumption failed: a tool</skipped></testcase>");

        assertThat(isProved("LogTest", "holds")).isFalse();
    }

    @Test
    void theSlowestClassesAreThoseWhoseTestsTookLongestTogether() throws IOException {
        report("<testcase name='quick' time='0.5'/><testcase name='slow' time='1,200.25'/>");

        assertThat(TestReports.read(module, BEGAN).slowest(10))
                .isEqualToIgnoringWhitespace("1200.8 s kvstore.wal.LogTest");
    }

    @Test
    void eachTestCountsTowardsItsTier() throws IOException {
        report("<testcase name='quick' time='0.5'/><testcase name='slow(int)[1]' time='20'/>");
        source(
                "kvstore/wal",
                "class LogTest {\n    void quick() {}\n\n    @LongTest\n    @Test\n    void slow(int i) {}\n}\n");

        assertThat(TestReports.read(module, BEGAN).byTier(LongTests.in(List.of(module))))
                .isEqualToIgnoringWhitespace("0.5 s 1 unit tests 0.0 s 0 integration tests 20.0 s 1 long tests");
    }

    @Test
    void longTestOfTheSameNameInAnotherPackageDoesNotChangeTheTier() throws IOException {
        report("<testcase name='quick' time='0.5'/>");
        source("kvstore/raft", "@LongTest\nclass LogTest {}\n");

        assertThat(TestReports.read(module, BEGAN).byTier(LongTests.in(List.of(module))))
                .isEqualToIgnoringWhitespace("0.5 s 1 unit tests 0.0 s 0 integration tests 0.0 s 0 long tests");
    }

    @Test
    void reportsOfAnEarlierBuildDoNotCount() throws IOException {
        report("<testcase classname='P5: a log' name='holds'/>");

        assertThat(TestReports.read(module, Instant.MAX).runs()).isEmpty();
    }

    private void source(String packagePath, String text) throws IOException {
        Path directory = Files.createDirectories(module.resolve("src/test/java").resolve(packagePath));
        Files.writeString(directory.resolve("LogTest.java"), text);
    }

    private void report(String cases) throws IOException {
        Path directory = Files.createDirectories(module.resolve("target/surefire-reports"));
        Files.writeString(directory.resolve("TEST-kvstore.wal.LogTest.xml"), "<testsuite>" + cases + "</testsuite>");
    }

    private boolean isProved(String className, @Nullable String method) throws IOException {
        return TestReports.read(module, BEGAN).prove(new NamedTest(className, Optional.ofNullable(method)));
    }
}
