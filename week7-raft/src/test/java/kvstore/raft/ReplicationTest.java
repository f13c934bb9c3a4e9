package kvstore.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import kvstore.raft.Message.Append;
import kvstore.raft.Message.Appended;
import kvstore.raft.Message.Install;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Tests the leader's side of log replication, with or without pipelining. The cluster has five nodes, so that one
 * follower's responses commit nothing.
 */
class ReplicationTest {
    private static final List<String> NODES = List.of("n1", "n2", "n3", "n4", "n5");
    private static final long TERM = 8;
    private static final int MAX_REQUESTS = 100;
    private static final int CLIENTS = 10;
    private static final int WRITES = 200;

    /** A leader needs one request per write and follower with pipelining, and up to two without. */
    private static final int MAX_REQUESTS_PER_WRITE = 3;

    @Test
    @DisplayName("rule 12: a request names the index and term of the entry before its first one")
    void requestNamesThePreviousEntry() {
        NodeHarness leader = leader(Snapshot.first(NODES), 1, 2);

        assertThat(requests(leader)).containsExactly(new Append("n1", TERM, 0, 2, 2, NodeHarness.entries(3, TERM), 0));
    }

    @Test
    @DisplayName("rule 18: a heartbeat has the current round and the leader's commit index")
    void heartbeatHasTheRoundAndTheCommitIndex() {
        NodeHarness leader = leader(snapshot(3));
        leader.receive(NodeHarness.accepted("n2", TERM, 4));

        leader.ticks(NodeHarness.SETTINGS.heartbeatTicks());

        assertThat(requests(leader)).containsExactly(new Append("n1", TERM, 1, 4, TERM, List.of(), 3));
    }

    @Test
    void writeIsSentWithoutTheAcknowledgedEntries() {
        NodeHarness leader = leader(Snapshot.first(NODES));
        leader.receive(NodeHarness.accepted("n2", TERM, 1));

        leader.step(new Event.Write(NodeHarness.command("c1", 1)));

        Entry write = new Entry(2, TERM, NodeHarness.command("c1", 1), null);
        assertThat(requests(leader)).containsExactly(new Append("n1", TERM, 0, 1, TERM, List.of(write), 0));
    }

    @Test
    void followerThatHasEveryEntryGetsNoFurtherRequest() {
        NodeHarness leader = leader(Snapshot.first(NODES));

        leader.receive(NodeHarness.accepted("n2", TERM, 1));

        assertThat(requests(leader)).isEmpty();
    }

    @Test
    @DisplayName("rule 16: the leader goes back until the logs match, as for follower (f) in figure 7")
    void divergentFollowerGetsTheLeadersLog() {
        NodeHarness leader = leader(Snapshot.first(NODES), 1, 1, 1, 4, 4, 5, 5, 6, 6, 6);
        NodeHarness follower = NodeHarness.withLog(3, 1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3);

        exchange(leader, follower);

        assertThat(follower.terms()).as("the terms in the follower's log").isEqualTo(leader.terms());
    }

    @Test
    void longLogIsSentInBatches() {
        long[] terms = new long[20];
        Arrays.fill(terms, 1);
        NodeHarness leader = leader(Snapshot.first(NODES), terms);
        NodeHarness follower = NodeHarness.withLog(1);

        List<Append> sent = exchange(leader, follower);

        assertThat(sent)
                .as("entries per request")
                .extracting(request -> request.entries().size())
                .allMatch(size -> size <= NodeHarness.SETTINGS.entriesInMessage(), "at most entriesInMessage");
        assertThat(follower.terms()).as("the terms in the follower's log").isEqualTo(leader.terms());
    }

    @Test
    @DisplayName("rule 15: only acknowledged entries count as replicated, so a lost one is sent again")
    void lostEntryIsSentAgain() {
        NodeHarness leader = leader(Snapshot.first(NODES));
        leader.step(new Event.Write(NodeHarness.command("c1", 1)));
        leader.step(new Event.Write(NodeHarness.command("c2", 1)));
        leader.receive(NodeHarness.accepted("n2", TERM, 1));

        leader.receive(rejected("n2", 1));

        assertThat(requests(leader))
                .as("previousIndex of the requests")
                .extracting(Append::previousIndex)
                .containsExactly(1L);
    }

