package kvstore.admin;

import static kvstore.admin.ReleasedRangesAndEtcdTest.etcdKeys;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import kvstore.StoreOptions;
import kvstore.cluster.node.StoppedNode;
import kvstore.io.RealDisk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Opens clusters of released versions. Never regenerate the archives.
 *
 * <ul>
 *   <li>327ff945, the first release with clusters: three nodes that were killed, and four nodes with shards.
 *   <li>0.7.0: four nodes with two shards and etcd keys, filled by {@code kv restore --into-empty} and then killed.
 *   <li>ffe21a13: a node with the etcd API in format 4 that was killed, so that all its commands are only in the log.
 * </ul>
 */
class ReleasedClustersTest {
    private static final StoreOptions OPTIONS = StoreOptions.defaults().withMemtableBytes(1 << 20);

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({"327ff945, killed, 3", "327ff945, divided, 4", "c1cfe453, refilled, 4"})
    void everyKeyIsOnThreeReplicas(String commit, String cluster, int nodes) throws IOException {
        ReleasedDataTest.unpack("released-" + commit + ".zip", directory);

        List<String> found = new ArrayList<>();
        for (int number = 1; number <= nodes; number++) {
            StoppedNode node = node(cluster + "/n" + number);
            List<String> groups = node.groups();
            for (String group : groups.size() == 1 ? groups : groups.subList(1, groups.size())) {
                try (StoppedNode.Data data = open(node, group)) {
                    assertThat(data.damage()).isEmpty();
                    found.addAll(ReleasedShardsTest.pairs(data));
                }
            }
        }

        List<String> expected = Files.readAllLines(directory.resolve(cluster + ".entries")).stream()
                .map(pair -> pair.replace("\\x7B", "{")) // as that release's scan printed it
                .flatMap(pair -> Collections.nCopies(3, pair).stream())
                .sorted()
                .toList();
        assertThat(found.stream().sorted().toList()).isEqualTo(expected);
    }

    @Test
    void refilledClusterKeepsItsRestoredAndLaterEtcdKeys() throws IOException {
        ReleasedDataTest.unpack("released-c1cfe453.zip", directory);
        StoppedNode node = node("refilled/n1");

        try (StoppedNode.Data data = open(node, node.firstGroup())) {
            assertThat(etcdKeys(data, 0))
                    .containsExactly(
                            "/k1=second 2 6 2 0",
                            "/k3=third 4 8 2 0",
                            "/k4=first 5 5 1 0",
                            "late=yes 12686826470001 12686826470001 1 0");
        }
    }

    @Test
    void etcdCommandsOfFormatFourReplayToWhatThatReleaseServed() throws IOException {
        ReleasedDataTest.unpack("released-ffe21a13-killed.zip", directory);
        StoppedNode node = node("etcd/n1");

        try (StoppedNode.Data data = open(node, node.firstGroup())) {
            assertThat(data.damage()).isEmpty();
            assertThat(etcdKeys(data, 0))
                    .containsExactly(
                            "k1=again 2 8 2 0",
                            "k3=back 13 13 1 0",
                            "k4=v4 5 5 1 0",
                            "k5=v5 6 6 1 0",
                            "leased=x 10 10 1 7");
            assertThat(etcdKeys(data, 7))
                    .containsExactly(
                            "k1=v1 2 2 1 0",
                            "k2=v2 3 3 1 0",
                            "k3=v3 4 4 1 0",
                            "k4=v4 5 5 1 0",
                            "k5=v5 6 6 1 0",
                            "k6=v6 7 7 1 0");
        }
    }

    private StoppedNode node(String name) throws IOException {
        return StoppedNode.in(directory.resolve(name), RealDisk.instance());
    }

    private StoppedNode.Data open(StoppedNode node, String group) throws IOException {
        return node.open(group, directory.resolve(node.name() + "-" + group), OPTIONS, (store, placement) -> {});
    }
}
