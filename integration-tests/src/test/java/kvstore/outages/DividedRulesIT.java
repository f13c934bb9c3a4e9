package kvstore.outages;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Random;
import kvstore.history.History;
import kvstore.nodes.ProcessCluster;
import kvstore.repeat.LongTest;
import kvstore.repeat.Sample;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Shards and rebalances a four-node cluster while nodes are killed and paused. */
@LongTest
@Timeout(7_200)
class DividedRulesIT {
    @TempDir
    private Path directory;

    @Test
    @DisplayName("Rules 2 to 13 and 16 hold during sharding, under node faults")
    void whatClientsAreToldCanBeTrue() throws Exception {
        Random random = new Random(Setting.seed());
        int clusters = Sample.of(1, 1, 20);
        for (int i = 1; i <= clusters; i++) {
            try (ProcessCluster cluster = ProcessCluster.start(directory.resolve("cluster-" + i))) {
                Preload.into(cluster.addresses());
                cluster.add();
                Outages outages = new Outages(cluster, random);

                History history = historyUntilEven(cluster, outages, "d" + i, random.nextLong());

                HistoryAssertions.assertConsistent(
                        history, "cluster " + i + ", " + outages, Path.of("target", "sharding-history.txt"));
                System.out.println("%d calls while data were divided, %s"
                        .formatted(history.calls().size(), outages));
            }
        }
    }

    private static History historyUntilEven(ProcessCluster cluster, Outages outages, String name, long seed)
            throws Exception {
        try (Workload clients = new Workload(name, seed, cluster::client, cluster::client);
                TransactionClients transactions = new TransactionClients("list", seed, cluster::client);
                LockUsers programs = new LockUsers(cluster, "lock")) {
            transactions.awaitFirstWrite();
            while (!cluster.isEven()) {
                outages.next(clients.and(transactions));
            }
            transactions.awaitAnswers(); // on the balanced shards too
            System.out.println(transactions.check());
            assertThat(programs.end()).as("owners of the lock").isPositive();
            return clients.end();
        }
    }
}
