package kvstore.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kvstore.ports.FreePorts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ElectionTimeoutTest {
    @TempDir
    private Path directory;

    @Test
    void localClusterPassesItsValueToEachNode() throws IOException {
        LocalCluster cluster = new LocalCluster(directory, new NodeProcesses(List.of()));
        cluster.createAtFreePorts(1, FreePorts.firstOf(LocalCluster.LOG_PORT_DISTANCE + 1), false);

        cluster.remember(Map.of(PersistentOption.ELECTION_TIMEOUT, "2s"));

        assertThat(cluster.argumentsFor(cluster.nodes().get(0))).containsSequence("--election-timeout", "2s");
    }

    @ParameterizedTest
    @CsvSource({"100ms, between 500ms and 5s", "1m, between 500ms and 5s", "700, --election-timeout"})
    void invalidValueIsRejected(String value, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ElectionTimeout.parse(value))
                .withMessageContaining(message);
    }

    @Test
    void corruptFileIsNamed() throws IOException {
        Path file = Files.writeString(directory.resolve("ELECTION_TIMEOUT"), "soon");

        assertThatIOException()
                .isThrownBy(() -> PersistentOption.ELECTION_TIMEOUT.read(directory))
                .withMessageContaining(file.toString());
    }
}