    @Test
    void lostRequestIsRepeatedWithoutAnotherWrite() {
        NodeHarness leader = leader(Snapshot.first(NODES));
        NodeHarness follower = NodeHarness.withLog(1);
        exchange(leader, follower);
        leader.step(new Event.Write(NodeHarness.command("c1", 1))); // its request is not delivered

        leader.ticks(NodeHarness.SETTINGS.heartbeatTicks());
        exchange(leader, follower);

        assertThat(follower.terms()).as("the terms in the follower's log").isEqualTo(leader.terms());
    }

    @Test
    void noHeartbeatIsSentBeforeItIsDue() {
        NodeHarness leader = leader(Snapshot.first(NODES));

        assertThat(leader.ticks(NodeHarness.SETTINGS.heartbeatTicks() - 1)).isEmpty();
    }

    @Test
    void writeIsSentWhileAnotherRequestIsInFlight() {
        NodeHarness leader = leader(Snapshot.first(NODES));

        leader.step(new Event.Write(NodeHarness.command("c1", 1)));

        assertThat(requests(leader))
                .as("the entries sent before the first response")
                .flatExtracting(Append::entries)
                .contains(new Entry(2, TERM, NodeHarness.command("c1", 1), null));
    }

    /** Each client sends its next write when the follower has acknowledged its previous one. */
    @Test
    void concurrentWritesStayWithinTheMessageBudget() {
        NodeHarness leader = leader(Snapshot.first(NODES));
        NodeHarness follower = NodeHarness.withLog(1);
        Deque<Append> inFlight = new ArrayDeque<>(requests(leader));
        int writes = 0;

        for (int delivered = 0; !inFlight.isEmpty(); delivered++) {
            assertThat(delivered)
                    .as("requests to one follower, after %d of %d writes", writes, WRITES)
                    .isLessThanOrEqualTo(MAX_REQUESTS_PER_WRITE * WRITES);
            inFlight.addAll(roundTrip(leader, follower, inFlight.remove()));
            long acknowledged = follower.node.status().log().lastIndex() - 1; // without the no-op entry
            while (writes < Math.min(WRITES, acknowledged + CLIENTS)) {
                writes++;
                leader.step(new Event.Write(NodeHarness.command("c" + writes, 1)));
                inFlight.addAll(requests(leader));
            }
        }

        assertThat(follower.terms()).as("the terms in the follower's log").hasSize(WRITES + 1);
    }

    @Test
    @DisplayName("rule 2: a response of an older term acknowledges nothing")
    void responseOfAnOlderTermAcknowledgesNothing() {
        NodeHarness leader = leader(Snapshot.first(NODES));

        leader.receive(NodeHarness.accepted("n2", TERM - 1, 1));

        leader.receive(rejected("n2", 0));
        assertThat(requests(leader))
                .as("previousIndex of the requests to a follower that has acknowledged nothing in this term")
                .extracting(Append::previousIndex)
                .containsExactly(0L);
    }

    @Test
    @DisplayName("rule 16: delayed responses do not move the leader below the match index")
    void delayedResponsesDoNotLowerTheMatchIndex() {
        NodeHarness leader = leader(Snapshot.first(NODES), 1, 1);
        leader.step(new Event.Write(NodeHarness.command("c1", 1)));
        leader.receive(NodeHarness.accepted("n2", TERM, 3));

        leader.receive(NodeHarness.accepted("n2", TERM, 1));
        leader.receive(rejected("n2", 0));

        assertThat(requests(leader))
                .as("previousIndex of the requests")
                .extracting(Append::previousIndex)
                .containsExactly(3L);
    }

    @Test
    void acknowledgementDoesNotMoveNextBack() {
        NodeHarness leader = leader(Snapshot.first(NODES), 1, 1);

        leader.receive(NodeHarness.accepted("n2", TERM, 1));

        assertThat(requests(leader))
                .as("previousIndex of the requests, after next was at least 3")
                .extracting(Append::previousIndex)
                .allMatch(previous -> previous >= 2, "at least 2");
    }

