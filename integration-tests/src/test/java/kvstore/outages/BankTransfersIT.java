package kvstore.outages;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import kvstore.StoreOptions;
import kvstore.admin.cluster.LocalNode;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.NodeStatus;
import kvstore.nodes.ProcessCluster;
import kvstore.outages.Bank.Kind;
import kvstore.production.recovery.Recovery;
import kvstore.repeat.LongTest;
import kvstore.repeat.Sample;
import kvstore.repeat.Setting;
import kvstore.waiting.Eventually;
import kvstore.waiting.Overload;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the {@link Bank} while a cluster is sharded, and then under kills, partitions and replica moves. */
@LongTest
@Tag("alone") // beside other clusters, a node of this one can take more than a minute to restart
@Timeout(7_200)
class BankTransfersIT {
    private static final Duration MAX_LOCK_AFTER_FAILOVER = Duration.ofSeconds(5);
    private static final int NODES = 4;
    private static final int SOME_TRANSFERS = 20;

    private enum Fault {
        KILL,
        PARTITION,
        MOVE
    }

    @TempDir
    private Path directory;

    private final Random random = new Random(Setting.seed());

    @Test
    void everySnapshotAndEveryRestoredBackupHasTheTotal() throws Exception {
        try (ProcessCluster cluster = ProcessCluster.start(directory.resolve("cluster"))) {
            cluster.add();
            try (Bank bank = new Bank(cluster, directory.resolve("bank"), Setting.seed())) {
                Eventually.isTrue(cluster::isEven);
                bank.await(SOME_TRANSFERS, Kind.TRANSFER); // the first commit across shards needs all nodes
                for (Fault fault : faults()) {
                    switch (fault) {
                        case KILL -> killCoordinator(cluster, bank);
                        case PARTITION -> isolateCoordinator(cluster, bank);
                        case MOVE -> moveReplicas(cluster);
                    }
                    bank.await(1, Kind.values());
                    System.out.println("after " + fault + ": " + bank);
                }
                recoverFromTotalCrash(cluster, bank);
            } catch (Exception | AssertionError e) {
                throw cluster.explained(e);
            }
        }
    }

    private List<Fault> faults() {
        List<Fault> faults = new ArrayList<>();
        for (int round = 0; round < Sample.of(1, 2, 30); round++) {
            faults.addAll(List.of(Fault.KILL, Fault.KILL, Fault.PARTITION, Fault.MOVE));
        }
        Collections.shuffle(faults, random);
        return faults;
    }

    private void killCoordinator(ProcessCluster cluster, Bank bank) throws Exception {
        LocalNode victim = anyCoordinator(cluster);
        List<LocalNode> survivors = cluster.othersThan(victim);
        int groups = 1 + Eventually.present(victim::status).getPlacement().getGroupsCount();
        cluster.kill(victim);
        long killed = System.nanoTime();
        bank.suspendTransfers(true); // new transfers would keep taking new locks

        List<GroupStatus> elected =
                Eventually.present(() -> Optional.of(leaders(survivors)).filter(leaders -> leaders.size() == groups));
        long failedOver = System.nanoTime();
        awaitNoLocks(survivors, groups);

        System.out.println(String.format(
                "the failover took %d ms and left %d locks, and none remained %d ms later",
                Duration.ofNanos(failedOver - killed).toMillis(),
                locks(elected),
                Duration.ofNanos(System.nanoTime() - failedOver).toMillis()));
        bank.suspendTransfers(false);
        awaitService(bank);
        cluster.restart(victim);
    }

    private static void awaitNoLocks(List<LocalNode> nodes, int groups) throws Exception {
        Overload overload = new Overload();
        while (!areUnlockedInTime(nodes, groups)) {
            assertThat(overload.allowsRetry())
                    .as("locks remain %s after the failover (%s)", MAX_LOCK_AFTER_FAILOVER, overload)
                    .isTrue();
        }
    }

    private static boolean areUnlockedInTime(List<LocalNode> nodes, int groups) throws Exception {
        long deadline = System.nanoTime() + MAX_LOCK_AFTER_FAILOVER.toNanos();
        return Eventually.present(() -> {
            if (System.nanoTime() - deadline > 0) {
                return Optional.of(false);
            }
            List<GroupStatus> leaders = leaders(nodes);
            return leaders.size() == groups && locks(leaders) == 0 ? Optional.of(true) : Optional.empty();
        });
    }

    /** Returns the status of each Raft group that one of these nodes leads. */
    private static List<GroupStatus> leaders(List<LocalNode> nodes) {
        return nodes.stream()
                .flatMap(node -> node.status().stream())
                .map(NodeStatus::getGroupsList)
                .flatMap(List::stream)
                .filter(group -> group.getRole() == GroupStatus.Role.LEADER)
                .toList();
    }

    private static int locks(List<GroupStatus> groups) {
        return groups.stream().mapToInt(GroupStatus::getUnresolvedTransactions).sum();
    }

    /** Clients can still reach the isolated node, which does not know at first that it has been deposed. */
    private void isolateCoordinator(ProcessCluster cluster, Bank bank) throws Exception {
        LocalNode victim = anyCoordinator(cluster);
        for (LocalNode other : cluster.othersThan(victim)) {
            cluster.partitions().cut(victim, other);
        }
        awaitService(bank);
        cluster.partitions().heal();
    }

    private void moveReplicas(ProcessCluster cluster) throws Exception {
        List<LocalNode> nodes = cluster.nodes();
        if (nodes.size() == NODES) {
            cluster.add();
        } else {
            cluster.remove(nodes.get(random.nextInt(nodes.size())));
        }
        Eventually.isTrue(cluster::isEven);
    }

    /** With the logs of all nodes, a recovery finds the decision of every commit that was in progress. */
    private void recoverFromTotalCrash(ProcessCluster cluster, Bank bank) throws Exception {
        bank.await(SOME_TRANSFERS, Kind.TRANSFER);
        cluster.killAll();
        List<Path> left = cluster.nodes().stream().map(LocalNode::directory).toList();
        Recovery recovery = Recovery.from(left, directory.resolve("scratch"), StoreOptions.defaults());
        bank.auditRestored("the recovery", recovery::restore);
        System.out.println(
                "the recovery listed " + recovery.incompleteTransactions().size() + " transactions");

        cluster.restartAll();
        awaitService(bank);
        bank.stop();
    }

    /** Returns a node that leads a shard, and so coordinates the transfers whose first key is in that shard. */
    private LocalNode anyCoordinator(ProcessCluster cluster) throws Exception {
        List<LocalNode> nodes = new ArrayList<>(cluster.nodes());
        Collections.shuffle(nodes, random);
        return Eventually.present(() -> nodes.stream()
                .filter(node -> node.status().stream()
                        .flatMap(status -> status.getGroupsList().stream().skip(1)) // the first group is not a shard
                        .anyMatch(shard -> shard.getRole() == GroupStatus.Role.LEADER))
                .findFirst());
    }

    private static void awaitService(Bank bank) throws IOException, InterruptedException {
        bank.await(SOME_TRANSFERS, Kind.TRANSFER);
        bank.await(1, Kind.SNAPSHOT, Kind.READ_ONLY_TRANSACTION, Kind.MGET);
    }
}
