package kvstore.raft.sim;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import kvstore.raft.Effect;
import kvstore.raft.Effect.Answer;
import kvstore.raft.Effect.Result;
import kvstore.raft.Effect.Save;
import kvstore.raft.Entry;
import kvstore.raft.Event;
import kvstore.raft.Message;
import kvstore.raft.Request;
import kvstore.raft.Role;
import kvstore.raft.Status;
import kvstore.raft.Stored;
import org.jspecify.annotations.Nullable;

/**
 * Checks the effects of one {@link kvstore.raft.store.Node} against its contract. This reports a mistake, such as a
 * response before its save, in the step that makes it; the damage would show only after a rare combination of faults.
 */
final class ContractChecker {
    private final Host host;
    private final Setup setup;
    private final Consumer<String> violations;

    /** The writes that the node has received since its start, and whether it has appended the latest attempt. */
    private final Map<String, Boolean> isAppended = new TreeMap<>();

    /** The requests in the log by index, as far as any node has applied it. Shared by all nodes. */
    private final List<String> committed;

    /** The leader of each term in which the node has led or heard a leader since its start. */
    private final Map<Long, String> leaders = new TreeMap<>();

    /** The message that the node is handling, if it is from an older term. */
    private @Nullable Message outdated;

    private long applied;
    private long savedTerm;
    private @Nullable String savedVote;

    ContractChecker(Host host, Setup setup, List<String> committed, Consumer<String> violations) {
        this.host = host;
        this.setup = setup;
        this.committed = committed;
        this.violations = violations;
        Stored stored = host.disk().load();
        this.applied = stored.snapshot().index();
        this.savedTerm = stored.term();
        this.savedVote = stored.vote();
    }

    void received(Event event) {
        outdated = null;
        if (event instanceof Event.Write(var command)) {
            isAppended.put(key(command.request()), false);
        }
        if (event instanceof Event.Received(Message message)) {
            outdated = message.term() < savedTerm ? message : null;
            if (message instanceof Message.Append || message instanceof Message.Install) {
                leaders.put(message.term(), message.from());
            }
        }
    }

    void done(Effect effect) {
        switch (effect) {
            case Save save -> saved(save);
            case Effect.Send(String to, Message message) -> sent(to, message);
            case Effect.Apply(var entry) -> {
                applied = entry.index();
                if (applied > committed.size()) {
                    committed.add(key(entry));
                }
            }
            case Effect.Restore(var snapshot) -> applied = snapshot.index();
            case Answer answer -> answered(answer);
            case Effect.Because _ -> {}
        }
    }

    /** Called after the host has performed all effects of an event. */
    void stepped() {
        Status status = host.status();
        if (status == null) {
            return;
        }
        String leader = status.leader();
        if (status.role() == Role.LEADER) {
            require(host.name().equals(savedVote), "leads, but has not saved its term with a vote for itself");
            require(host.name().equals(leader), "leads, but its leader() is " + leader);
            leaders.put(savedTerm, host.name());
        } else if (leader != null) {
            require(
                    leader.equals(leaders.get(savedTerm)),
                    "returns " + leader + " from leader(), but has not seen it lead its saved term " + savedTerm);
            require(status.role() != Role.CANDIDATE, "stays a candidate, although " + leader + " leads its term");
        }
    }

    private void saved(Save save) {
        require(save.term() >= savedTerm, "saves term " + save.term() + " after term " + savedTerm);
        require(
                save.term() > savedTerm || savedVote == null || savedVote.equals(save.vote()),
                "changes its vote in term " + savedTerm + " from " + savedVote + " to " + save.vote());
        savedTerm = save.term();
        savedVote = save.vote();
        if (Objects.requireNonNull(host.status()).role() == Role.LEADER) {
            save.entries().stream()
                    .filter(entry -> entry.term() == savedTerm)
                    .forEach(entry -> isAppended.replace(key(entry), true));
        }
    }

    private void sent(String to, Message message) {
        require(host.name().equals(message.from()), "sends a message with from = " + message.from());
        require(!to.equals(host.name()) && setup.nodes().contains(to), "sends a message to " + to);
        switch (message) {
            case Message.Vote vote
            when !vote.pre() ->
                require(
                        isSaved(vote.term(), host.name()),
                        "requests votes before it has saved its term and its own vote");
            case Message.Voted voted
            when voted.granted() && !voted.pre() -> {
                require(!(outdated instanceof Message.Vote), "grants a RequestVote of an older term");
                require(isSaved(voted.term(), to), "grants " + to + " a vote that it has not saved");
            }
            case Message.Append append -> {
                int count = append.entries().size();
                require(
                        count <= setup.entries(),
                        "sends " + count + " entries, but entriesInMessage is " + setup.entries());
            }
            case Message.Appended(String _, long term, long _, boolean accepted, long index)
            when accepted -> {
                require(!(outdated instanceof Message.Append), "accepts an AppendEntries of an older term");
                require(savedTerm >= term, "accepts a request of term " + term + " before saving it");
                require(index <= host.disk().lastIndex(), "acknowledges entry " + index + ", which it has not saved");
            }
            default -> {} // promises nothing, or has a type that a student has added
        }
    }

    private boolean isSaved(long term, String vote) {
        return savedTerm == term && vote.equals(savedVote);
    }

    private void answered(Answer answer) {
        String write = key(answer.request());
        if (isAppended.containsKey(write) && answer.result() == Result.DONE) {
            int position = committed.indexOf(write);
            require(position >= 0 && position < applied, "answers DONE to " + write + " before it has applied it");
        } else if (answer.result() == Result.NOT_LEADER) {
            require(
                    !isAppended.getOrDefault(write, false),
                    "answers NOT_LEADER to " + write + ", which it has appended and which may still be committed");
        }
    }

    private void require(boolean condition, String violation) {
        if (!condition) {
            violations.accept(host.name() + " " + violation);
        }
    }

    private static String key(Entry entry) {
        return entry.command() == null ? "" : key(entry.command().request());
    }

    private static String key(Request request) {
        return "request " + request.number() + " of " + request.client();
    }
}
