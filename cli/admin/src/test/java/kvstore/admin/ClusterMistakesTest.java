package kvstore.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kvstore.admin.cluster.LocalCluster;
import kvstore.admin.cluster.NodeProcesses;
import kvstore.cli.Run;
import kvstore.cli.terminal.Environment.Terminals;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the errors for misused cluster commands when no cluster is running. */
class ClusterMistakesTest {
    private static final int PORT = 7401;

    @TempDir
    Path directory;

    @Test
    void aTakenPortLeavesNothingOfANewCluster() throws IOException {
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Run run = new Run(directory);

            assertThat(run.kv("--data", cluster(), "cluster", "start", "--port", "" + (other.getLocalPort() - 1)))
                    .isEqualTo(4);

            assertThat(run.errors()).contains("is in use, and the cluster needs it; choose others with --port");
            assertThat(directory.resolve("cluster")).doesNotExist();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "--etcd-port=7399, --etcd-port and --port would both use port 7401",
        "--redis-port=7603, --redis-port and Raft traffic would both use port 7603",
        "--redis-port=9002, --redis-port and --http-port would both use port 9002"
    })
    void overlappingPortsAreRejectedBeforeAClusterIsCreated(String option, String message) {
        Run run = new Run(directory);

        assertThat(run.kv("--data", cluster(), "cluster", "start", "--http-port=9000", option))
                .isEqualTo(2);

        assertThat(run.errors()).contains(message);
        assertThat(directory.resolve("cluster")).doesNotExist();
    }

    @Test
    void anotherPortForAnExistingClusterIsRefused() throws IOException {
        create();
        Run run = new Run(directory);

        assertThat(run.kv("--data", cluster(), "cluster", "start", "--port", "8000"))
                .isEqualTo(2);

        assertThat(run.errors())
                .contains("this cluster's ports are already assigned, and its first node is at 127.0.0.1:7401");
    }

    @Test
    void decliningTheConfirmationKeepsTheNode() throws IOException {
        create();
        Run run = new Run(directory)
                .terminals(new Terminals(true, true, true, true))
                .input("n\n");

        for (String change : List.of("remove", "replace")) {
            assertThat(run.kv("--data", cluster(), "cluster", change, "2")).isEqualTo(2);

            assertThat(run.errors()).contains("This cannot be undone.", "Continue?", "nothing was changed");
        }
        assertThat(directory.resolve("cluster/n2/NODE")).exists();
    }

    @Test
    void restartAsksBeforeItReplacesANodeWhoseDirectoryIsMissing() throws IOException {
        create();
        Files.move(directory.resolve("cluster/n2"), directory.resolve("unmounted"));
        Run run = new Run(directory)
                .terminals(new Terminals(true, true, true, true))
                .input("n\n");

        assertThat(run.kv("--data", cluster(), "cluster", "restart", "2")).isEqualTo(2);

        assertThat(run.errors())
                .contains("n2 has no directory", "This cannot be undone.", "Continue?", "nothing was changed");
        assertThat(directory.resolve("cluster/n2")).doesNotExist();
    }

    @Test
    void aScriptIsNotAsked() throws IOException {
        create();
        Run run = new Run(directory);

        assertThat(run.kv("--data", cluster(), "cluster", "remove", "2")).isEqualTo(4);

        assertThat(run.errors())
                .isEqualTo("kv: no other node is running; start them first with 'kv cluster restart'\n");
    }

    private String cluster() {
        return directory.resolve("cluster").toString();
    }

    private void create() throws IOException {
        new LocalCluster(directory.resolve("cluster"), NodeProcesses.ofThisProgram()).create(3, PORT);
    }
}
