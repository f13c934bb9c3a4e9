package kvstore.operator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.WriteBatch;
import kvstore.corruption.FileDamage;
import kvstore.corruption.NodeFile;
import kvstore.integration.SmallFileSystem;
import kvstore.net.KvClient;
import kvstore.nodes.BuiltJar;
import kvstore.nodes.ProcessCluster;
import kvstore.ports.FreePorts;
import kvstore.programs.Programs;
import kvstore.repeat.LongTest;
import kvstore.repeat.Setting;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The life of a cluster whose data exceeds the disk and the heap of each node. */
@Tag("alone") // this test's nodes keep two processors busy
@Timeout(3_600)
@LongTest
class LargeDataIT {
    private static final int VALUE_BYTES = 4 << 10;

    /** 400 MiB of incompressible values, half under each of two prefixes. */
    private static final int KEYS_PER_HALF = 51_200;

    private static final int KEYS_PER_BATCH = 128;
    private static final int DISK_MEBIBYTES = 384;

    /** Less than the half of the data that is restored. */
    private static final int RESTORED_DISK_MEBIBYTES = 192;

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final long seed = Setting.seed();

    /** The file system of each node that should be running, by its directory. */
    private final Map<Path, SmallFileSystem> disks = new HashMap<>();

    @TempDir
    private Path directory;

    @Test
    void clusterWithMoreDataThanOneNodeHoldsIsMaintainedAndRestored() throws Exception {
        Path backups = directory.resolve("backups");
        int acknowledged;
        try (ProcessCluster old = ProcessCluster.in(directory.resolve("old"))) {
            create(old, DISK_MEBIBYTES, 14);
            load(old);
            acknowledged = maintainUnderWrites(old);
            run(old, "backup " + backups);
        }
        releaseDisks();
        try (ProcessCluster fresh = ProcessCluster.in(directory.resolve("new"))) {
            create(fresh, RESTORED_DISK_MEBIBYTES, 7);
            run(fresh, "restore " + backups + " --into-empty");
            try (KvClient client = fresh.client(TIMEOUT)) {
                assertKeys(client, "dropped", 0);
                assertKeys(client, "kept", KEYS_PER_HALF);
                assertKeys(client, "live", acknowledged);
            }
        }
    }

    @AfterEach
    void releaseDisks() throws IOException {
        for (SmallFileSystem disk : disks.values()) {
            disk.close();
        }
        disks.clear();
    }

    private void create(ProcessCluster cluster, int diskMebibytes, int shards) throws Exception {
        for (int node = 1; node <= 7; node++) {
            start(cluster, node, diskMebibytes);
        }
        run(cluster, "cluster balance --yes --shards " + shards);
    }

    /** Starts a node with a small heap, on a size-limited file system of its own. */
    private void start(ProcessCluster cluster, int node, int diskMebibytes, String... more) throws Exception {
        Path data = Files.createDirectories(cluster.hosts().directory(node));
        Optional<SmallFileSystem> disk = SmallFileSystem.tryMount(data, diskMebibytes);
        if (disk.isEmpty()) {
            Programs.skip("a cluster with small disks", "no tmpfs can be mounted here");
        }
        disks.put(data, disk.orElseThrow());
        List<String> options = new ArrayList<>(List.of("--experiments", "--no-redis", Program.SMALL_CACHE));
        Collections.addAll(
                options, "--address=127.0.0.1:" + FreePorts.one(), "--log-address=127.0.0.1:" + FreePorts.one());
        // The nodes share the processors, so each may pause for seconds.
        Collections.addAll(options, "--memtable-size=1MB", "--election-timeout=3s");
        Collections.addAll(options, more);
        var _ = cluster.launch(node, BuiltJar.kv("-Xmx128m"), options, logOf(data));
    }

    private static Path logOf(Path data) {
        return Path.of(data + ".log");
    }

    private void run(ProcessCluster cluster, String line) throws Exception {
        Program.Ended ended = attempt(cluster, line);
        assertThat(ended.isDone()).as("kv %s: %s", line, ended).isTrue();
    }

    /** Runs a command, and requires that no node has exited, as it does if its heap or its disk is full. */
    private Program.Ended attempt(ProcessCluster cluster, String line) throws Exception {
        try (Program program = new Program(directory, Map.of())) {
            Program.Ended ended =
                    program.run(line + " --connect " + cluster.addresses(), Deadline.after(600_000), true);
            Set<Integer> running = cluster.hosts().processes().keySet();
            for (int node : cluster.hosts().directories()) {
                if (!running.contains(node)) {
                    throw new AssertionError("n" + node + " has exited:\n"
                            + Files.readString(logOf(cluster.hosts().directory(node))));
                }
            }
            return ended;
        }
    }

