package kvstore.etcd.mvcc;

import static kvstore.etcd.testing.Requests.bytes;
import static kvstore.etcd.testing.Requests.put;
import static kvstore.etcd.testing.Requests.puts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.cluster.state.Settings;
import kvstore.etcd.testing.LocalReplica;
import kvstore.etcd.v3.KeyValue;
import kvstore.io.sim.SimulatedDisk;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The limits that are cluster settings. */
class RequestLimitsTest {
    @AutoClose
    private final LocalReplica replica = new LocalReplica();

    private static void set(LocalReplica replica, String setting, String value) throws IOException {
        replica.write(Settings.change(setting, ByteString.EMPTY, bytes(value)));
    }

    @Test
    void settingRaisesTheRequestSize() throws Exception {
        set(replica, RequestLimits.BYTES_SETTING, "2000000");

        replica.apply(put("a", "x".repeat(1_999_900)));
        assertThatThrownBy(() -> replica.apply(put("a", "x".repeat(2_000_000)))).hasMessage(EtcdError.TOO_LARGE.text());
    }

    @Test
    void raisedNumberOfOperationsSurvivesARestart() throws Exception {
        set(replica, RequestLimits.OPERATIONS_SETTING, "256");
        replica.restart();

        replica.apply(puts("p/", 0, 256));
        assertThatThrownBy(() -> replica.apply(puts("p/", 0, 257))).hasMessage(EtcdError.TOO_MANY_OPERATIONS.text());
    }

    @Test
    void settingsAreIgnoredBeforeTheUpgrade() throws Exception {
        try (LocalReplica older = new LocalReplica(Settings.EXTENSION)) {
            set(older, RequestLimits.OPERATIONS_SETTING, "256");

            assertThatThrownBy(() -> older.apply(puts("p/", 0, 129))).hasMessage(EtcdError.TOO_MANY_OPERATIONS.text());
        }
    }

    @Test
    void invalidSettingsDoNotStopTheReplica() throws Exception {
        set(replica, RequestLimits.BYTES_SETTING, "many");
        set(replica, RequestLimits.OPERATIONS_SETTING, "0");

        assertThat(RequestLimits.in(replica.store().settings())).isEqualTo(RequestLimits.DEFAULT);
    }

    @Test
    void importWarnsOfAKeyThatIsTooLargeToUpdate() throws Exception {
        try (KeyValueStore target = StorageEngine.named("leveled")
                .open(Path.of("/target"), StoreOptions.defaults().withDisk(new SimulatedDisk()))) {
            BulkLoader loader = new BulkLoader(target);

            loader.add(pair("small", 1_500_000));
            assertThat(loader.warning()).isEmpty();
            loader.add(pair("report", 1_800_000));
            assertThat(loader.warning().orElseThrow()).contains("'report'", "kv cluster set etcd-request-size");
            loader.add(pair("film", 4_000_000));
            assertThat(loader.warning().orElseThrow()).contains("'film'", "must be smaller");
        }
    }

    private static KeyValue pair(String key, int valueBytes) {
        return KeyValue.newBuilder()
                .setKey(bytes(key))
                .setValue(ByteString.copyFrom(new byte[valueBytes]))
                .setCreateRevision(2)
                .setModRevision(2)
                .setVersion(1)
                .build();
    }
}
