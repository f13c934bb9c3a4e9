package kvstore.cli.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class ProcessStateTest {
    @Test
    void psDetectsAPausedProcessWithoutProcfs() throws Exception {
        assumeTrue(PathLookup.has("ps", System.getenv("PATH")));
        Process waiting = new ProcessBuilder("cat").start();
        try {
            assertThat(new ProcessBuilder("sh", "-c", "kill -STOP " + waiting.pid())
                            .start()
                            .waitFor())
                    .isZero();

            Eventually.isTrue(() -> ProcessState.asPsSays(waiting.pid()) == 'T');
        } finally {
            waiting.destroyForcibly();
        }
    }

    @Test
    @LongTest
    @EnabledOnOs(OS.LINUX)
    void processHasNotEndedWhileAThreadOutlivesItsFirst() throws Exception {
        assumeTrue(PathLookup.has("ps", System.getenv("PATH")) && PathLookup.has("python3", System.getenv("PATH")));
        String script =
                "import ctypes, threading; threading.Thread(target=input).start(); ctypes.CDLL(None).pthread_exit(0)";
        Process process = new ProcessBuilder("python3", "-c", script).start();
        try {
            Eventually.isTrue(() -> ProcessState.asPsSays(process.pid()) == 'Z');

            assertThat(ProcessState.hasEnded(process.toHandle())).isFalse();
        } finally {
            process.destroyForcibly();
        }
    }
}
