package kvstore.raft.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import kvstore.raft.Effect;
import kvstore.raft.Entry;
import kvstore.raft.Event;
import kvstore.raft.Members;
import kvstore.raft.Message;
import kvstore.raft.Settings;
import kvstore.raft.Snapshot;
import kvstore.raft.Status;
import kvstore.raft.Timeouts;
import kvstore.raft.store.NodeFactory;
import kvstore.raft.store.Replica;

/**
 * The node n1 of three voters, for tests that need exact ticks and messages. The test plays the parts of n2 and n3. A
 * failure lists everything that the node has received and sent.
 */
public final class LoneNode {
    /** The settings of all simulated nodes. */
    public static final Settings SETTINGS =
            new Settings(SimulatedCluster.ELECTION_TICKS, SimulatedCluster.HEARTBEAT_TICKS, 8);

    private static final List<String> VOTERS = List.of("n1", "n2", "n3");

    private final Host host;
    private final List<Effect.Send> sent = new ArrayList<>();
    private final List<String> history = new ArrayList<>();
    private int now;

    public LoneNode(NodeFactory factory, Timeouts timeouts) {
        Driver driver = new Driver();
        this.host = new Host(factory, "n1", Snapshot.first(VOTERS), timeouts, SETTINGS, driver, driver);
        host.start();
    }

    /** Returns a leader's request with {@code count} entries of its term, and with a commit index. */
    public static Message append(String from, long term, long previous, int count, long commit) {
        List<Entry> entries = LongStream.rangeClosed(previous + 1, previous + count)
                .mapToObj(index -> new Entry(index, term, null, null))
                .toList();
        return new Message.Append(from, term, 0, previous, previous == 0 ? 0 : term, entries, commit);
    }

    /** Returns a leader's snapshot, whose last entry is of the leader's term. */
    public static Message install(String from, long term, long index) {
        return new Message.Install(from, term, 0, new Snapshot(index, term, Members.of(VOTERS), new byte[0]));
    }

    /** Delivers a message, and returns the node's messages to its sender. */
    public List<Message> receive(Message message) {
        note("receives " + text(message) + " from " + message.from());
        return step(new Event.Received(message)).stream()
                .filter(send -> send.to().equals(message.from()))
                .map(Effect.Send::message)
                .toList();
    }

    /** Lets time pass. */
    public void tick(int ticks) {
        for (int i = 0; i < ticks; i++) {
            now++;
            step(new Event.Tick());
        }
    }

    /** Returns the ticks until the node begins a new term. Its pre-votes are granted at once. */
    public int ticksUntilCampaign() {
        long term = status().term();
        int start = now;
        while (status().term() == term) {
            require("n1 starts an election", now - start < 10 * SETTINGS.electionTicks());
            now++;
            for (Effect.Send send : step(new Event.Tick())) {
                if (send.message() instanceof Message.Vote vote && vote.pre() && status().term() == term) {
                    receive(new Message.Voted(send.to(), vote.term(), true, true));
                }
            }
        }
        return now - start;
    }

    /** Cuts the power, and starts the node from its disk. */
    public void restart() {
        host.crashAfter(0);
        host.start();
    }

    /** Passes a {@link Event.Compact} for the entries that the node has applied. */
    public void compact() {
        note("is asked to compact up to " + status().commit());
        host.compact();
    }

    /** Returns what the node's role, leader and effects reveal. */
    public Status status() {
        return Objects.requireNonNull(host.status());
    }

    /** Fails unless a condition holds now. */
    public void require(String expectation, boolean condition) {
        if (!condition) {
            throw Scenario.failure("Expected: " + expectation + ".\nHistory of n1:\n" + String.join("\n", history));
        }
    }

    private List<Effect.Send> step(Event event) {
        sent.clear();
        host.step(event);
        return List.copyOf(sent);
    }

    private void note(String text) {
        history.add("  tick " + now + ": " + text);
    }

    private static String text(Message message) {
        String indexes = TraceRecorder.indexes(message);
        return TraceRecorder.label(message) + " (t" + message.term() + (indexes.isEmpty() ? "" : ", " + indexes) + ")";
    }

    private final class Driver implements Replica.Outside, Host.Observer {
        @Override
        public void send(String to, Message message) {
            sent.add(new Effect.Send(to, message));
        }

        @Override
        public void answer(Effect.Answer answer) {
            // There are no clients.
        }

        @Override
        public void started(Host started) {
            note("starts");
        }

        @Override
        public void stopped(Host stopped) {
            note("crashes");
        }

        @Override
        public void done(Host doer, Effect effect) {
            switch (effect) {
                case Effect.Send(String to, Message message) -> note("sends " + text(message) + " to " + to);
                case Effect.Save save ->
                    note("saves t" + save.term() + ", " + save.entries().size() + " entries from " + save.from()
                            + (save.snapshot() == null
                                    ? ""
                                    : ", snapshot " + save.snapshot().index()));
                case Effect.Apply(Entry entry) -> note("applies entry " + entry.index());
                case Effect.Restore(Snapshot snapshot) -> note("restores snapshot " + snapshot.index());
                case Effect.Answer _, Effect.Because _ -> {}
            }
        }
    }
}
