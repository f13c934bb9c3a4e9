package kvstore.raft.sim;

import java.util.List;
import kvstore.raft.Command;
import kvstore.raft.Entry;
import kvstore.raft.Event;
import kvstore.raft.Members;
import kvstore.raft.Message;
import kvstore.raft.Message.Append;
import kvstore.raft.Message.Appended;
import kvstore.raft.Message.Install;
import kvstore.raft.Message.Vote;
import kvstore.raft.Message.Voted;
import kvstore.raft.Request;
import kvstore.raft.Snapshot;
import kvstore.raft.Stored;

/**
 * Deep copies of a node's inputs, as if they were decoded from the network or the disk. With shared objects, a
 * comparison by {@code ==} would pass every test, and fail in a real process.
 */
public final class Decoded {
    private Decoded() {}

    /** Returns an equal name that is another object. */
    public static String name(String name) {
        return new String(name);
    }

    /** Copies a received message or a membership change. Other events originate in the node's own process. */
    public static Event event(Event event) {
        if (event instanceof Event.Received received) {
            return new Event.Received(message(received.message()));
        }
        return event instanceof Event.Change change ? new Event.Change(names(change.voters())) : event;
    }

    /** Copies the state that a node loads at startup. */
    public static Stored stored(Stored stored) {
        String vote = stored.vote() == null ? null : name(stored.vote());
        return new Stored(stored.term(), vote, snapshot(stored.snapshot()), entries(stored.entries()));
    }

    /** Copies a client's write. */
    public static Command command(Command command) {
        Request request = command.request();
        return new Command(
                new Request(name(request.client()), request.number()),
                command.change().clone());
    }

    private static Message message(Message message) {
        String from = name(message.from());
        long term = message.term();
        return switch (message) {
            case Vote vote -> new Vote(from, term, vote.pre(), vote.lastIndex(), vote.lastTerm());
            case Voted voted -> new Voted(from, term, voted.pre(), voted.granted());
            case Append append ->
                new Append(
                        from,
                        term,
                        append.round(),
                        append.previousIndex(),
                        append.previousTerm(),
                        entries(append.entries()),
                        append.commit());
            case Appended appended -> new Appended(from, term, appended.round(), appended.accepted(), appended.index());
            case Install install -> new Install(from, term, install.round(), snapshot(install.snapshot()));
            default -> message; // a type that a student has added
        };
    }

    private static List<Entry> entries(List<Entry> entries) {
        return entries.isEmpty()
                ? List.of()
                : entries.stream().map(Decoded::entry).toList();
    }

    private static Entry entry(Entry entry) {
        Command command = entry.command() == null ? null : command(entry.command());
        Members members = entry.members() == null ? null : members(entry.members());
        return new Entry(entry.index(), entry.term(), command, members);
    }

    /** Shares the state, because snapshots are equal only if they have the same array. */
    private static Snapshot snapshot(Snapshot snapshot) {
        return new Snapshot(snapshot.index(), snapshot.term(), members(snapshot.members()), snapshot.state());
    }

    private static Members members(Members members) {
        return new Members(names(members.voters()), names(members.next()));
    }

    private static List<String> names(List<String> names) {
        return names.stream().map(Decoded::name).toList();
    }
}
