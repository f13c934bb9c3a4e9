package kvstore.operator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import kvstore.cluster.v1.GroupStatus;
import kvstore.net.KvClient;
import kvstore.nodes.BuiltJar;
import kvstore.nodes.ProcessCluster;
import kvstore.ports.FreePorts;
import kvstore.repeat.LongTest;
import kvstore.repeat.Setting;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** P17: the memory of a node's replicas is a share of its heap, with the default sizes of the cache and the memtables. */
@Tag("alone") // this test's nodes keep two processors busy
@Timeout(900)
@LongTest
class SmallHeapIT {
    private static final int FOLLOWER = 3;
    private static final int VALUE_BYTES = 256 << 10;

    private final Random random = new Random(Setting.seed());

    @TempDir
    private Path directory;

    @Test
    void followerOfSixShardsCatchesUpOnThreeTimesItsHeap() throws Exception {
        try (ProcessCluster cluster = ProcessCluster.in(directory.resolve("cluster"))) {
            createWithEightShards(cluster);
            write(cluster, 640); // a snapshot is then larger than the backlog, so the leaders retain their logs
            Map<String, Long> backlog = new HashMap<>(appliedOn(cluster, FOLLOWER));
            assertThat(backlog).as("the metadata group and the shards").hasSize(7);
            var _ = cluster.hosts().kill(FOLLOWER);
            write(cluster, 512);
            for (int node : List.of(1, 2)) { // each shard has a replica on one of them
                appliedOn(cluster, node).forEach((group, index) -> backlog.replace(group, index));
            }

            Path log = directory.resolve("follower.log");
            List<String> command = BuiltJar.kv("-Xmx128m", "-XX:+ExitOnOutOfMemoryError");
            command.addAll(List.of(
                    "node", "--data", cluster.hosts().directory(FOLLOWER).toString()));
            Process follower = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();

            Eventually.isTrue(() -> !follower.isAlive() || hasApplied(cluster, backlog));
            assertThat(follower.isAlive()).as(Files.readString(log)).isTrue();
        }
    }

    private void createWithEightShards(ProcessCluster cluster) throws Exception {
        for (int node = 1; node <= 4; node++) {
            List<String> options = new ArrayList<>(List.of("--no-redis", "--election-timeout=3s"));
            options.add("--address=127.0.0.1:" + FreePorts.one());
            options.add("--log-address=127.0.0.1:" + FreePorts.one());
            var _ = cluster.launch(node, BuiltJar.kv("-Xmx512m"), options, directory.resolve(node + ".log"));
        }
        try (Program program = new Program(directory, Map.of())) {
            Program.Ended ended = program.run(
                    "cluster balance --yes --shards 8 --connect " + cluster.addresses(), Deadline.after(300_000), true);
            assertThat(ended.isDone()).as(ended::toString).isTrue();
        }
    }

    private void write(ProcessCluster cluster, int mebibytes) throws IOException {
        byte[] value = new byte[VALUE_BYTES];
        try (KvClient client = cluster.client()) {
            for (int key = 0; key < (mebibytes << 20) / VALUE_BYTES; key++) {
                random.nextBytes(value);
                client.put(("key" + key).getBytes(UTF_8), value);
            }
        }
    }

    private static boolean hasApplied(ProcessCluster cluster, Map<String, Long> backlog) throws IOException {
        Map<String, Long> applied = appliedOn(cluster, FOLLOWER);
        return backlog.entrySet().stream()
                .allMatch(group -> applied.getOrDefault(group.getKey(), -1L) >= group.getValue());
    }

    /** Returns the last entry that a node has applied in each group, or nothing if it does not respond. */
    private static Map<String, Long> appliedOn(ProcessCluster cluster, int node) throws IOException {
        return cluster.find(node).orElseThrow().status().stream()
                .flatMap(status -> status.getGroupsList().stream())
                .collect(toMap(GroupStatus::getGroup, GroupStatus::getApplied));
    }
}
