package kvstore.course.learn;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kvstore.course.learn.Week.WEEK1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import kvstore.cli.Main;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that commands survive an engine that exits, prints or loops. Each runs in a process, which the guard may end. */
@LongTest
class GuardedCommandTest {
    private final Student student;

    private record Outcome(int status, String output) {}

    GuardedCommandTest(@TempDir Path directory) {
        student = new Student(directory);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "put a 1 | System.exit(0); | called System.exit",
                "crash-lab | while (batch != null) System.out.println(1); | endless loop",
                "compare --engines=simple-map --runs=1 --num=100 --workloads=fillrandom | System.exit(0); | called System.exit"
            })
    void commandFailsAndLocatesTheCause(String command, String code, String cause) throws Exception {
        Outcome outcome = run(command, code);

        assertThat(outcome.status).as(outcome.output).isNotZero();
        assertThat(outcome.output)
                .containsIgnoringWhitespaces(cause + ", at WriteAheadLog.java:")
                .hasSizeLessThan(32 << 10);
    }

    @Test
    void floodOfOutputIsCutOff() throws Exception {
        Outcome outcome = run("put a 1", "for (int i = 0; i < 20_000; i++) System.err.println(\"a line of mine\");");

        assertThat(outcome.status).isZero();
        assertThat(outcome.output)
                .contains("a line of mine", "Further output is discarded")
                .hasSizeLessThan(32 << 10);
    }

    private Outcome run(String command, String code) throws IOException, InterruptedException {
        student.solve(WEEK1);
        student.prepend(WEEK1, "simple/log/WriteAheadLog", "simple-append", code);
        ProcessBuilder kv = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Dkv.loop.seconds=2",
                "-Dkvstore.home=" + StarterHarness.root(),
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "--mine");
        kv.command().addAll(List.of(command.split(" ", -1)));
        kv.environment().put("KV_WORKING_COPY", student.copy(WEEK1).toString());
        Process process = kv.directory(student.directory().toFile())
                .redirectErrorStream(true)
                .start();
        try {
            String output = new String(process.getInputStream().readNBytes(1 << 20), UTF_8);
            process.getInputStream().close();
            return new Outcome(process.waitFor(), output);
        } finally {
            process.destroyForcibly();
        }
    }
}
