package kvstore.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The shell during an unresponsive command, which is blocked writing to a pipe that is not read. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@LongTest
class BusyShellIT {
    private static final int ENDED_BY_INTERRUPT = 128 + 2;
    private static final int MORE_THAN_A_PIPE_HOLDS = 2 << 20;

    @TempDir
    Path directory;

    @Test
    void secondInterruptEndsTheShellAndWhatWasWrittenIsThere() throws Exception {
        assumeTrue(PseudoTerminal.isThere());
        KvProcess kv = new KvProcess(directory);
        kv.shell("mkfifo pipe");
        Files.writeString(directory.resolve("lines.kv"), "PUT a 1\nPUT b " + "x".repeat(MORE_THAN_A_PIPE_HOLDS));
        try (PseudoTerminal terminal = PseudoTerminal.start(kv)) {
            terminal.awaitPrompt();
            terminal.type(":read lines.kv");
            terminal.awaitPrompt();
            terminal.type(":save --replace pipe");

            // The first byte proves that the command is running. Until then the terminal may be in raw mode, where
            // Ctrl-C is not echoed.
            try (InputStream pipe = Files.newInputStream(directory.resolve("pipe"))) {
                assertThat(pipe.read()).isEqualTo('P');
                assertThatIOException().isThrownBy(() -> interruptUntilItEnds(terminal));
            }

            assertThat(terminal.awaitEnd()).isEqualTo(ENDED_BY_INTERRUPT);
        }
        assertThat(kv.kv("get", "a").out()).isEqualTo("1");
    }

    /** Presses Ctrl-C repeatedly, as a user would, because two signals in quick succession count as one. */
    private static void interruptUntilItEnds(PseudoTerminal terminal) throws IOException {
        while (true) {
            terminal.press("\u0003");
            terminal.await("^C");
        }
    }
}
