package kvstore.raft.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Replays the run that {@code kv learn check} or {@code kv raft --mine} has saved last, in this JVM and without a
 * timeout. Set a breakpoint in your node, and debug this test. To stop only in row 7 of the diagram, give the breakpoint
 * the condition {@code Thread.currentThread().getName().equals("row 7")}.
 *
 * <p>The name does not end in {@code Test}, so that Maven runs this class only on request.
 */
class LastRun {
    @Test
    void savedRunBreaksNoCheck() throws IOException, URISyntaxException {
        // The working directory depends on who starts the test, but the classes are in MODULE/target/test-classes.
        Path classes = Path.of(
                getClass().getProtectionDomain().getCodeSource().getLocation().toURI());
        Path saved = classes.resolve("../../../failure.run").normalize();
        assertThat(saved).as("the run that a failing check saves").exists();
        Run run = RunText.parse(Files.readString(saved));

        Optional<Failure> failure =
                Replayer.debug(run, row -> Thread.currentThread().setName("row " + row));

        assertThat(failure).as("the failed check").isEmpty();
    }
}
