package kvstore.cluster.hosting;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kvstore.cluster.contacts.TimingOption.WARM_UP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.WriteBatch;
import kvstore.cluster.node.NumberedKeys;
import kvstore.cluster.node.TestCluster;
import kvstore.cluster.state.LiveDirectory;
import kvstore.cluster.v1.GroupStatus;
import kvstore.net.KvClient;
import kvstore.net.RefusedException;
import kvstore.net.Watch;
import kvstore.net.WatchNews;
import kvstore.net.WatchQuery;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Shards a four-node cluster while a client writes. */
@Timeout(1_200)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@LongTest
class ShardedClusterIT {
    private static final int KEYS = 300;

    /** The pause between writes; an unthrottled writer would starve the nodes of CPU. */
    private static final long PACE_NANOS = 10_000_000;

    @TempDir
    private static Path directory;

    private static TestCluster cluster;
    private static KvClient client;
    private static Watch watch;

    @BeforeAll
    static void divide() throws Exception {
        cluster = TestCluster.started(3, directory, TestCluster.STABLE.with(WARM_UP, Duration.ofHours(1)));
        cluster.add("n4");
        client = cluster.client();
        WriteBatch entries = new WriteBatch();
        for (int i = 0; i < KEYS; i++) {
            entries.put(bytes("k" + i), bytes("v" + i));
        }
        client.write(entries);
        watch = client.watch(WatchQuery.prefix(bytes("watched")).onlyNew());
        AtomicBoolean enough = new AtomicBoolean();
        CompletableFuture<Integer> writer = CompletableFuture.supplyAsync(() -> write(enough));
        CompletableFuture<Integer> scans = CompletableFuture.supplyAsync(() -> scan(enough));

        cluster.balance();

        enough.set(true);
        assertThat(scans.get()).as("scans, each with all entries").isPositive();
        NumberedKeys.assertPresent(client, "w", "", writer.get());
    }

    /** Fails unless every write is acknowledged. */
    private static int write(AtomicBoolean enough) {
        int next = 0;
        for (; !enough.get(); next++) {
            client.putAsync(bytes("w" + next), bytes("" + next)).join();
            LockSupport.parkNanos(PACE_NANOS);
        }
        return next;
    }

