package kvstore.production.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import kvstore.KeyRange;
import kvstore.net.KvClient;
import kvstore.net.RefusedException;
import kvstore.net.Update;
import kvstore.net.v1.Failure.Reason;
import kvstore.production.limits.DiskLimit;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Disks that are nearly full. */
@Timeout(600)
@LongTest
class FullDiskIT {
    @TempDir
    private static Path directory;

    private static SupervisedCluster cluster;

    @BeforeAll
    static void start() throws Exception {
        cluster = new SupervisedCluster(directory);
        cluster.startAll(cluster.tls());
    }

    @AfterAll
    static void stop() throws IOException {
        cluster.close();
    }

    @AfterEach
    void makeRoom() throws Exception {
        SupervisedCluster.NAMES.forEach(name -> cluster.setFreePercent(name, 100));
        try (KvClient client = cluster.client(cluster.admin())) {
            Eventually.isTrue(
                    () -> SupervisedCluster.NAMES.stream().noneMatch(FullDiskIT::isFull) && takesPuts(client));
        }
    }

    @Test
    void theStatusWarnsLongBefore() throws Exception {
        cluster.setFreePercent("n1", 19);

        Eventually.isTrue(() ->
                cluster.status("n1").getWarningsList().toString().contains("only deletes are accepted below 50 MiB"));
    }

    @Test
    void aLeaderGivesWayToANodeWithRoomAndOneFullFollowerStopsNothing() throws Exception {
        String full = cluster.leader();

        cluster.setFreePercent(full, 1);

        Eventually.isTrue(() -> !cluster.leader().equals(full));
        try (KvClient client = cluster.client(cluster.admin())) {
            assertThat(takesPuts(client)).isTrue();
        }
    }

    @Test
    void withoutAMajorityThatHasRoomEntriesOnlyGo() throws Exception {
        try (KvClient client = cluster.client(cluster.admin())) {
            client.put(bytes("old"), bytes("1"));
            client.put(bytes("session"), bytes("1"));
            cluster.followers().forEach(name -> cluster.setFreePercent(name, 1));
            Eventually.isTrue(() -> !takesPuts(client));

            client.delete(bytes("old"));
            client.update(new Update().touch(bytes("session"), Duration.ofMillis(1)));
            client.compact(KeyRange.all());

            assertThat(client.get(bytes("old"))).isNull();
            Eventually.isTrue(() -> client.get(bytes("session")) == null);
        }
    }

    @Test
    void aLimitChangesWithoutARestart() throws Exception {
        cluster.setFreePercent("n1", 4);
        Eventually.isTrue(() -> isFull("n1"));

        setLimit("3%");
        Eventually.isTrue(() -> !isFull("n1"));

        setLimit(DiskLimit.DEFAULT);
        Eventually.isTrue(() -> isFull("n1"));
    }

    private static void setLimit(String value) throws Exception {
        cluster.withSettings(settings -> {
            settings.change(DiskLimit.REFUSE.setting(), before -> DiskLimit.REFUSE.toSetting(value));
            return settings;
        });
    }

    private static boolean isFull(String name) {
        return cluster.status(name).getGroups(0).getTrouble().contains("the disk is nearly full");
    }

    private static boolean takesPuts(KvClient client) throws IOException {
        try {
            client.put(bytes("new"), bytes("1"));
            return true;
        } catch (RefusedException e) {
            assertThat(e.reason()).as(e.getMessage()).isEqualTo(Reason.DISK_FULL);
            return false;
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
