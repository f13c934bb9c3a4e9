package kvstore.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.cli.Run;
import kvstore.net.KvServer;
import kvstore.net.ServedStore;
import kvstore.replication.LeaderOptions;
import kvstore.replication.LeadingStore;
import kvstore.replication.RemoteLeader;
import kvstore.replication.ReplicationEndpoint;
import kvstore.replication.Standby;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands on the directory of a stopped standby. */
class StandbyCommandsTest {
    private static final StoreOptions OPTIONS = StoreOptions.defaults();

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path temporary;

    @SuppressWarnings("NullAway.Init")
    private Run run;

    @BeforeEach
    void copy() throws IOException {
        Path copied = temporary.resolve("leader");
        Path copy = temporary.resolve("copy");
        StorageEngine engine = StorageEngine.named("lsm");
        try (LeadingStore leader =
                        LeadingStore.open(engine.open(copied, OPTIONS), copied, OPTIONS, LeaderOptions.defaults());
                ServedStore service = new ServedStore(leader, "lsm");
                ReplicationEndpoint endpoint = new ReplicationEndpoint(leader);
                KvServer server = KvServer.start(service, "127.0.0.1", 0, endpoint);
                RemoteLeader link = new RemoteLeader(server.address())) {
            leader.put("k".getBytes(UTF_8), "v".getBytes(UTF_8));
            try (Standby standby = Standby.open(engine.open(copy, OPTIONS), copy, OPTIONS, 1 << 20, link, () -> 1)) {
                standby.copy(link, entries -> {});
            }
            Path unfinished = temporary.resolve("unfinished");
            Standby.open(engine.open(unfinished, OPTIONS), unfinished, OPTIONS, 1 << 20, link, () -> 2)
                    .close();
        }
        run = new Run(copy);
    }

    @Test
    void unfinishedCopyIsNotRead() {
        Run reader = new Run(temporary.resolve("unfinished"));

        assertThat(reader.kv("export", "-")).isEqualTo(4);
        assertThat(reader.errors()).contains("is an unfinished copy", "kv follow");
    }

    @Test
    void copyIsReadWithAWarningAndNotWrittenTo() {
        assertThat(run.kv("get", "k")).isZero();
        assertThat(run.output()).isEqualTo("v");
        assertThat(run.errors()).contains("is a standby: reads may be stale");

        assertThat(run.kv("put", "k", "w")).isNotZero();
        assertThat(run.errors()).contains("kv promote");
    }

    @Test
    void stateOfACopyIsInspected() {
        String state = temporary.resolve("copy/replication/STATE").toString();

        assertThat(run.kv("inspect", state)).as(run.errors()).isZero();

        assertThat(run.output()).contains("role standby", "sound, what the store is to its copies");
    }

    @Test
    void promotedCopyIsAStoreLikeAnyOther() {
        assertThat(run.kv("promote")).as(run.errors()).isZero();

        assertThat(run.kv("put", "k", "w")).as(run.errors()).isZero();
        assertThat(run.kv("get", "k")).isZero();
        assertThat(run.errors()).isEmpty();
        assertThat(run.kv("promote")).isEqualTo(2);
        assertThat(run.errors()).contains("there is no standby to promote");
    }
}
