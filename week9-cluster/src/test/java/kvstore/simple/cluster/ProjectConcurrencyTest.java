package kvstore.simple.cluster;

import static kvstore.simple.cluster.TestCluster.keyOf;

import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import kvstore.simple.cluster.SimulatedGroups.Fate;
import org.junit.jupiter.api.Test;

/** Starts a second client's command at each message of the first client's. */
class ProjectConcurrencyTest {
    @Test
    void writeMayOvertakeAnotherWrite() throws Exception {
        overlap(cluster -> cluster.increment(1), cluster -> cluster.increment(2));
    }

    @Test
    void writeDuringAJoinIsKept() throws Exception {
        overlap(cluster -> cluster.join(2), cluster -> cluster.increment(keyOf(2)));
    }

    @Test
    void joinDuringAWriteKeepsIt() throws Exception {
        overlap(cluster -> cluster.increment(keyOf(2)), cluster -> cluster.join(2));
    }

    @Test
    void joinDuringAReadDoesNotHideItsKey() throws Exception {
        overlap(cluster -> cluster.assertValue(keyOf(2)), cluster -> cluster.join(2));
    }

    private static void overlap(Consumer<TestCluster> first, Consumer<TestCluster> second) throws Exception {
        for (int message = 1; ; message++) {
            TestCluster cluster = new TestCluster();
            cluster.situation = "with a second client at message " + message + " of the first";
            FutureTask<Boolean> other = new FutureTask<>(() -> second.accept(cluster), true);
            BooleanSupplier reached = cluster.atMessage(message, (group, node) -> {
                runUntilBlocked(other);
                return Fate.DELIVERED;
            });

            first.accept(cluster);

            if (!reached.getAsBoolean()) {
                return;
            }
            other.get();
            cluster.assertContents();
        }
    }

    /** Returns when the task has finished, or waits for a lock of the router. */
    private static void runUntilBlocked(Runnable task) {
        Thread thread = new Thread(task, "second-client");
        thread.setDaemon(true);
        thread.start();
        while (thread.getState() == Thread.State.RUNNABLE) {
            Thread.onSpinWait();
        }
    }
}
