package kvstore.cluster.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import kvstore.StoreOptions;
import kvstore.cluster.v1.GroupStatus;
import kvstore.corruption.NodeFile;
import kvstore.net.KvClient;
import kvstore.waiting.Eventually;

/** The cluster of {@link DamagedFilesIT}: one Raft group under test, its expected data, and nodes that can crash. */
final class DamagedCluster implements Closeable {
    private static final int REPLICAS = 3;
    private static final int KEYS = 32;
    private static final long CHECKSUM_RETRY_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final TestCluster cluster;
    private final Random random = new Random(0);
    private final Map<String, FailingDisk> disks = new HashMap<>();
    private final Map<String, byte[]> acknowledged = new HashMap<>();
    private final boolean sharded;
    private String group = "";

    DamagedCluster(Path directory, boolean sharded) throws IOException {
        this.sharded = sharded;
        cluster = TestCluster.of(sharded ? REPLICAS + 1 : REPLICAS, directory, TestCluster.FAST);
    }

    void start() throws Exception {
        for (int i = 1; i <= (sharded ? REPLICAS + 1 : REPLICAS); i++) {
            cluster.start("n" + i, optionsFor("n" + i));
        }
        await(() -> cluster.statuses().keySet().stream().map(cluster::node).allMatch(TestCluster::isReady));
        group = cluster.node("n1").status().getGroups(0).getGroup();
        if (sharded) {
            await(() -> {
                try (NodeClient leader = new NodeClient(cluster.address(cluster.leader()))) {
                    return leader.balance(2).getEven();
                } catch (IOException noLeaderNow) {
                    return false;
                }
            });
            cluster.awaitPreferredLeaders();
            group = cluster.node(cluster.leader())
                    .status()
                    .getPlacement()
                    .getGroups(0)
                    .getGroup();
        }
        write("cold", 2_000);
    }

    /** The memtable is larger than a log segment, so that a crashed node needs its closed segments. */
    private StoreOptions optionsFor(String node) {
        FailingDisk disk = new FailingDisk();
        disks.put(node, disk);
        return TestCluster.options().withMemtableBytes(64 << 20).withDisk(disk.disk());
    }

    String nodeWith(GroupStatus.Role role) throws Exception {
        return Eventually.present(() -> replicas().entrySet().stream()
                .filter(replica -> replica.getValue().getRole() == role)
                .map(Map.Entry::getKey)
                .findFirst());
    }

    /** Returns a node's files of one kind; in a sharded cluster, only those of the shard under test. */
    List<Path> files(String node, NodeFile kind) {
        return kind.in(cluster.directoryOf(node)).stream()
                .filter(file -> !sharded || file.toString().contains(group))
                .toList();
    }

    /** Crashes a node that has this role and a file of this kind, and returns its name. */
    String crashWith(GroupStatus.Role role, NodeFile kind) throws Exception {
        return Eventually.present(() -> {
            String node = nodeWith(role);
            prepare(node, kind);
            crash(node);
            if (!files(node, kind).isEmpty()) {
                return Optional.of(node);
            }
            assertThat(restart(node)).isEmpty(); // a background flush has purged the closed segments
            requireEqualReplicas();
            return Optional.empty();
        });
    }

    /** Makes a node create a file of this kind, and leaves acknowledged writes that are only in the log. */
    private void prepare(String node, NodeFile kind) throws Exception {
        try (KvClient client = cluster.client(node);
                NodeClient admin = new NodeClient(cluster.address(node))) {
            client.flush();
            admin.noteBackup();
        }
        write("hot", 200);
        requireEqualReplicas();
        if (kind == NodeFile.CLOSED_SEGMENT) {
            List<Path> flushed = files(node, kind);
            while (flushed.containsAll(files(node, kind))) {
                write("hot", 50_000);
            }
        }
    }

