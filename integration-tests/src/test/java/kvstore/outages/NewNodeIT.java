package kvstore.outages;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A fourth node joins a cluster that has data and write load, and then the leader leaves permanently. */
@Timeout(1_800)
@LongTest
class NewNodeIT {
    private static final int VALUE_BYTES = 10_000;
    private static final int IN_FLIGHT = 16;
    private static final long PROBE_NANOS = 5_000_000;
    private static final int MAX_SLOWER = 5;

    @TempDir
    private Path directory;

    private volatile boolean done;
    private volatile boolean changing;

    @Test
    void nodeJoinsAndAnotherLeavesDuringWrites() throws Exception {
        int before = Sample.of(500, 5_000, 100_000); // 5 MB, 50 MB, or 1 GB
        ExecutorService threads = Executors.newFixedThreadPool(2);
        try (ProcessCluster cluster = ProcessCluster.start(directory);
                KvClient client = cluster.client();
                KvClient other = cluster.client()) {
            write(client, 0, before);
            Future<Integer> writing = threads.submit(() -> writeUntilDone(client, before));
            Future<Latencies> probing = threads.submit(() -> probe(other));
            TimeUnit.SECONDS.sleep(Sample.of(0, 0, 30)); // a baseline for comparison
            changing = true;

            LocalNode added = cluster.add();
            cluster.remove(cluster.leader());

            done = true;
            int written = writing.get(2, TimeUnit.MINUTES);
            Latencies latencies = probing.get(1, TimeUnit.MINUTES); // its last write needs a running cluster
            assertThat(written).isGreaterThan(before);
            assertThat(cluster.nodes()).hasSize(3).contains(added);
            cluster.awaitSameLog();
            assertThat(cluster.checksums()).hasSize(1);
            cluster.stop();
            assertThat(StoredEntries.count(added)).isEqualTo(written + 1); // plus the probe's key
            latencies.check();
        } finally {
            threads.shutdownNow();
        }
    }

    private int writeUntilDone(KvClient client, int from) throws Exception {
        int next = from;
        while (!done) {
            write(client, next, next + IN_FLIGHT);
            next += IN_FLIGHT;
        }
        return next;
    }

    private static void write(KvClient client, int from, int to) throws Exception {
        Queue<CompletableFuture<?>> inFlight = new ArrayDeque<>();
        for (int i = from; i < to; i++) {
            inFlight.add(client.putAsync(Integer.toString(i).getBytes(UTF_8), new byte[VALUE_BYTES]));
            if (inFlight.size() >= IN_FLIGHT) {
                inFlight.remove().get(1, TimeUnit.MINUTES);
            }
        }
        for (CompletableFuture<?> last : inFlight) {
            last.get(1, TimeUnit.MINUTES);
        }
    }

    /** Measures the latency of sequential writes before and during the membership changes. */
    private Latencies probe(KvClient client) throws Exception {
        Latencies latencies = new Latencies(new ArrayList<>(), new ArrayList<>());
        while (!done) {
            long started = System.nanoTime();
            boolean quiet = !changing;
            client.put("probe".getBytes(UTF_8), new byte[1]);
            (quiet ? latencies.quiet : latencies.changing).add(System.nanoTime() - started);
            LockSupport.parkNanos(PROBE_NANOS);
        }
        return latencies;
    }

    private record Latencies(List<Long> quiet, List<Long> changing) {
        /** Checks only in the soak test, because other tests share their machine. */
        void check() {
            if (Sample.isEverything()) {
                long baseline = p99(quiet);
                long then = p99(changing);
                System.out.println("99 % of writes take up to " + baseline / 1_000 + " µs, and " + then / 1_000
                        + " µs while nodes come and go");
                assertThat(then).isLessThan(MAX_SLOWER * baseline);
            }
        }

        private static long p99(List<Long> nanos) {
            List<Long> sorted = nanos.stream().sorted().toList();
            return sorted.get(sorted.size() * 99 / 100);
        }
    }
}
