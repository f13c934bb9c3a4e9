package kvstore.bench.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@LongTest
class ChildJvmTest {
    @Test
    void parsesMetricsAndIgnoresOtherLines() throws IOException {
        Measurements measured = Measurements.empty();

        child("figures").run(measured, 60);

        assertThat(measured.metrics()).containsOnly(java.util.Map.entry("rate", 2.0));
    }

    @Test
    void failureIsReportedInOneLine() {
        assertThatThrownBy(() -> child("fail").run(Measurements.empty(), 60))
                .isInstanceOf(IOException.class)
                .hasMessage("java.lang.IllegalStateException: a key is lost");
    }

    @Test
    void jobIsAbortedAfterItsTimeout() {
        assertThatThrownBy(() -> child("hang").run(Measurements.empty(), 1))
                .isInstanceOf(IOException.class)
                .hasMessage("not done after 1 s");
    }

    @Test
    void aWarningOfJavaIsNotTheWordToKillItAt() throws IOException {
        Measurements measured = Measurements.empty();

        // Most systems have no large pages reserved, so the JVM prints a warning before any other output.
        new ChildJvm(List.of("-XX:+UseLargePages"), ChildJvmTest.class, List.of("figures")).killAtFirstWord(measured);

        assertThat(measured.metrics()).containsOnly(java.util.Map.entry("rate", 2.0));
    }

    @Test
    void heapExhaustionIsReported() {
        assertThat(ChildJvm.reason(3, List.of("Terminating due to java.lang.OutOfMemoryError: Java heap space")))
                .isEqualTo("out of memory");
        assertThat(ChildJvm.reason(137, List.of())).isEqualTo("killed by the system");
        assertThat(ChildJvm.reason(4, List.of())).isEqualTo("ended with status 4");
    }

    @Test
    void jvmStartupErrorIsReported() {
        assertThatThrownBy(() -> new ChildJvm(List.of("-Xfoo"), ChildJvmTest.class, List.of("figures"))
                        .run(Measurements.empty(), 60))
                .isInstanceOf(IOException.class)
                .hasMessage("Java does not start: Unrecognized option: -Xfoo");
    }

    @Test
    void terminationLeavesNothingBehind(@TempDir Path directory, @TempDir Path elsewhere) throws Exception {
        Path errors = elsewhere.resolve("errors");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Djava.io.tmpdir=" + directory,
                        "-cp",
                        System.getProperty("java.class.path"),
                        ChildJvmTest.class.getName(),
                        "measure",
                        directory.toString())
                .redirectError(errors.toFile())
                .start();
        ProcessHandle child = waitForChild(process);
        assertThat(directory).isNotEmptyDirectory();

        process.destroy(); // SIGTERM
        process.waitFor();

        assertThat(directory).isEmptyDirectory();
        assertThat(child.isAlive()).isFalse();
        assertThat(errors).as("no failure is told").content().doesNotContain("Exception");
    }

    /** Waits until the process reports that its child is writing, and returns the child. */
    private static ProcessHandle waitForChild(Process process) throws IOException {
        assertThat(process.getInputStream().read()).isEqualTo('w');
        return process.children().findFirst().orElseThrow();
    }

    private static ChildJvm child(String what) {
        return new ChildJvm(List.of("-Xmx64m"), ChildJvmTest.class, List.of(what));
    }

    /** Entry point of the child processes that the tests start. */
    public static void main(String[] arguments) throws Exception {
        switch (arguments[0]) {
            case "figures" -> System.out.println("figure rate=2.0\nsomething else");
            case "fail" -> throw new IllegalStateException("a key is lost");
            case "measure" -> measure(Path.of(arguments[1]));
            case "write" -> write(Path.of(arguments[1]));
            default -> Thread.sleep(Long.MAX_VALUE);
        }
    }

    private static void measure(Path directory) throws IOException {
        try (ScratchDirectory own = ScratchDirectory.in(directory, "x")) {
            new ChildJvm(
                            List.of("-Xmx64m"),
                            ChildJvmTest.class,
                            List.of("write", own.path().toString()))
                    .run(new Measurements(new Telling()), 60);
        }
    }

    /** Result map that reports the arrival of the first result. */
    private static final class Telling extends LinkedHashMap<String, Double> {
        private static final long serialVersionUID = 1;

        @Override
        public Double put(String name, Double metric) {
            System.out.println("written");
            return metric;
        }
    }

    /** Writes files continuously, as a store does. */
    private static void write(Path directory) throws IOException {
        for (long i = 0; ; i++) {
            Files.writeString(directory.resolve("file-" + i % 100), "text");
            if (i == 0) {
                System.out.println("figure begun=1");
            }
        }
    }
}
