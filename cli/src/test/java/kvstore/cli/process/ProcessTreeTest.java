package kvstore.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
@EnabledOnOs(OS.LINUX)
@LongTest
class ProcessTreeTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    @TempDir
    Path directory;

    @Test
    void orphanedDescendantsAreTerminated() throws Exception {
        ProcessTree tree = start("sh -c 'echo $$ >worker; exec sleep 60' & exit 3");
        ProcessHandle worker = worker();
        assertThat(tree.root().waitFor()).isEqualTo(3);

        assertThat(tree.end(LONG)).isEmpty();

        assertThat(ProcessState.hasEnded(worker)).isTrue();
    }

    @Test
    void aProcessThatIgnoresTheRequestIsEndedByForce() throws Exception {
        ProcessTree tree = start("trap '' TERM; echo $$ >worker; while :; do sleep 1; done");
        ProcessHandle worker = worker();

        assertThat(tree.end(Duration.ofMillis(100))).isEmpty();

        assertThat(ProcessState.hasEnded(worker)).isTrue();
    }

    @Test
    void guardedProcessEndsWithItsParent() throws Exception {
        ProcessTree tree = start("sh -c \"trap '' TERM; echo \\$\\$ >worker; while :; do sleep 1; done\" & exit 0");
        ProcessHandle worker = worker();

        ProcessWatchdog.begin(tree.mark(), tree.root(), Duration.ofSeconds(1)).vanish();

        Eventually.isTrue(() -> ProcessState.hasEnded(worker));
    }

    @Test
    void withoutProcTheGuardEndsOnlyTheDescendants() throws Exception {
        ProcessTree other = start("exec sleep 60");
        ProcessTree tree = start("sh -c \"trap '' TERM; echo \\$\\$ >worker; while :; do sleep 1; done\" & wait");
        ProcessHandle worker = worker();

        ProcessWatchdog.begin("A_MARK_THAT_NO_PROCESS_HAS", tree.root(), Duration.ofSeconds(1))
                .vanish();

        Eventually.isTrue(() -> ProcessState.hasEnded(worker));
        assertThat(other.root().isAlive()).isTrue();
        other.end(LONG);
    }

    @Test
    void unguardedProcessKeepsRunning() throws Exception {
        ProcessTree tree = start("echo $$ >worker; exec sleep 60");
        ProcessHandle worker = worker();
        ProcessWatchdog guard = ProcessWatchdog.begin(tree.mark(), tree.root(), Duration.ZERO);

        guard.close();

        assertThat(guard.awaitEnd()).isZero();
        assertThat(ProcessState.hasEnded(worker)).isFalse();
        tree.end(LONG);
    }

    @Test
    void aProcessWhoseParentNeverAsksForItHasEnded() throws Exception {
        ProcessTree parent = start("sh -c 'echo $$ >worker' & exec sleep 60");
        try {
            ProcessHandle zombie = worker();

            Eventually.isTrue(() -> ProcessState.hasEnded(zombie));
            assertThat(zombie.isAlive()).as("for Java").isTrue();
        } finally {
            parent.end(LONG);
        }
    }

    private ProcessTree start(String script) throws Exception {
        return ProcessTree.start(new ProcessBuilder("sh", "-c", script).directory(directory.toFile()));
    }

    /** Returns the process that has written its PID. */
    private ProcessHandle worker() throws Exception {
        Path file = directory.resolve("worker");
        return Eventually.present(
                () -> Files.exists(file) && Files.readString(file).endsWith("\n")
                        ? ProcessHandle.of(Long.parseLong(Files.readString(file).strip()))
                        : Optional.empty());
    }
}
