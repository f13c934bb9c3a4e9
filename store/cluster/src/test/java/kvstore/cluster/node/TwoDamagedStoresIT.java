package kvstore.cluster.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import kvstore.cluster.group.GroupMember;
import kvstore.corruption.NodeFile;
import kvstore.net.KvClient;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** P17: the only intact store is older than the logs of the other two nodes, and its own log is the shortest. */
@LongTest
@Timeout(300)
class TwoDamagedStoresIT {
    private static final int KEYS = 20;
    private static final int VALUE_BYTES = 500_000;

    /** So large that the values do not cause an idle flush. */
    private static final int MEMTABLE_BYTES = 512 << 20;

    @Test
    void intactStoreAndLongestLogsRepairTheClusterAfterAnOutage(@TempDir Path directory) throws Exception {
        try (TestCluster cluster = TestCluster.started(3, directory, TestCluster.STABLE)) {
            String intact = cluster.follower();
            List<String> damaged = List.of(cluster.leader(), cluster.follower(intact));
            FailingDisk disk = new FailingDisk();
            cluster.stop(intact);
            cluster.start(
                    intact,
                    TestCluster.options().withMemtableBytes(MEMTABLE_BYTES).withDisk(disk.disk()));
            try (KvClient client = cluster.client(damaged.get(0))) {
                purgeLogs(cluster, damaged, client);
                crash(cluster, intact, disk);
                for (int i = 0; i < KEYS; i++) {
                    client.put(("k" + i).getBytes(UTF_8), ("v" + i).getBytes(UTF_8));
                }
            }
            cluster.stopAll();
            for (String node : damaged) {
                Path manifest = NodeFile.MANIFEST.in(cluster.directoryOf(node)).get(0);
                byte[] bytes = Files.readAllBytes(manifest);
                bytes[20] ^= 1;
                Files.write(manifest, bytes);
            }

            cluster.start(intact);
            for (String node : damaged) {
                cluster.start(node);
            }

            try (KvClient client = cluster.client()) {
                NumberedKeys.assertPresent(client, "k", "v", KEYS);
            }
        }
    }

    private static void purgeLogs(TestCluster cluster, List<String> nodes, KvClient client) throws Exception {
        byte[] value = new byte[VALUE_BYTES];
        new Random(0).nextBytes(value);
        for (int i = 0; i < KEYS; i++) {
            client.put(new byte[] {1}, value);
        }
        for (String node : nodes) {
            Eventually.isTrue(() -> {
                member(cluster, node).use(store -> {
                    store.flush();
                    return store;
                });
                return NodeFile.CLOSED_SEGMENT.in(cluster.directoryOf(node)).isEmpty();
            });
        }
    }

    /** Stops a node that has all entries so far in its log, but none of the large ones in a table. */
    private static void crash(TestCluster cluster, String node, FailingDisk disk) throws Exception {
        GroupMember member = member(cluster, node);
        member.reach(member(cluster, cluster.leader()).committed()).get();
        long now = System.nanoTime();
        Eventually.isTrue(
                () -> cluster.node(node).groups().first().housekeeping().haveAllRunSince(now));
        assertThat(NodeFile.CLOSED_SEGMENT.in(cluster.directoryOf(node))).isNotEmpty();
        disk.allow(0);
        cluster.stop(node); // its last flush fails
        assertThat(NodeFile.TABLE.in(cluster.directoryOf(node)))
                .allMatch(table -> table.toFile().length() < VALUE_BYTES);
    }

    private static GroupMember member(TestCluster cluster, String node) {
        return cluster.node(node).groups().first().member();
    }
}
