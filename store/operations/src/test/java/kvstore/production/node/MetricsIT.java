package kvstore.production.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import kvstore.net.Login;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The HTTP endpoints of a three-node cluster. */
@Timeout(600)
class MetricsIT {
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

    @Test
    void eachMetricThatIsPromisedIsThere() throws Exception {
        assertThat(Pattern.compile("# TYPE kvstore_(\\w+)")
                        .matcher(metrics("n1"))
                        .results()
                        .map(found -> found.group(1)))
                .containsExactlyInAnyOrder(
                        "info",
                        "has_leader",
                        "leader_changes_total",
                        "entries_behind",
                        "request_duration_seconds",
                        "requests_failed_total",
                        "transactions_total",
                        "unresolved_transactions",
                        "oldest_lock_seconds",
                        "commit_stall_seconds",
                        "disk_stalled",
                        "commit_duration_seconds",
                        "fsync_duration_seconds",
                        "peer_round_trip_seconds",
                        "connections",
                        "waiting_write_bytes",
                        "write_stall_seconds_total",
                        "disk_free_bytes",
                        "index_bytes",
                        "max_heap_bytes",
                        "disk_size_bytes",
                        "store_bytes",
                        "replicas_differ",
                        "restore_phase",
                        "replica_damaged",
                        "replica_repairs_total",
                        "scrubbed_bytes_total",
                        "certificate_expiry_timestamp_seconds",
                        "last_backup_timestamp_seconds");
    }

    @Test
    void aRequestIsCountedOnceAndWithoutItsKeyOrItsUser() throws Exception {
        String password = cluster.addUser("counted");
        try (TlsLineClient redis =
                new TlsLineClient(cluster.running(cluster.followers().get(0)).redis(), cluster.nobody())) {
            redis.ask("AUTH counted " + password);
            redis.ask("SET counted:1 a");
            redis.ask("GET forbidden");
        }

        assertThat(sum("kvstore_request_duration_seconds_count\\{operation=\"write\".*"))
                .isEqualTo(1);
        assertThat(sum("kvstore_requests_failed_total\\{reason=\"denied\"}")).isPositive();
        assertThat(sum("kvstore_fsync_duration_seconds_count")).isPositive();
        assertThat(sum("kvstore_commit_duration_seconds_count")).isPositive();
        assertThat(metrics("n1") + metrics("n2") + metrics("n3")).doesNotContain("counted", "forbidden");
    }

    @Test
    @LongTest
    void aNewLeaderIsCounted() throws Exception {
        double before = sum("kvstore_leader_changes_total.*");

        Eventually.isTrue(() -> {
            cluster.running(cluster.leader()).node().control().handOver();
            return sum("kvstore_leader_changes_total.*") > before;
        });
        cluster.awaitReady();
    }

    @Test
    void metricsAreForEachUserAndNobodyElse() throws Exception {
        String http = cluster.running("n1").http();
        Login user = cluster.nobody().withPassword("reader", cluster.addUser("reader"));

        assertThat(TlsLineClient.get(http, "/metrics", user)).startsWith("HTTP/1.1 200");
        assertThat(TlsLineClient.get(http, "/metrics", cluster.nobody())).startsWith("HTTP/1.1 401");
        assertThat(TlsLineClient.get(http, "/metrics", Login.NONE))
                .startsWith("HTTP/1.1 400")
                .contains("speaks only TLS");
    }

    @Test
    void aNodeThatHasCaughtUpIsReady() throws Exception {
        Eventually.isTrue(() -> TlsLineClient.get(cluster.running("n3").http(), "/readyz", cluster.nobody())
                .startsWith("HTTP/1.1 200"));
    }

    private static String metrics(String node) throws Exception {
        return TlsLineClient.get(cluster.running(node).http(), "/metrics", cluster.admin());
    }

    /** Sums a series over all nodes. */
    private static double sum(String series) throws Exception {
        return Pattern.compile("^" + series + " (\\S+)$", Pattern.MULTILINE)
                .matcher(metrics("n1") + "\n" + metrics("n2") + "\n" + metrics("n3"))
                .results()
                .mapToDouble(found -> Double.parseDouble(found.group(1)))
                .sum();
    }
}
