package kvstore.outages;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import kvstore.admin.cluster.LocalNode;
import kvstore.history.History;
import kvstore.history.Rules;
import kvstore.net.KvClient;
import kvstore.net.Update;
import kvstore.net.UpdateResult;
import kvstore.nodes.NodeNetwork;
import kvstore.nodes.ProcessCluster;
import kvstore.repeat.LongTest;
import kvstore.repeat.Sample;
import kvstore.repeat.Setting;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks client histories while nodes are killed, paused and partitioned. Rule numbers refer to {@code
 * docs/contracts/cluster.md}.
 */
@Timeout(7_200)
@LongTest
class ClusterRulesIT {
    private static final int OUTAGES_IN_A_HISTORY = 3;

    @TempDir
    private static Path directory;

    private static @Nullable NodeNetwork network;
    private static ProcessCluster cluster;

    @RegisterExtension
    static final TestExecutionExceptionHandler EXPLAINS = (test, failure) -> {
        throw cluster.explained(failure);
    };

    @BeforeAll
    static void start() throws Exception {
        network = NodeNetwork.ifAllowed(3);
        cluster = ProcessCluster.start(directory, network);
        Preload.into(cluster.addresses());
    }

    /** Also runs if the cluster did not start. */
    @AfterAll
    @SuppressWarnings("try")
    static void stop() throws IOException {
        try (NodeNetwork after = network;
                ProcessCluster first = cluster) {
            return;
        }
    }

    @Test
    @DisplayName("Rules 2 to 13: all responses and watch events are linearizable under node faults")
    void whatClientsAreToldCanBeTrue() throws Exception {
        Random random = new Random(Setting.seed());
        Outages outages = new Outages(cluster, random);
        int histories = Sample.of(1, 3, 50);
        int calls = 0;
        for (int i = 1; i <= histories; i++) {
            History history;
            try (Workload clients = new Workload("h" + i, random.nextLong(), cluster::client, cluster::client);
                    TransactionClients transactions =
                            new TransactionClients("list" + i, Setting.seed() + i, cluster::client)) {
                transactions.awaitFirstWrite();
                for (int outage = 0; outage < OUTAGES_IN_A_HISTORY; outage++) {
                    outages.next(clients.and(transactions));
                }
                history = clients.end();
                System.out.println(transactions.check());
            }
            calls += history.calls().size();

            HistoryAssertions.assertConsistent(
                    history, "history " + i + ", " + outages, Path.of("target", "cluster-history.txt"));
        }
        cluster.awaitSameLog();
        assertThat(cluster.checksums()).hasSize(1);
        System.out.println("%d histories of a cluster, %d calls, %s".formatted(histories, calls, outages));
    }

    @Test
    @DisplayName("Rule 8: a write that is sent three times is applied once")
    void aRepeatedWriteIsDoneOnce() throws Exception {
        assertThat(Rules.violation(withWrites("repeated", WriteProxy::threeTimes)))
                .isEmpty();
    }

    @Test
    @DisplayName("Self-test: the checker detects a cluster that does not deduplicate writes")
    void withoutRuleEightTheCheckerObjects() throws Exception {
        assertThat(Rules.violation(withWrites("unrecognised", WriteProxy::threeTimesUnrecognised)))
                .hasValueSatisfying(
                        violation -> assertThat(violation.toString()).contains("Rule "));
    }

    private static History withWrites(String name, WriteProxy.Way way) throws Exception {
        try (WriteProxy server = new WriteProxy(cluster.leader().address(), way);
                Workload clients = new Workload(name, Setting.seed(), server::client, cluster::client)) {
            clients.awaitAnswers();
            return clients.end();
        }
    }

    @Test
    @DisplayName("Rule 15: a lock is renewed although the leader is killed at any step of the renewal")
    void aRenewalOutlivesTheLeader() throws Exception {
        for (KillAtAStep.Step step : Sample.oneIn(3, List.of(KillAtAStep.Step.values()))) {
            byte[] lock = step.name().getBytes(UTF_8);
            LocalNode leader = cluster.leader();
            KillAtAStep killing = new KillAtAStep(step, cluster, leader);
            String other = cluster.othersThan(leader).get(0).address();
            try (WriteProxy server = new WriteProxy(other, killing);
                    KvClient client = server.client(Duration.ofMinutes(1))) {
                long token = client.update(new Update().ifAbsent(lock).put(lock, lock, Duration.ofMinutes(10)))
                        .version();
                killing.arm();

                UpdateResult renewed =
                        client.update(new Update().ifVersion(lock, token).touch(lock, Duration.ofHours(10)));

                assertThat(renewed.isDone()).as("%s: %s", step, renewed).isTrue();
                assertThat(client.getEntry(lock).version()).isEqualTo(token);
                assertThat(client.getEntry(lock).timeToLive().orElseThrow()).isGreaterThan(Duration.ofHours(9));
            }
            cluster.restart(leader);
        }
    }
}
