package kvstore.production.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.programs.Programs;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests each alert rule with Prometheus' own tool, using values that must fire it and values that must not. */
@Timeout(300)
class AlertsTest {
    /** Template for a Prometheus rule test whose input series have one sample per minute. */
    private static final String TEST = """
            rule_files: [alerts.yml]
            evaluation_interval: %dm
            tests:
              - interval: 1m
                input_series:
            %s
                promql_expr_test:
                  - expr: count(ALERTS{alertname="%s", alertstate="firing"}) or vector(0)
                    eval_time: %dm
                    exp_samples: [{value: %d}]
            """;

    @TempDir
    private Path directory;

    /**
     * @param series semicolon-separated {@code series = values} pairs; a question mark stands for the values under test
     */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            NodeDown           | up{job="kvstore"} = ?                                                   | 0x30          | 1x26 0x3
            NoLeader           | kvstore_has_leader = ?                                                  | 1x27 0x2      | 1x29 0
            ManyElections      | kvstore_leader_changes_total = ?                                        | 5x20 6 7 8x7  | 5x20 6 7x8
            NodeBehind         | kvstore_entries_behind = ?                                              | 20000x30      | 0x24 20000x5
            DiskLow            | kvstore_disk_size_bytes = 1000x30; kvstore_disk_free_bytes = ?          | 190x30        | 210x30
            DiskLow            | kvstore_disk_size_bytes = 1000x30; kvstore_disk_free_bytes = ?          | 900-5x30      | 900-1x30
            SlowDisk           | FSYNC{le="0.1"} = ?; FSYNC{le="1"} = 0+100x30; FSYNC{le="+Inf"} = 0+100x30 | 0+98x30    | 0+100x30
            RequestsFail       | REQUESTS = 0+1000x30; kvstore_requests_failed_total{reason="unavailable"} = ? | 0+20x30 | 0+5x30
            ReplicasDiffer     | kvstore_replicas_differ = ?                                             | 0x29 1        | 0x30
            ReplicaDamaged     | kvstore_replica_damaged = ?                                             | 0x29 1        | 0x30
            DiskStalled        | kvstore_disk_stalled = ?                                                | 0x29 1        | 0x30
            DiskCorruptsFiles  | kvstore_replica_repairs_total = ?                                       | 0x10 1x9 2x9  | 0x10 1x19
            CommitsStalled     | kvstore_commit_stall_seconds = ?                                        | 0x29 20       | 5x30
            TransactionStuck   | kvstore_oldest_lock_seconds = ?                                         | 0x29 40       | 3x30
            CertificateExpires | kvstore_certificate_expiry_timestamp_seconds = ?                        | 1728000x30    | 1900800x30
            RestoreUnfinished  | kvstore_restore_phase{phase="serving"} = ?                              | 0x30          | 1x30
            BackupOld          | kvstore_last_backup_timestamp_seconds = ?                               | -97200x30     | -86400x30
            """)
    @LongTest
    void alertFiresExactlyWhenItShould(String alert, String series, String trouble, String quiet) throws Exception {
        assertFiresOnlyForTrouble(alert, series, trouble, quiet);
    }

    /** A and B stand for the labels of two clusters. Cluster a is always healthy. */
    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
            BackupOld    | BACKUP{A} = 0x30; BACKUP{B} = ?                                                          | -97200x30 | 0x30
            RequestsFail | REQUESTS{A} = 0+99000x30; REQUESTS{B} = 0+1000x30; kvstore_requests_failed_total{B} = ?  | 0+20x30   | 0+5x30
            NodeDown     | up{A} = 1x30; up{B} = ?                                                                  | 0x30      | 1x30
            QuorumLost   | LEADER{A} = 1x30; LEADER{B,instance="n1"} = 0x30; LEADER{B,instance="n2"} = ?            | 1x27 0x2  | 1x30
            QuorumLost   | LEADER{A} = 1x30; LEADER{B,group="1"} = 1x30; LEADER{B,group="2"} = ?                    | 1x27 0x2  | 1x29 0
            QuorumLost   | up{A} = 1x30; up{B,instance="n1"} = 0x30; up{B,instance="n2"} = ?                        | 1x27 0x2  | 1x30
            """)
    @LongTest
    void healthyClusterDoesNotHideAnotherOne(String alert, String series, String trouble, String quiet)
            throws Exception {
        assertFiresOnlyForTrouble(alert, series, trouble, quiet);
    }

    @Test
    @LongTest
    void quorumLostFiresWhenAllReplicasOfOneShardAreDown() throws Exception {
        String series = "up{B,instance=\"n1\"} = 1x30; LEADER{B,group=\"1\"} = 1x30; LEADER{B,group=\"2\"} = ?"
                + "; up{B,instance=\"n2\"} = 0x30; up{B,instance=\"n3\"} = 0x30; up{B,instance=\"n4\"} = 0x30";

        assertFiresOnlyForTrouble("QuorumLost", series, "1x10 stale", "1x30");
        assertFiresOnlyForTrouble(
                "QuorumLost", series.replace("x30", "x1500"), "1x10 stale", "1x10 stale _x1480 1x8", 1500);
    }

    @Test
    void everyAggregationKeepsClustersApart() throws Exception {
        assertThat(rules()).doesNotContainPattern("\\b(sum|min|max|count|avg) ?(\\(|without|by \\((?!job, cluster))");
    }

    @Test
    void targetsAreLabelledWithTheirCluster() throws Exception {
        Map<String, String> files =
                MonitoringFiles.of("shop", new TreeMap<>(Map.of("n1", "127.0.0.1:7701")), Optional.empty());

        assertThat(files.get("prometheus.yml")).contains("labels: {cluster: 'shop', instance: 'n1'}");
    }

    private void assertFiresOnlyForTrouble(String alert, String series, String trouble, String quiet) throws Exception {
        assertFiresOnlyForTrouble(alert, series, trouble, quiet, 30);
    }

    private void assertFiresOnlyForTrouble(String alert, String series, String trouble, String quiet, int minute)
            throws Exception {
        Programs.require("promtool", "the test of " + alert);
        Files.writeString(directory.resolve("alerts.yml"), rules());
        Files.writeString(
                directory.resolve("trouble.yml"),
                TEST.formatted(minute / 30, input(series, trouble), alert, minute, 1));
        Files.writeString(
                directory.resolve("quiet.yml"), TEST.formatted(minute / 30, input(series, quiet), alert, minute, 0));

        assertThat(Programs.run(directory, "promtool", "test", "rules", "trouble.yml", "quiet.yml"))
                .contains("SUCCESS");
    }

    private static String rules() throws IOException {
        return Objects.requireNonNull(
                MonitoringFiles.of(new TreeMap<>(), Optional.empty()).get("alerts.yml"));
    }

    private static String input(String series, String values) {
        return Stream.of(series.replace("?", values)
                        .replace("{A", "{job=\"kvstore\",cluster=\"a\"")
                        .replace("{B", "{job=\"kvstore-b\",cluster=\"b\"")
                        .replace("BACKUP", "kvstore_last_backup_timestamp_seconds")
                        .replace("LEADER", "kvstore_has_leader")
                        .replace("FSYNC", "kvstore_fsync_duration_seconds_bucket")
                        .replace("REQUESTS", "kvstore_request_duration_seconds_count")
                        .split("; ", -1))
                .map(one -> "      - {series: '" + one.replace(" = ", "', values: '") + "'}")
                .collect(Collectors.joining("\n"));
    }
}
