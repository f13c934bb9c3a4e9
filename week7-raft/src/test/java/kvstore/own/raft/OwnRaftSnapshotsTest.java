package kvstore.own.raft;

import static kvstore.raft.sim.LoneNode.append;
import static kvstore.raft.sim.LoneNode.install;

import java.util.List;
import kvstore.raft.Effect;
import kvstore.raft.Log;
import kvstore.raft.Message;
import kvstore.raft.Message.Appended;
import kvstore.raft.Message.Vote;
import kvstore.raft.Message.Voted;
import kvstore.raft.sim.LoneNode;
import kvstore.raft.sim.Scenario;
import kvstore.raft.sim.Step.Fate;
import org.junit.jupiter.api.Test;

/** The stage {@code snapshots} of docs/week7/own-raft.md. */
class OwnRaftSnapshotsTest {
    private static final List<String> THREE = List.of("n1", "n2", "n3");

    private final Scenario cluster = new Scenario(new OwnRaft(), "timeouts 1");

    private static List<String> without(String node) {
        return THREE.stream().filter(other -> !other.equals(node)).toList();
    }

    private void awaitOnAll(String pair) {
        cluster.await("every node has " + pair, () -> THREE.stream().allMatch(node -> cluster.has(node, pair)));
    }

    private void compact(String node) {
        long applied = cluster.status(node).commit();
        cluster.play(node + " snapshot");
        cluster.require(
                node + " saves a snapshot of entry " + applied,
                cluster.status(node).log().snapshot().index() == applied);
    }

    /** Returns a follower of n2 with five entries of term 1, of which it has applied the first {@code applied}. */
    private static LoneNode followerWithFiveEntries(int applied) {
        LoneNode node = new LoneNode(new OwnRaft(), (_, _) -> 20);
        node.receive(append("n2", 1, 0, 5, applied));
        node.tick(LoneNode.SETTINGS.heartbeatTicks()); // for a node that applies on a tick
        return node;
    }

    private static void requireLog(LoneNode node, long snapshot, long last) {
        Log log = node.status().log();
        node.require(
                "n1 has saved snapshot " + snapshot + " and a log that ends at " + last + ", not "
                        + log.snapshot().index() + " and " + log.lastIndex(),
                log.snapshot().index() == snapshot && log.lastIndex() == last);
    }

    private static void requireAccepted(LoneNode node, Message request, long index) {
        node.require(
                "n1 accepts the request, with an index of at least " + index,
                node.receive(request).stream()
                        .anyMatch(response ->
                                response instanceof Appended answer && answer.accepted() && answer.index() >= index));
    }

    @Test
    void logOfEveryNodeStopsGrowing() {
        String leader = cluster.awaitLeader(THREE);

        for (int value = 1; value <= 3; value++) {
            cluster.complete("c1 put x=" + value, leader);
            awaitOnAll("x=" + value);
            THREE.forEach(this::compact);
        }
    }

    @Test
    void compactionKeepsTheLaterEntries() {
        LoneNode node = followerWithFiveEntries(3);

        node.compact();

        requireLog(node, 3, 5);
    }

    @Test
    void compactionWithoutNewEntriesIsHarmless() {
        THREE.forEach(this::compact);
        String leader = cluster.awaitLeader(THREE);
        cluster.complete("c1 put x=1", leader);

        compact(leader);
        compact(leader);

        cluster.complete("c1 put x=2", leader);
    }

    @Test
    void restartedNodeContinuesAfterItsSnapshot() {
        String leader = cluster.awaitLeader(THREE);
        cluster.complete("c1 put x=1", leader);
        awaitOnAll("x=1");
        THREE.forEach(this::compact);
        cluster.complete("c1 put y=2", leader);

        THREE.forEach(node -> cluster.play(node + " crash", node + " start"));

        awaitOnAll("y=2");
        awaitOnAll("x=1");
    }

    @Test
    void compactedEntriesStillCountInAnElection() {
        LoneNode node = followerWithFiveEntries(5);
        node.compact();
        node.restart();
        node.tick(LoneNode.SETTINGS.electionTicks());

        List<Message> responses = node.receive(new Vote("n3", 2, false, 4, 1));

        node.require(
                "n1 refuses n3, whose log ends at entry 4 of term 1",
                responses.stream().noneMatch(response -> response instanceof Voted voted && voted.granted()));
    }

    @Test
    void delayedAppendMayBeginInsideTheSnapshot() {
        LoneNode node = followerWithFiveEntries(3);
        node.compact();

        requireAccepted(node, append("n2", 1, 1, 3, 1), 3);

        requireLog(node, 3, 5);
    }

    @Test
    void followerCatchesUpAlthoughTheFirstSnapshotIsLost() {
        String leader = cluster.awaitLeader(THREE);
        String behind = without(leader).getFirst();
        cluster.play(behind + " crash");
        cluster.complete("c1 put x=1", leader);
        compact(leader);
        cluster.complete("c1 put y=2", leader);
        cluster.play(behind + " start");
        cluster.takeEffects();
        cluster.steer(
                leader,
                without(leader),
                () -> cluster.takeEffects().stream()
                        .anyMatch(effect -> effect instanceof Effect.Send(String _, Message.Install _)));

        cluster.deliver(leader, behind, Fate.LOST);

        awaitOnAll("x=1");
        awaitOnAll("y=2");
    }

    @Test
    void installedSnapshotReplacesAConflictingLog() {
        LoneNode node = followerWithFiveEntries(1);

        requireAccepted(node, install("n3", 2, 3), 3);

        requireLog(node, 3, 3);
        node.require("n1 restores the snapshot", node.status().commit() == 3);
        node.require("n1 follows n3", "n3".equals(node.status().leader()));
    }

    @Test
    void installedSnapshotKeepsTheEntriesThatFollowIt() {
        LoneNode node = followerWithFiveEntries(1);

        requireAccepted(node, install("n2", 1, 3), 3);

        node.require(
                "n1 keeps entries 4 and 5, which it has acknowledged",
                node.status().log().lastIndex() == 5);
    }

    @Test
    void delayedSnapshotUndoesNothing() {
        LoneNode node = followerWithFiveEntries(5);

        requireAccepted(node, install("n2", 1, 3), 3);

        node.require("n1 keeps its state after entry 5", node.status().commit() == 5);
    }
}