    /** Repeats a command until it succeeds. */
    private void await(ProcessCluster cluster, String line) throws Exception {
        List<Program.Ended> results = new ArrayList<>();
        var _ = Eventually.present(
                () -> {
                    results.add(0, attempt(cluster, line));
                    return Optional.of(results.get(0)).filter(Program.Ended::isDone);
                },
                () -> "kv " + line + ": " + results.get(0));
    }

    private void load(ProcessCluster cluster) throws IOException {
        try (KvClient client = cluster.client(TIMEOUT)) {
            for (int first = 0; first < KEYS_PER_HALF; first += KEYS_PER_BATCH) {
                for (String prefix : new String[] {"dropped", "kept"}) {
                    WriteBatch batch = new WriteBatch();
                    for (int number = first; number < first + KEYS_PER_BATCH; number++) {
                        batch.put(key(prefix, number), value(prefix, number));
                    }
                    client.write(batch);
                }
            }
        }
    }

    /** Returns the number of keys that a client has written meanwhile. None of its writes may fail. */
    private int maintainUnderWrites(ProcessCluster cluster) throws Exception {
        AtomicBoolean finished = new AtomicBoolean();
        try (KvClient client = cluster.client(TIMEOUT)) {
            FutureTask<Integer> writer = new FutureTask<>(() -> {
                int written = 0;
                for (; !finished.get(); written++) {
                    client.put(key("live", written), value("live", written));
                }
                return written;
            });
            new Thread(writer, "writer").start();
            try {
                maintain(cluster);
            } finally {
                finished.set(true);
            }
            return writer.get();
        }
    }

    private void maintain(ProcessCluster cluster) throws Exception {
        start(cluster, 8, DISK_MEBIBYTES);
        run(cluster, "cluster balance");

        var _ = cluster.hosts().kill(2);
        Objects.requireNonNull(disks.remove(cluster.hosts().directory(2))).close();
        start(cluster, 9, DISK_MEBIBYTES, "--replaces", "n2");
        await(cluster, "cluster status");
        run(cluster, "cluster balance");

        Eventually.isTrue(() -> isCorruptTableRepaired(cluster));
        await(cluster, "cluster check");

        long before = tableBytes(cluster.hosts().directory(3));
        run(cluster, "delete --prefix dropped: --yes");
        Eventually.isTrue(() -> tableBytes(cluster.hosts().directory(3)) < before * 3 / 4);
    }

    /** Returns false if a compaction has deleted the table before any read met the corruption. */
    private boolean isCorruptTableRepaired(ProcessCluster cluster) throws Exception {
        Path largest = NodeFile.TABLE.in(cluster.hosts().directory(3)).stream()
                .max(Comparator.comparingLong(table -> table.toFile().length()))
                .orElseThrow();
        var _ = FileDamage.FLIP.applyTo(largest, new Random(seed));
        var findsTheCorruption = attempt(cluster, "cluster check");
        await(cluster, "cluster status");
        return !findsTheCorruption.isDone()
                || attempt(cluster, "cluster status").toString().contains("was repaired");
    }

    private static long tableBytes(Path node) {
        return NodeFile.TABLE.in(node).stream()
                .mapToLong(table -> table.toFile().length())
                .sum();
    }

    private void assertKeys(KvClient client, String prefix, int count) throws IOException {
        int found = 0;
        try (Cursor cursor = client.scan(KeyRange.prefix((prefix + ":").getBytes(UTF_8)))) {
            for (; cursor.next(); found++) {
                assertThat(cursor.key()).isEqualTo(key(prefix, found));
                assertThat(cursor.value()).as("%s key %d", prefix, found).isEqualTo(value(prefix, found));
            }
        }
        assertThat(found).as("keys with the prefix %s", prefix).isEqualTo(count);
    }

    /** The keys of one batch share a hash tag, so that the batch needs no two-phase commit. */
    private static byte[] key(String prefix, int number) {
        return (prefix + ":{" + (1_000_000 + number / KEYS_PER_BATCH) + "}" + (10_000_000 + number)).getBytes(UTF_8);
    }

    private byte[] value(String prefix, int number) {
        byte[] value = new byte[prefix.equals("live") ? Long.BYTES : VALUE_BYTES];
        new Random(seed + 31L * number + prefix.hashCode()).nextBytes(value);
        return value;
    }
}
