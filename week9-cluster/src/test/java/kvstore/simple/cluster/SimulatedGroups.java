package kvstore.simple.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import kvstore.Cursor;
import kvstore.Durability;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.StoreOptions;
import kvstore.io.sim.SimulatedDisk;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import kvstore.simple.check.Fixtures;
import kvstore.simple.map.SimpleMapEngine;
import kvstore.simple.server.Command;
import kvstore.simple.server.Reply;

/**
 * Raft groups as a router sees them: each executes commands in one order, behind a network that loses and delays them.
 * A group has two replicas, and each command gets a new {@link Shard}, to expose state outside the store.
 */
final class SimulatedGroups {
    private static final int MAX_MESSAGES = 100_000;
    private static final int SHOWN_MESSAGES = 12;

    /** What happens to a command. In all cases but the first, the router gets an {@link IOException}. */
    enum Fate {
        DELIVERED,
        REQUEST_LOST,
        REPLY_LOST,

        /** The command is executed by {@link #deliverDelayed}. */
        DELAYED;

        static final List<Fate> FAULTS = List.of(REQUEST_LOST, REPLY_LOST, DELAYED);
    }

    /** Chooses the fate of each command, on the thread that sends it. */
    @FunctionalInterface
    interface Network {
        Fate fate(int group, int node) throws IOException;
    }

    private record Message(int group, Command command) {}

    private final List<List<KeyValueStore>> replicas = new ArrayList<>();
    private final List<Message> delayed = new ArrayList<>();
    private final List<Command> received = new ArrayList<>();

    /** Has its own lock, so that it can be shown while a shard hangs. */
    private final List<String> trace = Collections.synchronizedList(new ArrayList<>());

    /** The index in the trace of the latest message that failed or arrived late. */
    private volatile int lastFault = -1;

    SimulatedGroups() throws IOException {
        for (int group = 1; group <= Groups.COUNT; group++) {
            replicas.add(List.of(newStore(), newStore()));
        }
    }

    static KeyValueStore newStore() throws IOException {
        return new SimpleMapEngine()
                .open(
                        Fixtures.DATA,
                        StoreOptions.defaults().withDisk(new SimulatedDisk()).withDurability(Durability.NONE));
    }

    synchronized Reply send(int group, int node, Command command, Fate fate) throws IOException {
        if (group < 1 || group > Groups.COUNT || node < 1 || node > Groups.NODES) {
            throw new AssertionError("there is no such node: group=" + group + " node=" + node);
        }
        if (trace.size() > MAX_MESSAGES) {
            throw new AssertionError("the router does not stop sending");
        }
        note("  to g" + group + "n" + node + ": " + command + (fate == Fate.DELIVERED ? "" : "  " + fate));
        if (fate != Fate.DELIVERED) {
            lastFault = trace.size() - 1;
        }
        switch (fate) {
            case DELIVERED -> {
                return execute(group, command);
            }
            case REPLY_LOST -> execute(group, command);
            case DELAYED -> delayed.add(new Message(group, command));
            case REQUEST_LOST -> {}
        }
        throw new IOException("no reply from g" + group + "n" + node);
    }

    /** Executes the delayed commands, the newest first. */
    synchronized void deliverDelayed() throws IOException {
        while (!delayed.isEmpty()) {
            Message message = delayed.remove(delayed.size() - 1);
            note("  late at g" + message.group() + ": " + message.command());
            lastFault = trace.size() - 1;
            execute(message.group(), message.command());
        }
    }

    /** Executes a command directly on a group. */
    synchronized Reply execute(int group, Command command) throws IOException {
        received.add(command);
        Reply reply = executeOn(replicas.get(group - 1).get(0), command);
        if (!command.isRead()) {
            assertThat(executeOn(replicas.get(group - 1).get(1), command))
                    .as("a shard must be deterministic: the second replica's reply to %s", command)
                    .isEqualTo(reply);
        }
        return RemoteGroups.replyOfShard(reply);
    }

    private static Reply executeOn(KeyValueStore store, Command command) {
        Command received =
                new Command(command.words().stream().map(byte[]::clone).toList());
        try {
            return RemoteGroups.stateMachine(store).handle(received);
        } catch (IOException e) {
            throw new AssertionError("this exception would stop every node of the group: command=" + command, e);
        }
    }

    /** Returns the commands that the groups have executed so far. */
    synchronized List<Command> received() {
        return List.copyOf(received);
    }

    /** Returns all that a group stores, and asserts that its replicas are equal. */
    synchronized List<KeyValue> contents(int group) throws IOException {
        List<KeyValue> contents = contentsOf(replicas.get(group - 1).get(0));
        assertThat(contentsOf(replicas.get(group - 1).get(1)))
                .as("a shard must be deterministic: the second replica of group %d", group)
                .isEqualTo(contents);
        return contents;
    }

    private static List<KeyValue> contentsOf(KeyValueStore store) throws IOException {
        try (Cursor cursor = store.scan(KeyRange.all())) {
            EntryIterator entries = () -> cursor.next() ? new KeyValue(cursor.key(), cursor.value()) : null;
            return entries.toList();
        }
    }

    synchronized void note(String event) {
        trace.add(event);
    }

    /** Returns the end of the trace, after the latest fault if that is older. */
    String lastEvents() {
        List<String> events = List.copyOf(trace);
        int first = Math.max(0, events.size() - SHOWN_MESSAGES);
        int fault = lastFault;
        return (fault >= 0 && fault < first ? events.get(fault) + "\n  ...\n" : "")
                + String.join("\n", events.subList(first, events.size()));
    }
}
