package kvstore.production.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import kvstore.cluster.node.RestoredNodeBuilder;
import kvstore.cluster.node.TestCluster;
import kvstore.net.KvClient;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The leader's store is corrupt. One follower has all writes, and the other one has none. */
@Timeout(300)
@LongTest
class CorruptStoreRecoveryIT {
    private static final int KEYS = 50;

    @TempDir
    private static Path nodes;

    private static Path leader;
    private static Path current;
    private static Path stale;

    @TempDir
    private Path directory;

    @BeforeAll
    static void writeAndStop() throws Exception {
        try (TestCluster cluster = TestCluster.started(3, nodes, TestCluster.STABLE);
                KvClient client = cluster.client()) {
            client.delete(new byte[1]);
            Eventually.isTrue(() -> Stream.of("n1", "n2", "n3")
                    .allMatch(name -> cluster.node(name).status().getGroups(0).getApplied() > 0));
            String stopped = cluster.follower();
            stale = cluster.directoryOf(stopped);
            cluster.stop(stopped);
            Random random = new Random(1);
            for (byte key = 0; key < KEYS; key++) {
                byte[] value = new byte[4096];
                random.nextBytes(value);
                client.put(new byte[] {key}, value);
            }
            leader = cluster.directoryOf(cluster.leader());
            current = cluster.directoryOf(cluster.follower());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "sstable, flip",
        "sstable, truncate",
        "sstable, delete",
        "MANIFEST, zero",
        "MANIFEST, delete",
        "STORE, flip",
        "STORE, zero",
        "STORE, delete"
    })
    void intactStoreIsContinuedByTheLongestLog(String prefix, String damage) throws Exception {
        Path file;
        try (Stream<Path> files = Files.walk(leader)) {
            file = files.filter(path -> path.getFileName().toString().startsWith(prefix))
                    .findFirst()
                    .orElseThrow();
        }
        byte[] intact = Files.readAllBytes(file);
        byte[] flipped = intact.clone();
        flipped[intact.length / 2] ^= 1;
        switch (damage) {
            case "flip" -> Files.write(file, flipped);
            case "zero" -> Files.write(file, new byte[intact.length]);
            case "truncate" -> Files.write(file, Arrays.copyOf(intact, intact.length / 2));
            default -> Files.delete(file);
        }
        try {
            Recovery all = recovery(leader, stale, current);
            Recovery.CorruptStore skipped = all.corruptStores().get(0);
            assertThat(skipped.damage().file()).isEqualTo(file);
            assertThat(all.mayLoseWrites(skipped)).isFalse();
            try (RestoredNodeBuilder next = RestoredNodeBuilder.begin(
                    directory.resolve("new"), TestCluster.newMember("n1"), TestCluster.options())) {
                all.restore(next);
                assertThat(next.finish()).isEqualTo(KEYS);
            }

            Recovery combined = recovery(leader, stale);
            assertThat(combined.lostQuorums()).isEmpty();
            assertThat(combined.takesEverything()).isTrue();
            try (RestoredNodeBuilder next = RestoredNodeBuilder.begin(
                    directory.resolve("combined"), TestCluster.newMember("n1"), TestCluster.options())) {
                combined.restore(next);
                assertThat(next.finish())
                        .as("the stale store with the leader's log")
                        .isEqualTo(KEYS);
            }

            assertThatThrownBy(() -> recovery(leader)).hasMessageContainingAll(file.toString(), "restore a backup");
        } finally {
            Files.write(file, intact);
        }
    }

    private Recovery recovery(Path... left) throws IOException {
        return Recovery.from(List.of(left), directory, TestCluster.options());
    }
}
