package kvstore.outages;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import kvstore.admin.cluster.LocalNode;
import kvstore.net.KvClient;
import kvstore.nodes.ProcessCluster;
import kvstore.nodes.StoredEntries;
import kvstore.repeat.LongTest;
import kvstore.repeat.Sample;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Eight threads write while nodes are killed and started again. */
@Timeout(1_800)
@LongTest
class KilledNodesIT {
    private static final int WRITERS = 8;

    /** The pause between a thread's writes, which leaves CPU to the starting nodes. */
    private static final long PAUSE_NANOS = 5_000_000;

    private final Map<String, String> acknowledged = new ConcurrentHashMap<>();
    private volatile boolean enough;

    @TempDir
    private Path directory;

    @Test
    void everyNodeHasAllThatWasAcknowledgedAndNothingElse() throws Exception {
        int kills = Sample.of(1, 2, 50);
        Random random = new Random(Setting.seed());
        writeWhile(cluster -> {
            for (int kill = 0; kill < kills; kill++) {
                LocalNode node = kill % 2 == 0
                        ? cluster.leader()
                        : cluster.nodes().get(random.nextInt(cluster.nodes().size()));
                cluster.kill(node);
                cluster.restart(node);
            }
        });
    }

    @Test
    void nothingThatWasAcknowledgedIsLostWhenAllNodesAreKilledAtOnce() throws Exception {
        int kills = Sample.of(1, 1, 10);
        writeWhile(cluster -> {
            for (int kill = 0; kill < kills; kill++) {
                cluster.awaitWrites(acknowledged::size);
                cluster.killAll();
                cluster.restartAll();
            }
        });
    }

    /** A fault injected into the nodes. */
    @FunctionalInterface
    private interface Outage {
        void of(ProcessCluster cluster) throws IOException, InterruptedException;
    }

    private void writeWhile(Outage outage) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(WRITERS);
        try (ProcessCluster cluster = ProcessCluster.start(directory);
                KvClient client = cluster.client()) {
            acknowledged.putAll(Preload.into(cluster.addresses()));
            List<Future<?>> writers = new ArrayList<>();
            for (int writer = 0; writer < WRITERS; writer++) {
                String name = "w" + writer;
                writers.add(threads.submit(() -> write(name, client)));
            }
            outage.of(cluster);
            enough = true;
            for (Future<?> writer : writers) {
                writer.get(2, TimeUnit.MINUTES);
            }
            client.put("end".getBytes(UTF_8), "1".getBytes(UTF_8));
            acknowledged.put("end", "1");
            cluster.awaitSameLog();
            assertThat(cluster.checksums()).hasSize(1);
            cluster.stop();

            System.out.println(acknowledged.size() + " writes were acknowledged");
            for (LocalNode node : cluster.nodes()) {
                assertThat(difference(StoredEntries.contents(node)))
                        .as("%s, beside %d entries that were acknowledged", node.name(), acknowledged.size())
                        .isEmpty();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    /** Returns a sample of the entries that only one side has. */
    private Map<String, String> difference(Map<String, String> found) {
        Map<String, String> difference = new TreeMap<>();
        acknowledged.forEach((key, value) -> {
            if (!value.equals(found.get(key))) {
                difference.put(key, "acknowledged: " + value + ", found: " + found.get(key));
            }
        });
        found.keySet().stream()
                .filter(key -> !acknowledged.containsKey(key))
                .forEach(key -> difference.put(key, "never acknowledged"));
        return difference;
    }

    /** Writes sequentially, so that on return every write was either acknowledged or not applied. */
    private int write(String name, KvClient client) throws IOException {
        int i = 0;
        for (; !enough; i++) {
            String key = name + "/" + i;
            client.put(key.getBytes(UTF_8), Integer.toString(i).getBytes(UTF_8));
            acknowledged.put(key, Integer.toString(i));
            LockSupport.parkNanos(PAUSE_NANOS);
        }
        return i;
    }
}
