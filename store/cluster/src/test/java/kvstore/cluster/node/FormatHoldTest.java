package kvstore.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import kvstore.directory.FileNames;
import kvstore.io.sim.SimulatedDisk;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class FormatHoldTest {
    private static final Path DIRECTORY = Path.of("/node");

    private final SimulatedDisk disk = new SimulatedDisk();
    private final FormatHold hold;

    FormatHoldTest() throws IOException {
        disk.createDirectories(DIRECTORY);
        disk.forceDirectory(Path.of("/"));
        hold = new FormatHold(DIRECTORY, disk);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void acknowledgedChangeSurvivesAPowerCut(boolean held) throws IOException {
        hold.set(!held);
        hold.set(held);

        SimulatedDisk restarted = disk.history()
                .state("after " + disk.operationCount() + ": none")
                .disk();

        assertThat(new FormatHold(DIRECTORY, restarted).isHeld()).isEqualTo(held);
    }

    @Test
    void holdSucceedsAfterACrashDuringAnEarlierAttempt() throws IOException {
        disk.create(DIRECTORY.resolve(FileNames.temporary("FORMAT_HOLD"))).close();

        hold.set(true);

        assertThat(new FormatHold(DIRECTORY, disk).isHeld()).isTrue();
    }

    @Test
    void holdWaitsForARaiseThatHasPassedItsCheck() throws Exception {
        CompletableFuture<Boolean> checked = new CompletableFuture<>();
        CompletableFuture<Boolean> committed = new CompletableFuture<>();
        FutureTask<Boolean> raising =
                new FutureTask<>(() -> hold.raise(() -> checked.complete(true) && committed.join()));
        FutureTask<Boolean> holding = new FutureTask<>(() -> {
            hold.set(true);
            return committed.isDone();
        });
        Thread operator = new Thread(holding);
        new Thread(raising).start();
        checked.join();

        operator.start();
        Eventually.isTrue(() -> operator.getState() == Thread.State.BLOCKED || holding.isDone());
        committed.complete(true);

        assertThat(raising.get()).isTrue();
        assertThat(holding.get())
                .as("the raise had committed when the hold returned")
                .isTrue();
    }
}
