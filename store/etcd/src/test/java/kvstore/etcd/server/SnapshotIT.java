package kvstore.etcd.server;

import static kvstore.etcd.testing.Requests.all;
import static kvstore.etcd.testing.Requests.bytes;
import static kvstore.etcd.testing.Requests.compact;
import static kvstore.etcd.testing.Requests.delete;
import static kvstore.etcd.testing.Requests.get;
import static kvstore.etcd.testing.Requests.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assertions.assertTimeout;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import kvstore.etcd.testing.EtcdClient;
import kvstore.etcd.testing.EtcdCluster;
import kvstore.etcd.testing.SnapshotFiles;
import kvstore.etcd.v3.KeyValue;
import kvstore.etcd.v3.SnapshotResponse;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The {@code Snapshot} call with slow clients and failing nodes. */
@LongTest
class SnapshotIT {
    @TempDir
    Path directory;

    /** Writes more than the buffers of a connection hold. */
    private static void fill(EtcdClient client) {
        for (int i = 0; i < 24; i++) {
            client.call(put("p/" + i, "x".repeat(1 << 20)));
        }
    }

    private static Iterator<SnapshotResponse> startAndPause(EtcdClient client) {
        Iterator<SnapshotResponse> chunks = SnapshotFiles.start(client);
        assertThat(chunks).hasNext();
        return chunks;
    }

    private List<KeyValue> keysOf(Iterator<SnapshotResponse> chunks) throws IOException {
        return SnapshotFiles.keys(SnapshotFiles.save(chunks, directory.resolve("saved.db")));
    }

    @Test
    void snapshotNeedsNoQuorum() throws Exception {
        try (EtcdCluster cluster = EtcdCluster.enabled(3, directory)) {
            EtcdClient survivor = cluster.node("n1").client();
            survivor.call(put("a", "1"));
            List<KeyValue> before = survivor.range(all()).getKvsList();
            cluster.stop("n2");
            cluster.stop("n3");

            assertThat(keysOf(SnapshotFiles.start(survivor))).isEqualTo(before);
        }
    }

    @Test
    void restartedNodeSendsNoSnapshotThatLacksAcknowledgedWrites() throws Exception {
        try (EtcdCluster cluster = EtcdCluster.enabled(3, directory)) {
            cluster.follower().client().call(put("flushed", "1"), get("flushed"));
            cluster.flush(cluster.follower());
            cluster.follower().client().call(put("logged", "1"), get("logged"));
            EtcdCluster.Running restarted = cluster.crashAndRestart(cluster.follower());

            Iterator<SnapshotResponse> chunks = SnapshotFiles.start(restarted.client());
            assertThatThrownBy(() -> restarted.client().call(put("", ""))) // rejected after the first call has arrived
                    .hasMessageContaining("key is not provided");
            cluster.isolate(restarted, false);

            assertThat(keysOf(chunks)).hasSize(2);
        }
    }

    @Test
    void writesAndCompactionsDuringATransferDoNotChangeTheFile() throws Exception {
        try (EtcdCluster cluster = EtcdCluster.enabled(1, directory);
                EtcdClient slow = EtcdClient.to(cluster.leader().server().url())) {
            EtcdClient writer = cluster.leader().client();
            fill(writer);
            Iterator<SnapshotResponse> chunks = startAndPause(slow);

            writer.call(delete("p/"), put("late", "1"), compact(27));

            assertThat(keysOf(chunks)).extracting(KeyValue::getKey).hasSize(24).doesNotContain(bytes("late"));
        }
    }

    @Test
    void transfersAreLimitedUntilTheirClientsCancel() throws Exception {
        try (EtcdCluster cluster = EtcdCluster.enabled(1, directory)) {
            EtcdClient client = cluster.leader().client();
            fill(client);
            try (EtcdClient slow = EtcdClient.to(cluster.leader().server().url())) {
                for (int i = 0; i < SnapshotService.MAX_TRANSFERS; i++) {
                    startAndPause(slow);
                }
                assertThatThrownBy(() -> startAndPause(client)).hasMessageContaining("too many requests");
            }

            assertTimeout(
                    Duration.ofSeconds(50),
                    () -> // before the stall timeout
                    Eventually.isTrue(() -> catchThrowable(() -> keysOf(SnapshotFiles.start(client))) == null));
        }
    }

    @Test
    void transferFailsWhenItsNodeStops() throws Exception {
        try (EtcdCluster cluster = EtcdCluster.enabled(1, directory);
                EtcdClient slow = EtcdClient.to(cluster.leader().server().url())) {
            fill(cluster.leader().client());
            Iterator<SnapshotResponse> chunks = startAndPause(slow);

            cluster.stop("n1");

            assertThatThrownBy(() -> keysOf(chunks)).isInstanceOf(StatusRuntimeException.class);
        }
    }

    @Test
    void transferFailsWhenItsNodeInstallsARaftSnapshot() throws Exception {
        try (EtcdCluster cluster = EtcdCluster.enabled(3, directory);
                EtcdClient slow = EtcdClient.to(cluster.follower().server().url())) {
            EtcdCluster.Running lagging = cluster.follower();
            EtcdClient leader = cluster.leader().client();
            fill(lagging.client());
            cluster.isolate(lagging, true);
            for (int i = 0; i < 200; i++) {
                leader.call(put("late", "x"), put("ballast", "x".repeat(1 << 20)));
            }
            Eventually.isTrue(
                    () -> cluster.leader().node().status().getGroups(0).getDurable() > 300);
            Iterator<SnapshotResponse> chunks = startAndPause(slow);

            cluster.isolate(lagging, false);
            Eventually.isTrue(() -> lagging.node().control().extension().revision() > 400);

            assertThatThrownBy(() -> keysOf(chunks)).hasMessageContaining("take the snapshot again");
        }
    }
}
