package kvstore.simple.cluster;

import static kvstore.simple.cluster.TestCluster.KEYS;
import static kvstore.simple.cluster.TestCluster.RELIABLE;
import static kvstore.simple.cluster.TestCluster.keyOf;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import kvstore.simple.cluster.SimulatedGroups.Fate;
import kvstore.simple.server.Reply;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Interrupts a join at each of its messages. */
@ExtendWith(FailureReport.class)
class ProjectJoinTest {
    private static final int REPEATED_JOIN = 3;

    /** The attempts that rule 4 demands for one request. */
    private static final int ONE_REQUEST = 2 * Groups.NODES;

    /** What clients do after the first join. */
    private static final List<Consumer<TestCluster>> STEPS = List.of(
            cluster -> cluster.assertValue(0),
            cluster -> {
                change(cluster, 0);
                cluster.restartRouter();
            },
            cluster -> cluster.join(2),
            cluster -> {
                change(cluster, 1);
                cluster.join(3);
            });

    @Test
    void joinOfAnUnreachableGroupLeavesTheStoreAvailable() throws Exception {
        TestCluster cluster = new TestCluster();
        cluster.network = (group, node) -> group == 2 ? Fate.REQUEST_LOST : Fate.DELIVERED;

        cluster.expectFailure("JOIN", 2);

        cluster.increment(keyOf(2));
        cluster.assertContents();
    }

    @Test
    void joinSurvivesAFailoverAtAnyMessage() throws Exception {
        for (Fate fate : Fate.FAULTS) {
            boolean isReached = true;
            for (int message = 1; isReached; message++) {
                TestCluster cluster = new TestCluster();
                cluster.situation = "after message " + message + " of JOIN 2 was " + fate;
                BooleanSupplier reached = cluster.atMessage(message, (group, node) -> fate);

                cluster.join(2);

                isReached = reached.getAsBoolean();
                finish(cluster, STEPS.size());
            }
        }
    }

    @Test
    void joinResumesAfterTheRouterIsKilled() throws Exception {
        interruptEverywhere(Fate.REPLY_LOST, true, 0);
    }

    @Test
    void joinResumesAfterAnOutageOfTheGroups() throws Exception {
        interruptEverywhere(Fate.REQUEST_LOST, false, 0);
        interruptEverywhere(Fate.REPLY_LOST, false, 0);
    }

    /** The other group still accepts the new ring and the deletions, so only the router can stop the join. */
    @Test
    void joinLosesNoKeyIfOnlyOneGroupIsUnreachable() throws Exception {
        isolateEverywhere(2, Integer.MAX_VALUE);
        isolateEverywhere(2, ONE_REQUEST);
        isolateEverywhere(1, ONE_REQUEST);
    }

    @Test
    void delayedMessageOfAnInterruptedJoinIsHarmless() throws Exception {
        for (int step = 1; step <= STEPS.size(); step++) {
            interruptEverywhere(Fate.DELAYED, true, step);
            interruptEverywhere(Fate.DELAYED, false, step);
        }
    }

    @Test
    void delayedCopyDoesNotBringBackADeletedKey() throws Exception {
        boolean isReached = true;
        for (int message = 1; isReached; message++) {
            TestCluster cluster = new TestCluster();
            cluster.situation = "after message " + message + " of JOIN 2 was delayed, and all keys were deleted";
            BooleanSupplier reached = cluster.atMessage(message, (group, node) -> {
                cluster.killRouter();
                return Fate.DELAYED;
            });
            cluster.call("JOIN", 2);
            isReached = reached.getAsBoolean();
            cluster.network = RELIABLE;
            cluster.restartRouter();
            IntStream.range(0, KEYS).forEach(cluster::delete);
            cluster.join(2);

            cluster.groups.deliverDelayed();

            cluster.assertContents();
        }
    }

    /** From one message of a join on, all messages have the given fate, or the router is killed. */
    private static void interruptEverywhere(Fate fate, boolean kills, int lateStep) throws IOException {
        boolean isReached = true;
        for (int message = 1; isReached; message++) {
            TestCluster cluster = new TestCluster();
            cluster.situation = "after message " + message + " of JOIN 2 was " + fate
                    + (kills ? " and the router was killed" : ", and so were its retries");
            BooleanSupplier reached = cluster.atMessage(message, (group, node) -> {
                cluster.network = (anyGroup, anyNode) -> fate;
                if (kills) {
                    cluster.killRouter();
                }
                return fate;
            });

            cluster.call("JOIN", 2);

            isReached = reached.getAsBoolean();
            if (kills && lateStep == 0) {
                cluster.restartProcess();
            } else if (kills) {
                cluster.restartRouter();
            }
            finish(cluster, lateStep);
        }
    }

    /** From one message of a join on, a number of messages to one group are lost. */
    private static void isolateEverywhere(int isolated, int lost) throws IOException {
        boolean isReached = true;
        for (int message = 1; isReached; message++) {
            TestCluster cluster = new TestCluster();
            cluster.situation = "after only group " + isolated + " was unreachable from message " + message
                    + " of JOIN 2" + (lost == ONE_REQUEST ? ", for " + lost + " attempts" : "");
            AtomicInteger left = new AtomicInteger(lost);
            BooleanSupplier reached = cluster.atMessage(message, (group, node) -> {
                cluster.network = (to, anyNode) ->
                        to == isolated && left.getAndDecrement() > 0 ? Fate.REQUEST_LOST : Fate.DELIVERED;
                return cluster.network.fate(group, node);
            });
            boolean hasJoined = cluster.call("JOIN", 2).equals(Reply.ok());
            isReached = reached.getAsBoolean();
            cluster.network = RELIABLE;
            cluster.assertContents();
            if (!hasJoined) {
                cluster.join(2);
            }
            cluster.assertPlacement(1, 2);
        }
    }

    /** Runs {@link #STEPS}. The delayed messages arrive after {@code lateStep} of them. */
    private static void finish(TestCluster cluster, int lateStep) throws IOException {
        cluster.network = RELIABLE;
        for (int step = 1; step <= STEPS.size(); step++) {
            STEPS.get(step - 1).accept(cluster);
            if (step == REPEATED_JOIN) {
                cluster.assertPlacement(1, 2);
            }
            if (step == lateStep) {
                cluster.groups.deliverDelayed();
            }
            cluster.assertContents();
        }
        cluster.restartRouter();
        cluster.assertContents();
        cluster.assertPlacement(1, 2, 3);
    }

    /** Deletes every other key, and increments the rest. */
    private static void change(TestCluster cluster, int parity) {
        for (int key = 0; key < KEYS; key++) {
            if (key % 2 == parity) {
                cluster.delete(key);
            } else {
                cluster.increment(key);
            }
        }
    }
}
