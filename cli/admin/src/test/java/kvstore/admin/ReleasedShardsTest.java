package kvstore.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kvstore.admin.ReleasedRangesAndEtcdTest.etcdKeys;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.Snapshot;
import kvstore.StoreOptions;
import kvstore.cli.Run;
import kvstore.cluster.node.StoppedNode;
import kvstore.cluster.state.Settings;
import kvstore.io.RealDisk;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Opens data that 0.3.0 to 0.6.0 each wrote: four nodes with three shards after writes across them, with etcd keys
 * in format 5; their backup; and a store of each simple engine. Never regenerate the archives.
 */
@ParameterizedClass
@ValueSource(strings = {"fde75ba2", "57d7f7fc", "faab44a9", "baea370a"})
class ReleasedShardsTest {
    private static final StoreOptions OPTIONS = StoreOptions.defaults().withMemtableBytes(1 << 20);

    /** Each with its create revision, mod revision, version and lease. */
    private static final List<String> ETCD_KEYS =
            List.of("/k1=second 2 6 2 0", "/k3=third 4 8 2 0", "/k4=first 5 5 1 0");

    @TempDir
    private Path directory;

    private final String commit;

    ReleasedShardsTest(String commit) {
        this.commit = commit;
    }

    @BeforeEach
    void unpack() throws IOException {
        ReleasedDataTest.unpack("released-" + commit + ".zip", directory);
    }

    @ParameterizedTest
    @ValueSource(strings = {"simple-map", "simple-lsm", "simple-leveled"})
    void simpleEngineKeepsItsKeys(String engine) throws IOException {
        Run run = new Run(directory.resolve(engine)).variable("KV_ENGINE", engine);

        assertThat(run.kv("scan")).as(run::errors).isZero();

        assertThat(run.output().lines().toList()).isEqualTo(Files.readAllLines(directory.resolve("simple.entries")));
    }

    @Test
    void everyKeyIsOnThreeReplicas() throws IOException {
        List<String> found = new ArrayList<>();
        for (String name : List.of("n1", "n2", "n3", "n4")) {
            StoppedNode node = node("shards/" + name);
            for (String shard : node.groups().stream().skip(1).toList()) {
                try (StoppedNode.Data data = open(node, shard)) {
                    assertThat(data.damage()).isEmpty();
                    found.addAll(pairs(data));
                }
            }
        }

        assertThat(found).hasSameElementsAs(expectedPairs()).allMatch(pair -> Collections.frequency(found, pair) == 3);
    }

    @Test
    void firstGroupKeepsItsFormatAndEtcdHistory() throws IOException {
        StoppedNode node = node("shards/n1");
        try (StoppedNode.Data data = open(node, node.firstGroup())) {
            assertThat(Settings.hasUpgradedExtension(data.store().settings())).isTrue();
            assertThat(etcdKeys(data, 0)).isEqualTo(ETCD_KEYS);
            assertThat(etcdKeys(data, 5))
                    .containsExactly(
                            "/k1=first 2 2 1 0", "/k2=first 3 3 1 0", "/k3=first 4 4 1 0", "/k4=first 5 5 1 0");
        }
    }

    @Test
    void backupRestoresAllShardsAndTheEtcdKeys() throws IOException {
        Run run = new Run(directory.resolve("unused"));
        String backups = directory.resolve("shards-backups").toString();

        assertThat(run.kv(
                        "restore",
                        backups,
                        "--data",
                        directory.resolve("restored").toString()))
                .as(run::errors)
                .isZero();

        StoppedNode node = node("restored");
        try (StoppedNode.Data data = open(node, node.firstGroup())) {
            assertThat(pairs(data)).isEqualTo(expectedPairs());
            assertThat(etcdKeys(data, 0)).isEqualTo(ETCD_KEYS);
        }
    }

    private List<String> expectedPairs() throws IOException {
        return Files.readAllLines(directory.resolve("shards.entries"));
    }

    private StoppedNode node(String name) throws IOException {
        return StoppedNode.in(directory.resolve(name), RealDisk.instance());
    }

    private StoppedNode.Data open(StoppedNode node, String group) throws IOException {
        return node.open(group, directory.resolve(node.name() + "-" + group), OPTIONS, (store, placement) -> {});
    }

    static List<String> pairs(StoppedNode.Data data) throws IOException {
        List<String> pairs = new ArrayList<>();
        try (Snapshot snapshot = data.store().snapshot();
                Cursor cursor = snapshot.scan(KeyRange.all())) {
            while (cursor.next()) {
                pairs.add(new String(cursor.key(), UTF_8) + "\t" + new String(cursor.value(), UTF_8));
            }
        }
        return pairs;
    }
}
