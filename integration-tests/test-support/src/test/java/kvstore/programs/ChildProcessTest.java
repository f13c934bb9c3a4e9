package kvstore.programs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

@DisabledOnOs(OS.WINDOWS)
class ChildProcessTest {
    @Test
    void processWithoutInputReturnsItsStatusAndBothOutputs() throws IOException {
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", "cat; echo out; echo err >&2; exit 3");

        assertThat(ChildProcess.run(builder, Duration.ofMinutes(1))).isEqualTo(new ChildProcess(3, "out\nerr\n"));
    }

    @Test
    void timeoutFailsTheTestAndNamesTheCommand() {
        assertThatThrownBy(() -> ChildProcess.run(new ProcessBuilder("sleep", "60"), Duration.ZERO))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("[sleep, 60]");
    }
}
