package kvstore.etcd.server;

import static kvstore.etcd.testing.Requests.bytes;
import static kvstore.etcd.testing.Requests.delete;
import static kvstore.etcd.testing.Requests.get;
import static kvstore.etcd.testing.Requests.put;
import static kvstore.etcd.testing.Requests.puts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import kvstore.cluster.node.NodeClient;
import kvstore.etcd.mvcc.RequestLimits;
import kvstore.etcd.testing.EtcdClient;
import kvstore.etcd.testing.EtcdCluster;
import kvstore.etcd.v3.DeleteRangeResponse;
import kvstore.production.settings.SettingsClient;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writes beyond the default limits, through a follower. */
@LongTest
class LargeWritesIT {
    @TempDir
    static Path directory;

    @AutoClose
    private static EtcdCluster cluster;

    @BeforeAll
    static void startWithTheHighestLimits() throws Exception {
        cluster = EtcdCluster.enabled(3, directory);
        try (NodeClient admin = cluster.admin()) {
            SettingsClient settings = new SettingsClient(admin);
            settings.change(RequestLimits.BYTES_SETTING, before -> bytes("" + RequestLimits.HIGHEST.bytes()));
            settings.change(RequestLimits.OPERATIONS_SETTING, before -> bytes("" + RequestLimits.HIGHEST.operations()));
        }
        cluster.follower().client().call(get("a")); // waits until the follower has applied the settings
    }

    @Test
    void requestOfTheHighestSizeIsReplicated() throws Exception {
        EtcdClient client = cluster.follower().client();
        String value = "x".repeat(RequestLimits.HIGHEST.bytes() - 13);

        client.call(put("a", value));

        assertThat(client.range(get("a")).getKvs(0).getValue().size()).isEqualTo(value.length());
        assertThatThrownBy(() -> client.call(put("a", value + "x"))).hasMessageEndingWith("request is too large");
    }

    @Test
    void largeDeletionIsVisibleOnEveryNodeOnceItIsAcknowledged() throws Exception {
        EtcdClient client = cluster.follower().client();
        client.call(puts("p/", 0, 10_000), puts("p/", 10_000, 10_000), puts("p/", 20_000, 10_000));

        DeleteRangeResponse response = (DeleteRangeResponse) client.call(delete("p/"));

        assertThat(response.getDeleted()).isEqualTo(30_000);
        for (EtcdCluster.Running node : cluster.nodes()) {
            assertThat(node.client().range(get("p/").setCountOnly(true)).getCount())
                    .isZero();
        }
    }
}