    /**
     * Every scan must return all keys, however many shards have started, or be rejected because a shard is just
     * starting.
     */
    private static int scan(AtomicBoolean enough) {
        int scans = 0;
        while (!enough.get()) {
            int found = 0;
            try (Cursor cursor = client.scan(KeyRange.prefix(bytes("k")))) {
                while (cursor.next()) {
                    found++;
                }
            } catch (RefusedException movingNow) {
                continue;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            assertThat(found).as("entries in scan %d", scans).isEqualTo(KEYS);
            scans++;
        }
        return scans;
    }

    @AfterAll
    static void close() throws IOException {
        watch.close();
        client.close();
        cluster.close();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    @Test
    void everyKeyIsThereWhicheverNodeIsAsked() throws Exception {
        try (KvClient fourth = cluster.client("n4")) {
            NumberedKeys.assertPresent(fourth, "k", "v", KEYS);
        }
    }

    @Test
    void eachNodeHasItsShare() throws Exception {
        Map<GroupStatus.Role, Integer> share = Map.of(GroupStatus.Role.LEADER, 2, GroupStatus.Role.FOLLOWER, 4);

        // The replicas are in place, but leadership may still move.
        Eventually.isTrue(() ->
                Stream.of("n1", "n2", "n3", "n4").allMatch(name -> roles(name).equals(share)));
    }

    private static Map<GroupStatus.Role, Integer> roles(String node) {
        Map<GroupStatus.Role, Integer> roles = new TreeMap<>();
        cluster.node(node).status().getGroupsList().stream()
                .skip(1) // the first group has a replica on every node
                .forEach(group -> roles.merge(group.getRole(), 1, Integer::sum));
        return roles;
    }

    @Test
    void aScanHasTheEntriesOfAllNodesInOrder() throws IOException {
        assertScanHasAllEntriesInOrder();
    }

    private void assertScanHasAllEntriesInOrder() throws IOException {
        Map<String, String> expected = new TreeMap<>();
        for (int i = 0; i < KEYS; i++) {
            expected.put("k" + i, "v" + i);
        }
        StringBuilder order = new StringBuilder();
        try (Cursor cursor = client.scan(KeyRange.prefix(bytes("k")))) {
            while (cursor.next()) {
                order.append(new String(cursor.key(), UTF_8)).append(' ');
            }
        }

        assertThat(order.toString().trim()).isEqualTo(String.join(" ", expected.keySet()));
    }

    @Test
    void watchSurvivesSharding() throws Exception {
        client.put(bytes("watched"), bytes("1"));

        WatchNews notification = watch.next();
        while (notification.events().isEmpty()) { // the watch resets first
            notification = watch.next();
        }
        assertThat(notification.events().get(0).key()).isEqualTo(bytes("watched"));
    }

    @Test
    void noNodeKeepsTheEntriesOfOtherGroupsOnItsDisk() throws Exception {
        Eventually.isTrue(() -> LiveDirectory.files(directory).stream()
                .noneMatch(file -> file.endsWith("DIVIDED"))); // this file marks leftover keys of other groups
    }

    @Test
    void writeEachAcceptsKeysOfAllShards() throws IOException {
        WriteBatch apart = new WriteBatch();
        for (int i = 0; i < 50; i++) {
            apart.put(bytes("apart" + i), bytes("" + i));
        }

        client.writeEach(apart);

        assertThat(client.get(bytes("apart49"))).isEqualTo(bytes("49"));
    }

    @Test
    void writeIfWithAKeyNamesItsAlternatives() {
        assertThatThrownBy(() -> client.writeIf(bytes("key"), null, new WriteBatch()))
                .isInstanceOf(UnsupportedOperationException.class)
                .hasMessageContaining("on a cluster, use update or a transaction");
    }

    @Test
    void transactionReadsAndDeletesWithinAHashTag() throws IOException {
        client.put(bytes("{cart}:tea"), bytes("1"));

        client.transact(Duration.ofMinutes(5), transaction -> {
            assertThat(transaction.get(bytes("{cart}:tea"))).isEqualTo(bytes("1"));
            transaction.deleteRange(KeyRange.prefix(bytes("{cart}:")));
            transaction.put(bytes("{cart}:paid"), bytes("1"));
            return true;
        });

        assertThat(client.get(bytes("{cart}:tea"))).isNull();
        assertThat(client.get(bytes("{cart}:paid"))).isEqualTo(bytes("1"));
    }

    @Test
    void readOnlyTransactionMaySpanShards() throws IOException {
        int found = client.transact(Duration.ofMinutes(5), transaction -> {
            int present = 0;
            for (int i = 0; i < KEYS; i++) {
                present += transaction.get(bytes("k" + i)) == null ? 0 : 1;
            }
            return present;
        });

        assertThat(found).isEqualTo(KEYS);
    }

    @Test
    @Order(Integer.MAX_VALUE - 4)
    void leaderTransfersAllItsGroups() throws Exception {
        String leader = cluster.leader();
        String next = cluster.follower();

        cluster.moveLeader(next);

        assertThat(roles(leader)).doesNotContainKey(GroupStatus.Role.LEADER);
        assertThat(cluster.node(leader).status().getRests()).isTrue();
        client.put(bytes("after"), bytes("1"));
    }

    @Test
    @Order(Integer.MAX_VALUE - 3)
    void allNodesStartAgainWithTheirData() throws Exception {
        cluster.stopAll();
        cluster.startAll();

        NumberedKeys.assertPresent(client, "k", "v", KEYS);
    }

    @Test
    @Order(Integer.MAX_VALUE - 2)
    void aNodeThatHasJustStartedGetsNoMoreGroupsToLead() throws Exception {
        assertThat(cluster.node(cluster.follower()).status().getRests()).isTrue();
    }

    @Test
    @Order(Integer.MAX_VALUE - 1)
    void aScanWaitsForTheGroupsWhoseLeaderHasJustGone() throws Exception {
        String gone = cluster.leader();
        cluster.stop(gone);

        assertScanHasAllEntriesInOrder();

        cluster.start(gone);
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void aNodeLeavesWhenOthersHaveItsCopies() throws Exception {
        cluster.remove("n1");
        cluster.balance(); // not blocked by replicas on the lost node

        NumberedKeys.assertPresent(client, "k", "v", KEYS);
    }
}
