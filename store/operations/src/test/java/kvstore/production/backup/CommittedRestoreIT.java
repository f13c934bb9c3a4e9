package kvstore.production.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.cluster.node.NodeClient;
import kvstore.cluster.node.TestCluster;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.cluster.v1.RestoreCommit;
import kvstore.cluster.v1.RestoreOpening;
import kvstore.cluster.v1.RestoreReply;
import kvstore.cluster.v1.RestoreStep;
import kvstore.io.RealDisk;
import kvstore.net.KvClient;
import kvstore.net.Login;
import kvstore.net.Slots;
import kvstore.production.recovery.Recovery;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A restore into two shards whose command has ended after the commit, when only one shard had opened. */
@LongTest
@Timeout(600)
class CommittedRestoreIT {
    private static final List<String> NODES = List.of("n1", "n2", "n3", "n4");

    private final Map<String, String> expected = new TreeMap<>();

    @TempDir
    private Path directory;

    @AutoClose
    private TestCluster cluster;

    @BeforeEach
    void loadAllKeys() throws Exception {
        try (SmallCluster old = SmallCluster.start(directory.resolve("old"))) {
            for (int i = 0; i < 20; i++) {
                old.put("k" + i, "restored");
            }
            expected.putAll(old.contents());
            var _ = old.backUp(new BackupDirectory(directory.resolve("backups"), RealDisk.instance()), 1);
        }
        cluster = TestCluster.awaitingRestore(directory.resolve("new"));
        for (String name : NODES.subList(1, NODES.size())) {
            cluster.add(name);
        }
        Eventually.isTrue(() -> {
            try (NodeClient leader = new NodeClient(cluster.address(cluster.leader()))) {
                return leader.balance(2).getEven();
            } catch (IOException noLeaderNow) {
                return false;
            }
        });
        ClusterRestore restore = new ClusterRestore(
                StoredBackup.find(directory.resolve("backups"), RealDisk.instance()),
                ByteString.EMPTY,
                directory,
                TestCluster.options());
        assertThatThrownBy(() -> restore.into(cluster.address("n1"), Login.NONE, progress -> {
                    if (progress.shardsRead() == progress.shards()) {
                        throw new CancellationException();
                    }
                }))
                .isInstanceOf(CancellationException.class);
    }

    @Test
    void clusterFinishesItByItselfAlsoAfterAFailover() throws Exception {
        commitAndWriteToOneShard();

        String leader = cluster.leader();
        cluster.stop(leader);

        String survivor = leader.equals("n1") ? "n2" : "n1";
        Eventually.isTrue(() -> cluster.node(survivor).control().notReady().isEmpty());
        Map<String, String> served = new TreeMap<>();
        try (KvClient client = cluster.client(survivor);
                Cursor cursor = client.scan(KeyRange.all())) {
            while (cursor.next()) {
                served.put(new String(cursor.key(), UTF_8), new String(cursor.value(), UTF_8));
            }
        }
        assertThat(served).isEqualTo(expected);
    }

    @Test
    void recoveryKeepsTheRestoredKeysAndTheWritesOfTheOpenShard() throws Exception {
        commitAndWriteToOneShard();
        cluster.stopAll();

        Recovery recovery = Recovery.from(
                NODES.stream().map(cluster::directoryOf).toList(), directory.resolve("temp"), TestCluster.options());
        String manifest = recovery.backUp(new BackupDirectory(directory.resolve("recovered"), RealDisk.instance()));

        assertThat(recovery.lostQuorums()).isEmpty();
        StoredBackup recovered = StoredBackup.find(Path.of(manifest), RealDisk.instance());
        assertThat(SmallCluster.restore(recovered, directory.resolve("next"), TestCluster.options()))
                .isEqualTo(expected);
    }

    private void commitAndWriteToOneShard() throws IOException {
        String firstGroup = cluster.node("n1").status().getGroups(0).getGroup();
        try (RestoreTarget target = new RestoreTarget(cluster.address("n1"), Login.NONE);
                KvClient client = cluster.client()) {
            RestoreReply first = target.read(firstGroup);
            RestoreStep.Builder step =
                    RestoreStep.newBuilder().setId(first.getState().getPlan().getId());
            PlacedGroup shard = first.getPlacement().getGroups(0);
            var _ = target.apply(firstGroup, step.setCommit(RestoreCommit.getDefaultInstance()));
            var _ = target.apply(shard.getGroup(), step.setOpen(RestoreOpening.getDefaultInstance()));
            String key = expected.keySet().stream()
                    .filter(each -> Slots.of(ByteString.copyFromUtf8(each)) < shard.getSlots())
                    .findFirst()
                    .orElseThrow();
            client.put(key.getBytes(UTF_8), "written".getBytes(UTF_8));
            expected.put(key, "written");
        }
    }
}
