package kvstore.raft.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Replays the run that {@code kv learn check} or {@code kv raft --mine} has saved last, in this JVM and without a
 * timeout. Set a breakpoint in your node, and debug this test. To stop only in row 7 of the diagram, give the breakpoint
 * the condition {@code Thread.currentThread().getName().equals("row 7")}.
 */
class ReplayTest {
    @Test
    void savedRunBreaksNoCheck() throws IOException {
        // An editor starts a test in the module's directory, or in the copy's.
        Optional<Path> saved = Stream.of("failure.run", "../failure.run")
                .map(Path::of)
                .filter(Files::exists)
                .findFirst();
        assumeTrue(saved.isPresent(), "no run has failed yet");

        Optional<Failure> failure = Replayer.debug(RunText.parse(Files.readString(saved.orElseThrow())));

        assertThat(failure).as("the failed check").isEmpty();
    }
}
