package kvstore.course.raft.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kvstore.CorruptionException;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.cli.Run;
import kvstore.course.launch.Deployment;
import kvstore.net.KvClient;
import kvstore.ports.FreePorts;
import kvstore.repeat.LongTest;
import kvstore.simple.raft.ClusterFile;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@LongTest
class RaftClusterIT {

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path temporary;

    private void raft(String... words) {
        Run run = new Run(temporary.resolve("unused"));
        String[] arguments = Stream.concat(Stream.of("--data=" + directory(), "raft"), Stream.of(words))
                .toArray(String[]::new);
        assertThat(run.kv(arguments)).as(run::errors).isZero();
    }

    private Path directory() {
        return temporary.resolve("raft");
    }

    private RaftCluster create(int nodes) throws IOException {
        int port = FreePorts.firstOf(ClusterFile.PEER_PORT_DISTANCE + nodes);
        return RaftCluster.create(directory(), nodes, port, RaftCluster.DEFAULT_ENGINE);
    }

    @AfterEach
    void stop() throws Exception {
        if (Files.exists(directory().resolve("n1/log.txt"))) {
            raft("stop");
        }
    }

    @Test
    void acknowledgedWritesSurviveTheEndOfTheLeaderAndThenOfAllNodes() throws Exception {
        RaftCluster cluster = create(3);
        raft("start");
        Deployment nodes = Deployment.of(cluster);
        String addresses = String.join(",", nodes.addresses());
        put(addresses, "a");
        raft("kill", Eventually.present(() -> nodes.leaderOf("")));
        put(addresses, "b");
        raft("stop");

        raft("start");

        assertThat(Eventually.present(() -> keys(addresses))).containsExactly("a", "b");
    }

    /** Writes a key with retries, because on a busy machine the leader may change at any time. */
    private static void put(String addresses, String key) throws Exception {
        Eventually.isTrue(() -> {
            try (KvClient client = KvClient.connect(addresses)) {
                client.put(key.getBytes(UTF_8), "1".getBytes(UTF_8));
                return true;
            } catch (IOException again) {
                return false;
            }
        });
    }

    private static Optional<List<String>> keys(String addresses) {
        List<String> keys = new ArrayList<>();
        try (KvClient client = KvClient.connect(addresses);
                Cursor cursor = client.scan(KeyRange.all())) {
            while (cursor.next()) {
                keys.add(new String(cursor.key(), UTF_8));
            }
            return Optional.of(keys);
        } catch (IOException again) {
            return Optional.empty();
        }
    }

    @Test
    void clientsHearThatTimesToLiveAreUnknownHere() throws Exception {
        RaftCluster cluster = create(1);
        raft("start");

        try (KvClient client =
                KvClient.connect(Deployment.of(cluster).addresses().getFirst())) {
            assertThatThrownBy(() -> client.put("a".getBytes(UTF_8), "1".getBytes(UTF_8), Duration.ofHours(1)))
                    .isInstanceOf(UnsupportedOperationException.class);
        }
    }

    @Test
    void nodeThatHasLostItsLogDoesNotVoteAgain() throws Exception {
        RaftCluster cluster = create(1);
        Files.move(directory().resolve("n1/log"), temporary.resolve("lost"));

        assertThatThrownBy(() -> cluster.run("n1"))
                .isInstanceOf(CorruptionException.class)
                .hasMessageContaining("no such file");
    }

    @Test
    void damagedClusterFileIsRefused() throws Exception {
        create(1);
        Path file = directory().resolve("RAFT");
        Files.writeString(file, Files.readString(file).replace("nodes 1", "nodes 3"));

        assertThatThrownBy(() -> RaftCluster.in(directory())).isInstanceOf(CorruptionException.class);
    }

    @Test
    void directoryWithOtherFilesIsLeftAlone() throws Exception {
        Files.createDirectories(directory().resolve("photos"));

        assertThatThrownBy(() -> RaftCluster.create(directory(), 3, FreePorts.one(), RaftCluster.DEFAULT_ENGINE))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("there are other files in");
        assertThat(directory()).isDirectoryContaining("glob:**/photos");
    }
}