    private void write(String prefix, int valueBytes) throws IOException {
        try (KvClient client = cluster.client()) {
            CompletableFuture<?>[] puts = new CompletableFuture<?>[KEYS];
            for (int i = 0; i < KEYS; i++) {
                byte[] value = new byte[valueBytes];
                random.nextBytes(value);
                puts[i] = client.putAsync((prefix + i).getBytes(UTF_8), value);
                acknowledged.put(prefix + i, value);
            }
            CompletableFuture.allOf(puts).join();
        }
    }

    void requireAcknowledgedValues() throws IOException {
        try (KvClient client = cluster.client()) {
            Map<String, CompletableFuture<byte[]>> reads = new HashMap<>();
            acknowledged.keySet().forEach(key -> reads.put(key, client.getAsync(key.getBytes(UTF_8))));
            reads.forEach((key, read) -> assertThat(read.join()).as(key).isEqualTo(acknowledged.get(key)));
        }
    }

    /** Stops a node without the final flush. */
    private void crash(String node) {
        Objects.requireNonNull(disks.get(node)).allow(0);
        try {
            cluster.stop(node);
        } catch (IOException failedFlush) {
            assertThat(failedFlush).hasStackTraceContaining("the process has ended");
        }
    }

    /** Returns the error message if the node refuses to start. */
    Optional<String> restart(String node) {
        try {
            cluster.start(node, optionsFor(node));
            return Optional.empty();
        } catch (IOException refusal) {
            return Optional.of(String.valueOf(refusal.getMessage()));
        }
    }

    void replace(String node) throws Exception {
        cluster.replaceStopped(node, optionsFor(node));
    }

    /** Waits until all replicas are intact voters and have verified their tables, and compares their checksums. */
    void requireEqualReplicas() throws Exception {
        await(() -> {
            long index = isHealthy() ? requestChecksums() : -1;
            if (index < 0) {
                return false;
            }
            // A replica that is repaired meanwhile skips the request, which must then be repeated.
            long started = System.nanoTime();
            await(() -> haveChecksumsAt(index) || !isHealthy() || System.nanoTime() - started > CHECKSUM_RETRY_NANOS);
            return haveChecksumsAt(index) && isHealthy();
        });
        assertThat(replicas().values().stream().map(GroupStatus::getChecksum).distinct())
                .hasSize(1);
    }

    private long requestChecksums() throws Exception {
        try (NodeClient leader = new NodeClient(cluster.address(nodeWith(GroupStatus.Role.LEADER)))) {
            return leader.takeChecksum(group);
        } catch (IOException leaderChanged) {
            return -1;
        }
    }

    private boolean haveChecksumsAt(long index) {
        return replicas().values().stream()
                .allMatch(replica -> replica.getChecksum().getIndex() == index);
    }

    private boolean isHealthy() {
        Map<String, GroupStatus> replicas = replicas();
        return replicas.size() == REPLICAS
                && replicas.values().stream()
                        .allMatch(replica -> !replica.hasDamage()
                                && !replica.getLeader().isEmpty()
                                && !replica.getWithoutLog()
                                && !replica.getChanging()
                                && replica.getMembersCount() == REPLICAS
                                && replica.getSparesCount() == 0);
    }

    private Map<String, GroupStatus> replicas() {
        Map<String, GroupStatus> replicas = new TreeMap<>();
        cluster.statuses()
                .forEach((node, status) -> status.getGroupsList().stream()
                        .filter(replica -> replica.getGroup().equals(group))
                        .forEach(replica -> replicas.put(node, replica)));
        return replicas;
    }

    /** Throws at once if a node stops by itself. */
    private void await(Callable<Boolean> condition) throws Exception {
        Eventually.present(
                () -> {
                    for (String node : cluster.statuses().keySet()) {
                        assertThat(cluster.node(node).hasEnded(0)).isFalse();
                    }
                    return condition.call() ? Optional.of(true) : Optional.empty();
                },
                () -> replicas().toString());
    }

    @Override
    public void close() throws IOException {
        cluster.close();
    }
}