    /** Committing is a later exercise, so this test gives advance() its other job: to finish a membership change. */
    @Test
    void appendCallsAdvance() {
        NodeHarness leader = leader(new Snapshot(3, 1, new Members(NODES, NODES), new byte[0]));

        assertThat(leader.terms())
                .as("the terms of the leader's empty entry, and of the entry that advance() appends")
                .containsExactly(TERM, TERM);
    }

    @Test
    @DisplayName("rule 15: a rejection acknowledges nothing")
    void rejectionsCommitNothing() {
        NodeHarness leader = leader(Snapshot.first(NODES), 1);
        leader.step(new Event.Write(NodeHarness.command("c1", 1)));
        leader.ticks(NodeHarness.SETTINGS.heartbeatTicks());

        leader.receive(rejected("n2", 2));
        leader.receive(rejected("n3", 2));

        assertThat(leader.node.status().commit()).as("the commit index").isZero();
    }

    @Test
    @DisplayName("rule 12: a heartbeat names no entry before the snapshot")
    void heartbeatNamesNoCompactedEntry() {
        NodeHarness leader = leader(snapshot(3));
        leader.receive(rejected("n2", 0));

        leader.ticks(NodeHarness.SETTINGS.heartbeatTicks());

        assertThat(requests(leader)).containsExactly(new Append("n1", TERM, 1, 3, 1, List.of(), 3));
    }

    @Test
    void replicationContinuesAfterAnAcknowledgedSnapshot() {
        NodeHarness leader = leader(snapshot(3));
        leader.receive(rejected("n2", 0));
        assertThat(leader.sent(Install.class)).hasSize(1);

        leader.receive(NodeHarness.accepted("n2", TERM, 3));

        assertThat(requests(leader)).containsExactly(new Append("n1", TERM, 0, 3, 1, NodeHarness.entries(4, TERM), 3));
    }

    /** Returns a newly elected leader, which has appended its no-op entry after entries of the given terms. */
    private static NodeHarness leader(Snapshot snapshot, long... terms) {
        NodeHarness bench =
                new NodeHarness(new Stored(TERM - 1, null, snapshot, NodeHarness.entries(snapshot.index() + 1, terms)));
        bench.elect("n4", "n5");
        return bench;
    }

    private static Snapshot snapshot(long index) {
        return new Snapshot(index, 1, Members.of(NODES), new byte[0]);
    }

    private static Appended rejected(String follower, long index) {
        return new Appended(follower, TERM, 0, false, index);
    }

    /** Returns the AppendEntries requests that the last event produced for n2. */
    private static List<Append> requests(NodeHarness leader) {
        return leader.last(Effect.Send.class).stream()
                .filter(send -> send.to().equals("n2") && send.message() instanceof Append)
                .map(send -> (Append) send.message())
                .toList();
    }

    /** Lets {@code follower} act as n2 until no request is in flight. Returns the delivered requests. */
    private static List<Append> exchange(NodeHarness leader, NodeHarness follower) {
        List<Append> delivered = new ArrayList<>();
        Deque<Append> inFlight = new ArrayDeque<>(requests(leader));
        while (!inFlight.isEmpty()) {
            assertThat(delivered.size())
                    .as("requests without an end; the next one is %s", inFlight.element())
                    .isLessThan(MAX_REQUESTS);
            delivered.add(inFlight.element());
            inFlight.addAll(roundTrip(leader, follower, inFlight.remove()));
        }
        return delivered;
    }

    /** Delivers a request and its response. Returns the requests that the response triggers. */
    private static List<Append> roundTrip(NodeHarness leader, NodeHarness follower, Append request) {
        List<Append> triggered = new ArrayList<>();
        follower.receive(request);
        for (Appended response : follower.sent(Appended.class)) {
            leader.receive(new Appended("n2", TERM, response.round(), response.accepted(), response.index()));
            triggered.addAll(requests(leader));
        }
        return triggered;
    }
}
