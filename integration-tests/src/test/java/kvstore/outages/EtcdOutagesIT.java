package kvstore.outages;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import kvstore.linearizable.Event;
import kvstore.linearizable.Linearizability;
import kvstore.net.link.Channels;
import kvstore.nodes.NodeNetwork;
import kvstore.nodes.ProcessCluster;
import kvstore.repeat.LongTest;
import kvstore.repeat.Sample;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks what clients of the etcd API observe while nodes are killed, paused and partitioned. */
@LongTest
@Timeout(7_200)
class EtcdOutagesIT {
    private static final int OUTAGES_IN_A_HISTORY = 4;

    @Test
    void callsAreLinearizableWatchesAreCompleteAndLeasesNeverExpireEarly(@TempDir Path directory) throws Exception {
        try (NodeNetwork network = NodeNetwork.ifAllowed(3);
                ProcessCluster cluster = ProcessCluster.start(directory, network)) {
            Preload.into(cluster.addresses());
            List<ManagedChannel> nodes = cluster.enableEtcd().stream()
                    .map(address -> Channels.toOtherProduct(address, InsecureChannelCredentials.create()))
                    .toList();
            try {
                check(cluster, nodes);
            } finally {
                nodes.forEach(ManagedChannel::shutdownNow);
            }
        }
    }

    private static void check(ProcessCluster cluster, List<ManagedChannel> nodes) throws Exception {
        Random random = new Random(Setting.seed());
        Outages outages = new Outages(cluster, random);
        int calls = 0;
        int expiries = 0;
        for (int i = 0; i < Sample.of(1, 3, 50); i++) {
            EtcdWorkload.Result result;
            try (EtcdWorkload clients = new EtcdWorkload(nodes, "h" + i + "/", random.nextLong())) {
                for (int outage = 0; outage < OUTAGES_IN_A_HISTORY; outage++) {
                    outages.next(clients);
                    nodes.forEach(ManagedChannel::resetConnectBackoff);
                }
                result = clients.end();
            }

            assertThat(Linearizability.violation(result.history()))
                    .as("history %d, %s", i, outages)
                    .isEmpty();
            assertThat(result.watched()).as("events of the watch that resumed").isEqualTo(result.stored());
            assertThat(result.stored().stream()
                            .map(event -> event.getKv().getValue().toStringUtf8())
                            .filter(value -> !value.isEmpty()))
                    .as("one event for each write that was applied")
                    .containsExactlyInAnyOrderElementsOf(result.history().events().stream()
                            .filter(call -> call.kind() == Event.Kind.WRITE || call.kind() == Event.Kind.SWAP)
                            .flatMap(call -> call.entries().values().stream())
                            .toList());
            assertThat(result.leaseLifetimes()).allMatch(life -> life.toSeconds() >= EtcdWorkload.TTL_SECONDS);
            calls += result.history().events().size();
            expiries += result.leaseLifetimes().size();
        }
        assertThat(expiries).isPositive();
        assertThat(cluster.checksums()).hasSize(1);
        System.out.println("the etcd API: " + calls + " calls, " + expiries + " expired leases, " + outages);
    }
}
