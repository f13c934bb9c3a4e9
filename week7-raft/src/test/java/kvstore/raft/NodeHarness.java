package kvstore.raft;

import java.util.ArrayList;
import java.util.List;
import kvstore.raft.Message.Append;
import kvstore.raft.Message.Appended;
import kvstore.raft.Message.Voted;
import kvstore.raft.sim.Decoded;

/**
 * Harness for the single Raft node n1. Tests inject messages from its peers and inspect its effects. The election
 * timeout is 10 ticks.
 */
final class NodeHarness {
    static final Settings SETTINGS = new Settings(10, 3, 8);

    final RaftNode node;
    private List<Effect> effects = List.of();

    NodeHarness(Stored stored) {
        this.node = new RaftNode("n1", Decoded.stored(stored), (term, attempt) -> SETTINGS.electionTicks(), SETTINGS);
    }

    /** A new node of a new cluster. */
    static NodeHarness of(String... members) {
        return new NodeHarness(new Stored(0, null, Snapshot.first(List.of(members)), List.of()));
    }

    /** A restarted node in a three-node cluster, whose log has entries of the given terms. */
    static NodeHarness withLog(long term, long... terms) {
        return new NodeHarness(stored(term, terms));
    }

    /** The disk of such a node. */
    static Stored stored(long term, long... terms) {
        return new Stored(term, null, Snapshot.first(List.of("n1", "n2", "n3")), entries(1, terms));
    }

    /** A restarted node in a three-node cluster, whose log is only a snapshot that ends at the given entry. */
    static NodeHarness withSnapshot(long index, long term) {
        Snapshot snapshot = new Snapshot(index, term, Members.of(List.of("n1", "n2", "n3")), new byte[0]);
        return new NodeHarness(new Stored(term, null, snapshot, List.of()));
    }

    /** The leader of term 1 in a three-node cluster, elected with n2's vote. Its no-op entry is not yet committed. */
    static NodeHarness leader() {
        NodeHarness bench = of("n1", "n2", "n3");
        bench.elect("n2");
        return bench;
    }

    /** Returns no-op entries of the given terms. */
    static List<Entry> entries(long firstIndex, long... terms) {
        List<Entry> entries = new ArrayList<>();
        for (long term : terms) {
            entries.add(new Entry(firstIndex + entries.size(), term, null, null));
        }
        return entries;
    }

    /** Returns an AppendEntries request with entries of the given terms. */
    static Append append(String leader, long term, long previousIndex, long previousTerm, long commit, long... terms) {
        return new Append(leader, term, 1, previousIndex, previousTerm, entries(previousIndex + 1, terms), commit);
    }

    /** Returns an AppendEntries response that accepts all entries up to {@code index}. */
    static Appended accepted(String follower, long term, long index) {
        return new Appended(follower, term, 1, true, index);
    }

    static Command command(String client, long number) {
        return new Command(new Request(client, number), new byte[0]);
    }

    List<Effect> step(Event event) {
        effects = node.step(Decoded.event(event)).stream()
                .filter(effect -> !(effect instanceof Effect.Because))
                .toList();
        return effects;
    }

    List<Effect> receive(Message message) {
        return step(new Event.Received(message));
    }

    List<Effect> ticks(int count) {
        List<Effect> all = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            all.addAll(step(new Event.Tick()));
        }
        effects = all;
        return all;
    }

    List<Effect> timeout() {
        return ticks(SETTINGS.electionTicks());
    }

    /** Makes the node a candidate in its next term. If it asks for pre-votes (chapter 7.5), {@code voters} grant them. */
    void campaign(String... voters) {
        timeout();
        for (String voter : voters) {
            if (node.status().role() == Role.PRE_CANDIDATE) {
                receive(new Voted(voter, node.status().term(), true, true));
            }
        }
    }

    /** Makes the node the leader of its next term, with the votes of {@code voters}. */
    void elect(String... voters) {
        campaign(voters);
        for (String voter : voters) {
            receive(new Voted(voter, node.status().term(), false, true));
        }
    }

    /** Makes the node a follower of {@code leader}, through a message that needs no exercise of chapter 7.2. */
    void hearFrom(String leader, long term) {
        receive(new Message.Install(leader, term, 1, node.status().log().snapshot()));
    }

    /** Returns the effects of the given type that the last event produced. */
    <T extends Effect> List<T> last(Class<T> kind) {
        return effects.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    /** Returns the messages of the given type sent in response to the last event. */
    <T extends Message> List<T> sent(Class<T> kind) {
        return last(Effect.Send.class).stream()
                .map(Effect.Send::message)
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }

    /** The terms of all entries in the log. */
    List<Long> terms() {
        Log log = node.status().log();
        return log.from(log.snapshot().index() + 1, Integer.MAX_VALUE).stream()
                .map(Entry::term)
                .toList();
    }
}
