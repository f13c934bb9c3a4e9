package kvstore.cluster.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kvstore.cluster.contacts.TimingOption.REPAIR_BACKOFF;
import static kvstore.cluster.contacts.TimingOption.SCRUB_INTERVAL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import kvstore.KeyRange;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.cluster.group.GroupMember;
import kvstore.cluster.hosting.Scrubber;
import kvstore.cluster.peers.SnapshotTransfer;
import kvstore.cluster.state.BitFlips;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.ReplicaHealth;
import kvstore.io.ForwardingDisk;
import kvstore.io.ReadFile;
import kvstore.io.RealDisk;
import kvstore.net.KvClient;
import kvstore.net.Login;
import kvstore.net.Update;
import kvstore.repeat.GateTest;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Corrupts the stores of real nodes, and checks that they are repaired without an operator. */
@Timeout(300)
class DamagedReplicaIT {
    private static final List<String> KEYS = List.of("a", "b", "c", "d");
    private static final List<String> NODES = List.of("n1", "n2", "n3");
    private static final ClusterTiming TIMING =
            TestCluster.FAST.with(SCRUB_INTERVAL, Duration.ofMillis(1)).with(REPAIR_BACKOFF, Duration.ofMillis(20));

    @TempDir
    private Path directory;

    private TestCluster cluster;

