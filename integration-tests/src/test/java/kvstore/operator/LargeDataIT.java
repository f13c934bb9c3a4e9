package kvstore.operator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.WriteBatch;
import kvstore.corruption.FileDamage;
import kvstore.corruption.NodeFile;
import kvstore.net.KvClient;
import kvstore.repeat.LongTest;
import kvstore.repeat.Setting;
import kvstore.waiting.Eventually;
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

    private final long seed = Setting.seed();

    @TempDir
    private Path directory;

    @Test
    void clusterWithMoreDataThanOneNodeHoldsIsMaintainedAndRestored() throws Exception {
        Path backups = directory.resolve("backups");
        try (Program program = new Program(directory, Map.of())) {
            int acknowledged;
            try (SmallMachines old = new SmallMachines(program, directory.resolve("old"), DISK_MEBIBYTES)) {
                old.create(7, 14);
                load(old);
                acknowledged = maintainUnderWrites(old);
                old.run("backup " + backups);
            }
            try (SmallMachines fresh = new SmallMachines(program, directory.resolve("new"), RESTORED_DISK_MEBIBYTES)) {
                fresh.create(7, 7);
                fresh.run("restore " + backups + " --into-empty");
                try (KvClient client = connect(fresh)) {
                    assertKeys(client, "dropped", 0);
                    assertKeys(client, "kept", KEYS_PER_HALF);
                    assertKeys(client, "live", acknowledged);
                }
            }
        }
    }

    private void load(SmallMachines cluster) throws IOException {
        try (KvClient client = connect(cluster)) {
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
    private int maintainUnderWrites(SmallMachines cluster) throws Exception {
        AtomicBoolean finished = new AtomicBoolean();
        try (KvClient client = connect(cluster)) {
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

    private void maintain(SmallMachines cluster) throws Exception {
        cluster.start("n8");
        cluster.run("cluster balance");

        cluster.lose("n2");
        cluster.start("n9", "--replaces", "n2");
        cluster.await("cluster status");
        cluster.run("cluster balance");

        Eventually.isTrue(() -> isCorruptTableRepaired(cluster));
        cluster.await("cluster check");

        long before = tableBytes(cluster.dataOf("n3"));
        cluster.run("delete --prefix dropped: --yes");
        Eventually.isTrue(() -> tableBytes(cluster.dataOf("n3")) < before * 3 / 4);
    }

    /** Returns false if a compaction has deleted the table before any read met the corruption. */
    private boolean isCorruptTableRepaired(SmallMachines cluster) throws Exception {
        Path largest = NodeFile.TABLE.in(cluster.dataOf("n3")).stream()
                .max(Comparator.comparingLong(table -> table.toFile().length()))
                .orElseThrow();
        var unused = FileDamage.FLIP.applyTo(largest, new Random(seed));
        var findsTheCorruption = cluster.attempt("cluster check");
        cluster.await("cluster status");
        return !findsTheCorruption.isDone()
                || cluster.attempt("cluster status").toString().contains("was repaired");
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

    private static KvClient connect(SmallMachines cluster) throws IOException {
        return KvClient.connect(cluster.addresses(), Duration.ofMinutes(2));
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
