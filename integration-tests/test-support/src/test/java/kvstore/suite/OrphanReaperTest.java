package kvstore.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
@Timeout(60)
class OrphanReaperTest {
    private static final int KILLED = 128 + 9;

    @Test
    void killsOnlyTheProcessesOfTheJvmThatExited() throws Exception {
        String mark = UUID.randomUUID().toString();
        Process node = start(mark, "node");
        Process nodeOfAnotherJvm = start(mark + "1", "node");
        Process nextJvm = start(mark, "surefirebooter.jar");

        closeInputAndWait(OrphanReaper.watch(mark));

        assertThat(closeInputAndWait(node)).isEqualTo(KILLED);
        assertThat(closeInputAndWait(nodeOfAnotherJvm)).isZero();
        assertThat(closeInputAndWait(nextJvm)).isZero();
    }

    private static Process start(String mark, String name) throws IOException {
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", "echo; read -r line; exit 0", name);
        builder.environment().put(OrphanReaper.VARIABLE, mark);
        Process process = builder.start();
        assertThat(process.getInputStream().read()).isEqualTo('\n');
        return process;
    }

    private static int closeInputAndWait(Process process) throws IOException, InterruptedException {
        process.getOutputStream().close();
        return process.waitFor();
    }
}
