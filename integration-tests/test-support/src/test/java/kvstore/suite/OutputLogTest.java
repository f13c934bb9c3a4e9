package kvstore.suite;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutputLogTest {
    private final ByteArrayOutputStream console = new ByteArrayOutputStream();
    private final Path file;
    private final OutputLog log;
    private final PrintStream out;

    OutputLogTest(@TempDir Path directory) {
        file = directory.resolve("output/1.log");
        log = new OutputLog(file, new PrintStream(console, true, UTF_8));
        out = new PrintStream(log, true, UTF_8);
    }

    @AfterEach
    void close() {
        out.close();
    }

    @Test
    void onlyNoticesReachTheConsole() {
        out.println("WARNING: provoked");
        out.println("SKIPPED: no browser");

        assertThat(console.toString(UTF_8).lines()).containsExactly("SKIPPED: no browser");
        assertThat(file).content(UTF_8).contains("WARNING: provoked");
    }

    @Test
    void aFailedTestShowsOnlyItsOwnOutput() {
        out.println("of an earlier test");
        long start = log.position();
        out.print("größe=3");

        log.printSince(start, "grows()");

        assertThat(console.toString(UTF_8).lines())
                .containsExactly("Output during grows(), from the end of " + file + ":", "größe=3");
    }

    @Test
    void longOutputIsCutAtItsBeginning() {
        out.print("first line" + "x".repeat(OutputLog.MAX_PRINTED_BYTES) + "last line");

        log.printSince(0, "loops()");

        assertThat(console.toString(UTF_8)).contains("last line").doesNotContain("first line");
    }
}
