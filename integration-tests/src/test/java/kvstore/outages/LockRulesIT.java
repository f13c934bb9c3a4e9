package kvstore.outages;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import kvstore.history.Call;
import kvstore.history.History;
import kvstore.history.Rules;
import kvstore.history.Violation;
import kvstore.nodes.NodeNetwork;
import kvstore.nodes.ProcessCluster;
import kvstore.repeat.LongTest;
import kvstore.repeat.Sample;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Programs compete for locks while they are paused, and while nodes are killed, paused and partitioned. The soak test
 * runs a bad night's worth of outages back to back.
 */
@LongTest
@Timeout(7_200)
class LockRulesIT {
    private static final int OUTAGES_IN_A_HISTORY = 8;
    private static final int OUTAGES_OF_A_NIGHT = 1_500;

    /** The pause between calls of a client that uses no locks. */
    private static final Duration PAUSE = Duration.ofMillis(100);

    private static final Duration BETWEEN_LINES = Duration.ofSeconds(30);
    private static final Path FILE = Path.of("target", "locks.txt").toAbsolutePath();

    /** The end of the soak test, in wall-clock milliseconds. */
    private static final long END = Long.getLong("soak.end", Long.MAX_VALUE);

    private final Random random = new Random(Setting.seed());
    private final long started = System.nanoTime();
    private long told = started;

    @TempDir
    private Path directory;

    @Test
    @DisplayName("Rules 15 to 17: a lock is never held twice and never lost, under node and client faults")
    @SuppressWarnings("try") // the network is a resource only so that it is closed last
    void aLockIsNeverHeldTwice() throws Exception {
        try (NodeNetwork network = NodeNetwork.ifAllowed(LockPrograms.networks(3));
                ProcessCluster cluster = ProcessCluster.start(directory, network);
                LockReports reports = new LockReports(FILE);
                LockPrograms programs = new LockPrograms(cluster, network, new Random(random.nextLong()), reports)) {
            Preload.into(cluster.addresses());
            ShortOutages outages = new ShortOutages(cluster, random, reports);
            int most = Sample.of(1, OUTAGES_IN_A_HISTORY, OUTAGES_OF_A_NIGHT);
            while (outages.count() < most && System.currentTimeMillis() < END) {
                checkHistory(cluster, outages, programs, reports);
                check(reports.violation());
                tell("%s; %s; %s; 0 violations".formatted(outages, programs, reports));
            }
            programs.end();
            check(reports.violation());
            cluster.awaitSameLog();
            assertThat(cluster.checksums()).hasSize(1);
            System.out.println("%s; %s; %s".formatted(outages, programs, reports));
        }
    }

    /** Other clients use the cluster concurrently. */
    private void checkHistory(ProcessCluster cluster, ShortOutages outages, LockPrograms programs, LockReports reports)
            throws IOException, InterruptedException {
        String name = "h" + outages.count();
        try (Workload clients = new Workload(name, random.nextLong(), cluster::client, cluster::client, PAUSE)) {
            for (int i = 0; i < OUTAGES_IN_A_HISTORY; i++) {
                outages.next();
                programs.awaitNextOwner();
            }
            History history = clients.end();
            Optional<Violation> violation = Rules.violation(history);
            if (violation.isPresent()) {
                for (Call call : history.calls()) {
                    reports.add(call.began() + " " + call.describe());
                }
            }
            check(violation);
        }
    }

    private static void check(Optional<Violation> violation) {
        assertThat(violation).as("everything that happened is in %s", FILE).isEmpty();
    }

    private void tell(String progress) {
        long now = System.nanoTime();
        if (now - told >= BETWEEN_LINES.toNanos()) {
            told = now;
            System.out.println("progress: after %d s: %s"
                    .formatted(Duration.ofNanos(now - started).toSeconds(), progress));
        }
    }
}