    /** Leaves the keys in tables, and no block in a cache. The scrub is off, so that each test decides who finds the damage. */
    @BeforeEach
    void startWithTables() throws Exception {
        cluster = TestCluster.started(3, directory, TIMING);
        cluster.set(Scrubber.RATE_SETTING, "0");
        try (KvClient client = cluster.client()) {
            for (String key : KEYS) {
                client.put(key.getBytes(UTF_8), BitFlips.valueOf(key));
            }
        }
        long written = replica(cluster.leader()).getApplied();
        Eventually.isTrue(() -> NODES.stream().allMatch(node -> replica(node).getApplied() >= written));
        cluster.stopAll();
        for (String node : NODES) { // otherwise an idle compaction could replace the table, and cache its blocks
            Path store = BitFlips.tablesIn(cluster.directoryOf(node)).get(0).resolveSibling("");
            try (GroupStore data = GroupStore.open(store, TestCluster.options())) {
                data.compact(KeyRange.all());
            }
        }
        cluster.startAll();
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    @Test
    @GateTest
    void clientReadsTheRightValueAlthoughTheLeadersTableIsCorrupt() throws Exception {
        String leader = cluster.leader();
        Path table = flip("c", leader);

        assertReadable(KEYS);

        awaitRepair(leader);
        assertThat(cluster.node(leader).status().getWarningsList())
                .anyMatch(warning -> warning.contains(table.toString()));
    }

    @Test
    @LongTest
    void conditionalWriteThatStallsTwoReplicasIsAppliedOnce() throws Exception {
        List<String> damaged = List.of(cluster.leader(), cluster.follower());
        for (String node : damaged) {
            flip("c", node);
        }
        byte[] key = "c".getBytes(UTF_8);

        try (KvClient client = cluster.client()) {
            assertThat(client.update(new Update()
                                    .ifValue(key, BitFlips.valueOf("c"))
                                    .put(key, key))
                            .isDone())
                    .isTrue();
            assertThat(client.get(key)).isEqualTo(key);
        }

        for (String node : damaged) {
            awaitRepair(node);
        }
    }

    @Test
    @LongTest
    void scrubFindsCorruptionInUnreadDataOnceItIsTurnedOn() throws Exception {
        String follower = cluster.follower();
        flip("c", follower);
        assertThat(cluster.node(follower).control().scrubbedBytes()).isZero();

        cluster.set(Scrubber.RATE_SETTING, "");

        awaitRepair(follower);
    }

    @Test
    @LongTest
    void backgroundCompactionFindsCorruption() throws Exception {
        String follower = cluster.follower();
        flip("c", follower);

        putMegabytes(8);

        awaitRepair(follower);
    }

    @Test
    @LongTest
    void sourceThatTurnsOutToBeDamagedSendsNoSnapshotAndIsRepaired(@TempDir Path target) throws Exception {
        flip("c", "n1");
        GroupStatus group = replica("n1");
        Member source = ClusterNode.selfOf(cluster.directoryOf("n1"), RealDisk.instance());

        assertThatThrownBy(() -> SnapshotTransfer.fetch(
                        source, Login.NONE, group.getGroup(), target, RealDisk.instance(), new CompletableFuture<>()))
                .hasMessageContaining("damaged file");

        awaitRepair("n1");
    }

    @Test
    @LongTest
    void twoStoresThatCannotBeOpenedAreRepairedFromTheThirdWithoutAQuorum() throws Exception {
        cluster.stopAll();
        cluster.start("n3");
        for (String node : List.of("n1", "n2")) {
            Files.delete(BitFlips.tablesIn(cluster.directoryOf(node)).get(0));
            cluster.start(node);
        }

        awaitRepair("n1");
        awaitRepair("n2");
        assertReadable(KEYS);
    }

    @ParameterizedTest
    @LongTest
    @CsvSource({"3, 0", "1000, 1"})
    void tableThatIsUnreadableAtStartupIsReplacedUnlessTheErrorsPass(int errors, int repairs) throws Exception {
        cluster.stop("n1");
        Path table = BitFlips.tablesIn(cluster.directoryOf("n1")).get(0);
        AtomicInteger errorsLeft = new AtomicInteger(errors);

        cluster.start("n1", new ForwardingDisk(RealDisk.instance()) {
            @Override
            public ReadFile openRead(Path file) throws IOException {
                if (file.equals(table) && errorsLeft.getAndDecrement() > 0) {
                    throw new IOException("cannot read " + file + ": Input/output error");
                }
                return super.openRead(file);
            }

            @Override
            public void deleteDirectory(Path empty) throws IOException {
                RealDisk.instance().deleteDirectory(empty);
            }
        });

        assertThat(replica("n1").getRepairs()).isEqualTo(repairs);
        assertThat(replica("n1").hasDamage()).isFalse();
    }

    @Test
    @LongTest
    void repairWaitsForSpaceAndARestartDoesNotForgetTheDamage() throws Exception {
        LimitedDisk disk = new LimitedDisk();
        disk.setFreeMegabytes(40);
        cluster.stop("n1");
        cluster.start("n1", disk.disk());
        flip("c", "n1");
        requestChecksums();
        Eventually.isTrue(() -> replica("n1").getDamage().getRepair().contains("free up 11 MiB"));

        cluster.stop("n1");
        cluster.start("n1", disk.disk());
        assertThat(replica("n1").hasDamage()).isTrue();
        disk.setFreeMegabytes(60);

        awaitRepair("n1");
    }

    @Test
    @LongTest
    void stalledReplicaOnAFullDiskTakesNoEntriesUntilThereIsSpace() throws Exception {
        LimitedDisk disk = new LimitedDisk();
        disk.setFreeMegabytes(40);
        cluster.stop("n1");
        cluster.start("n1", disk.disk());
        flip("c", "n1");
        byte[] key = "c".getBytes(UTF_8);
        try (KvClient client = cluster.client()) {
            var _ = client.update(new Update().ifAbsent(key).put(key, key));
        }
        GroupMember stalled = cluster.node("n1").groups().first().member();
        Eventually.isTrue(() -> stalled.health() == ReplicaHealth.STALLED && !stalled.isRaftLeader());
        long lastIndex = stalled.lastIndex();

        putMegabytes(8);

        assertThat(stalled.lastIndex()).isEqualTo(lastIndex);
        disk.setFreeMegabytes(500);
        awaitRepair("n1");
    }

    @Test
    @LongTest
    void withoutAnIntactReplicaTheOtherKeysStayAvailableAndTheLeaderStays() throws Exception {
        for (String node : NODES) {
            cluster.restart(node, TIMING.withElectionTimeout(TestCluster.STABLE.electionTimeout()));
        }
        for (String node : NODES) {
            flip("c", node);
        }
        requestChecksums();
        Eventually.isTrue(() -> NODES.stream()
                .allMatch(node -> replica(node).getDamage().getRepair().contains("kv restore")));
        byte[] key = "c".getBytes(UTF_8);

        try (KvClient client = cluster.client()) {
            assertThatThrownBy(() -> client.get(key)).hasMessageStartingWith("damaged file");
            long term = replica(cluster.leader()).getTerm();
            assertThatThrownBy(() -> client.update(new Update().ifAbsent(key).put(key, key)))
                    .hasMessageStartingWith("damaged file");
            long until = cluster.node("n1").status().getUpMillis() + 2_000; // several checks of each replica
            while (cluster.node("n1").status().getUpMillis() < until) {
                client.put("e".getBytes(UTF_8), key);
            }

            assertReadable(List.of("a", "b", "d"));
            assertThat(replica(cluster.leader()).getTerm()).isEqualTo(term);
        }
    }

    @Test
    @LongTest
    void followerCatchesUpAlthoughTheSegmentThatItNeedsIsCorrupt() throws Exception {
        putMegabytes(40); // the log is retained only up to the size of the store
        cluster.stop("n3");
        long firstMissed = replica(cluster.leader()).getApplied() + 1;
        putMegabytes(24); // evicts the segment from the cache of Ratis
        for (String node : List.of("n1", "n2")) {
            try (Stream<Path> files = Files.walk(
                    cluster.directoryOf(node).resolve(replica(node).getGroup()).resolve("log"))) {
                for (Path segment : files.filter(
                                file -> file.getFileName().toString().matches("log_[0-9]+-[0-9]+"))
                        .toList()) {
                    BitFlips.flip(segment, 20);
                }
            }
        }

        cluster.start("n3");

        Eventually.isTrue(() -> replica("n3").getApplied() > firstMissed);
        Eventually.isTrue(() -> replica("n1").getRepairs() + replica("n2").getRepairs() > 0);
    }

    private void putMegabytes(int megabytes) throws IOException {
        try (KvClient client = cluster.client()) {
            for (int i = 0; i < 5 * megabytes; i++) {
                client.put(("e" + i).getBytes(UTF_8), BitFlips.valueOf("e"));
            }
        }
    }

    private Path flip(String key, String node) throws IOException {
        return BitFlips.flipValueOf(key, cluster.directoryOf(node));
    }

    private GroupStatus replica(String node) {
        return cluster.node(node).status().getGroups(0);
    }

    private long requestChecksums() throws Exception {
        return Eventually.present(() -> {
            try (NodeClient leader = new NodeClient(cluster.address(cluster.leader()))) {
                return Optional.of(leader.takeChecksum());
            } catch (IOException noLeaderNow) {
                return Optional.empty();
            }
        });
    }

    /** Waits until the node has been repaired, and compares its data with that of the other nodes. */
    private void awaitRepair(String repaired) throws Exception {
        Eventually.present(
                () -> Optional.of(replica(repaired)).filter(replica -> replica.getRepairs() > 0),
                () -> replica(repaired).toString());
        Eventually.isTrue(() -> NODES.stream().noneMatch(node -> replica(node).hasDamage()));
        long index = requestChecksums();
        Eventually.isTrue(() ->
                NODES.stream().allMatch(node -> replica(node).getChecksum().getIndex() == index));
        assertThat(NODES.stream().map(node -> replica(node).getChecksum()).distinct())
                .hasSize(1);
    }

    private void assertReadable(List<String> keys) throws IOException {
        try (KvClient client = cluster.client()) {
            for (String key : keys) {
                assertThat(client.get(key.getBytes(UTF_8))).as(key).isEqualTo(BitFlips.valueOf(key));
            }
        }
    }
}
