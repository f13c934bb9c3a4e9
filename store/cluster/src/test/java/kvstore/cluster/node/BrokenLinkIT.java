package kvstore.cluster.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import kvstore.Snapshot;
import kvstore.WriteBatch;
import kvstore.cluster.contacts.NodeIds;
import kvstore.cluster.v1.NodeStatus;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.net.KvClient;
import kvstore.net.Slots;
import kvstore.net.StoreConnection;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A partial partition: two shard leaders cannot reach each other, but every shard keeps its quorum. */
@LongTest
@Timeout(600)
class BrokenLinkIT {
    @Test
    void writesAcrossBothShardsCommit(@TempDir Path directory) throws Exception {
        try (TestCluster cluster = TestCluster.sharded(directory);
                KvClient client = cluster.client()) {
            NodeStatus balancer = cluster.node(cluster.leader()).status();
            Map<String, byte[]> keyByLeader = new TreeMap<>();
            balancer.getPlacement().getGroupsList().forEach(shard -> keyByLeader.put(shard.getNodes(0), keyIn(shard)));
            keyByLeader.remove(balancer.getNode());
            List<String> leaders = List.copyOf(keyByLeader.keySet());
            List<byte[]> keys = List.copyOf(keyByLeader.values());
            client.write(batch(keys.get(0), keys.get(1), "before")); // raises the format, which needs all nodes

            cluster.node(NodeIds.nameOf(leaders.get(0))).allowExperiments(List.of(leaders.get(1)));
            cluster.node(NodeIds.nameOf(leaders.get(1))).allowExperiments(List.of(leaders.get(0)));
            client.write(batch(keys.get(0), keys.get(1), "coordinated by one leader"));
            client.write(batch(keys.get(1), keys.get(0), "coordinated by the other"));

            try (StoreConnection cutOff = StoreConnection.open(cluster.address(NodeIds.nameOf(leaders.get(0))));
                    Snapshot snapshot = cutOff.snapshot(false).get()) {
                assertThat(snapshot.get(keys.get(1))).asString(UTF_8).isEqualTo("coordinated by the other");
            }
        }
    }

    private static WriteBatch batch(byte[] first, byte[] second, String value) {
        return new WriteBatch().put(first, value.getBytes(UTF_8)).put(second, value.getBytes(UTF_8));
    }

    private static byte[] keyIn(PlacedGroup shard) {
        return IntStream.iterate(0, number -> number + 1)
                .mapToObj(number -> ByteString.copyFromUtf8("key" + number))
                .filter(key -> Slots.of(key) == shard.getFirstSlot())
                .findFirst()
                .orElseThrow()
                .toByteArray();
    }
}
