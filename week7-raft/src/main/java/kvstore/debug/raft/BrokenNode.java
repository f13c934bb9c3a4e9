package kvstore.debug.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import kvstore.raft.Command;
import kvstore.raft.Effect;
import kvstore.raft.Entry;
import kvstore.raft.Event;
import kvstore.raft.Message;
import kvstore.raft.Role;
import kvstore.raft.Settings;
import kvstore.raft.Stored;
import kvstore.raft.Timeouts;
import kvstore.raft.store.Node;
import kvstore.raft.store.NodeFactory;
import org.jspecify.annotations.Nullable;

/** Basic Raft in one class, with the names of the paper's figure 2. A student's copy has one bug. */
public final class BrokenNode implements Node {
    /** Creates these nodes for the simulator. */
    public static final class Factory implements NodeFactory {
        @Override
        public Node start(String self, Stored stored, Timeouts timeouts, Settings settings) {
            return new BrokenNode(self, stored, timeouts, settings);
        }
    }

    // exercise week7/debug-node
    private final String self;
    private final List<String> peers;
    private final Timeouts timeouts;
    private final Settings settings;
    private final List<Entry> log = new ArrayList<>(); // begins with a dummy, so that positions are indexes
    private final Set<String> votes = new TreeSet<>();
    private final Map<String, Long> nextIndex = new TreeMap<>();
    private final Map<String, Long> matchIndex = new TreeMap<>();
    private final List<Effect> effects = new ArrayList<>();
    private Role role = Role.FOLLOWER;
    private long currentTerm;
    private @Nullable String votedFor;
    private @Nullable String leaderId;
    private long commitIndex;
    private int timerCount;
    private int ticksLeft;

    BrokenNode(String self, Stored stored, Timeouts timeouts, Settings settings) {
        this.self = self;
        this.peers = stored.snapshot().members().voters().stream()
                .filter(node -> !node.equals(self))
                .toList();
        this.timeouts = timeouts;
        this.settings = settings;
        currentTerm = stored.term();
        votedFor = stored.vote();
        log.add(new Entry(0, 0, null, null));
        log.addAll(stored.entries());
        resetTimer();
    }

    @Override
    public List<Effect> step(Event event) {
        effects.clear();
        switch (event) {
            case Event.Received(Message message) -> onMessage(message);
            case Event.Write(Command command) when role == Role.LEADER -> propose(command);
            case Event.Write(Command command) ->
                effects.add(new Effect.Answer(command.request(), Effect.Result.NOT_LEADER));
            case Event.Tick() -> onTick();
            case Event.Read _, Event.Change _, Event.Compact _ -> {} // the subjects of week 8
        }
        return List.copyOf(effects);
    }

    private void onTick() {
        ticksLeft--;
        if (ticksLeft <= 0 && role == Role.LEADER) {
            broadcast();
        } else if (ticksLeft <= 0) {
            becomeCandidate();
        }
    }

    private void onMessage(Message message) {
        if (message.term() > currentTerm) {
            becomeFollower(null);
            persist(message.term(), null, List.of());
        }
        boolean isCurrent = message.term() == currentTerm;
        switch (message) {
            case Message.Vote request -> onRequestVote(request, isCurrent);
            case Message.Append request -> onAppendEntries(request, isCurrent);
            case Message.Voted vote when isCurrent && role == Role.CANDIDATE && vote.granted() -> onVote(vote.from());
            case Message.Appended response when isCurrent && role == Role.LEADER -> onAppendEntriesResponse(response);
            case Message.Voted _, Message.Appended _, Message.Install _ -> {}
        }
    }

    private void becomeFollower(@Nullable String leader) {
        if (role == Role.LEADER || leader != null) {
            resetTimer();
        }
        role = Role.FOLLOWER;
        leaderId = leader;
    }

    private void becomeCandidate() {
        role = Role.CANDIDATE;
        leaderId = null;
        persist(currentTerm + 1, self, List.of());
        resetTimer();
        peers.forEach(peer -> send(peer, new Message.Vote(self, currentTerm, false, lastIndex(), term(lastIndex()))));
        votes.clear();
        onVote(self);
    }

    private void onRequestVote(Message.Vote request, boolean isCurrent) {
        long newerTerms = request.lastTerm() - term(lastIndex());
        boolean isUpToDate = newerTerms > 0 || (newerTerms == 0 && request.lastIndex() >= lastIndex());
        boolean granted = isCurrent && isUpToDate && (votedFor == null || votedFor.equals(request.from()));
        if (granted) {
            persist(currentTerm, request.from(), List.of());
            resetTimer();
        }
        send(request.from(), new Message.Voted(self, currentTerm, false, granted));
    }

    private void onVote(String voter) {
        votes.add(voter);
        if (isMajority(votes.size())) {
            role = Role.LEADER;
            leaderId = self;
            matchIndex.clear(); // flaw:
            peers.forEach(peer -> nextIndex.put(peer, lastIndex() + 1));
            propose(null);
        }
    }

    private void propose(@Nullable Command command) {
        persist(currentTerm, votedFor, List.of(new Entry(lastIndex() + 1, currentTerm, command, null)));
        broadcast();
        advanceCommitIndex();
    }

    private void broadcast() {
        ticksLeft = settings.heartbeatTicks();
        peers.forEach(this::sendAppendEntries);
    }

    private void sendAppendEntries(String peer) {
        int next = nextIndex.getOrDefault(peer, 1L).intValue();
        List<Entry> entries = log.subList(next, Math.min(log.size(), next + settings.entriesInMessage()));
        send(peer, new Message.Append(self, currentTerm, 0, next - 1L, term(next - 1L), entries, commitIndex));
    }

    private void onAppendEntries(Message.Append request, boolean isCurrent) {
        if (isCurrent) {
            becomeFollower(request.from());
        }
        boolean success = isCurrent && contains(request.previousIndex(), request.previousTerm());
        long index = request.previousIndex() + (success ? request.entries().size() : -1);
        if (success) {
            persist(
                    currentTerm,
                    votedFor,
                    request.entries().stream()
                            .dropWhile(entry -> contains(entry.index(), entry.term()))
                            .toList());
            applyUpTo(Math.min(request.commit(), index));
        }
        send(request.from(), new Message.Appended(self, currentTerm, 0, success, Math.max(0, index)));
    }

    private void onAppendEntriesResponse(Message.Appended response) {
        String peer = response.from();
        long match = Math.max(matchIndex.getOrDefault(peer, 0L), response.accepted() ? response.index() : 0);
        long next = Math.min(lastIndex(), Math.max(match, response.index())) + 1;
        boolean hasMoved = next != nextIndex.getOrDefault(peer, 1L);
        matchIndex.put(peer, match);
        nextIndex.put(peer, next);
        advanceCommitIndex();
        if (hasMoved && next <= lastIndex()) {
            sendAppendEntries(peer);
        }
    }

    private void advanceCommitIndex() {
        for (long index = lastIndex(); index > commitIndex && term(index) == currentTerm; index--) {
            int replicas = 1;
            for (String peer : peers) {
                replicas += matchIndex.getOrDefault(peer, 0L) >= index ? 1 : 0;
            }
            if (isMajority(replicas)) {
                applyUpTo(index);
            }
        }
    }

    private void applyUpTo(long index) {
        while (commitIndex < index) {
            Entry entry = log.get((int) ++commitIndex);
            effects.add(new Effect.Apply(entry));
            if (role == Role.LEADER && entry.command() != null) {
                effects.add(new Effect.Answer(entry.command().request(), Effect.Result.DONE));
            }
        }
    }

    /** Changes the persistent state. The entries replace the log from the index of the first one on. */
    private void persist(long term, @Nullable String vote, List<Entry> entries) {
        long from = entries.isEmpty() ? log.size() : entries.get(0).index();
        log.subList((int) from, log.size()).clear();
        log.addAll(entries);
        currentTerm = term;
        votedFor = vote;
        effects.add(new Effect.Save(term, vote, from, entries, null));
    }

    private void resetTimer() {
        ticksLeft = timeouts.ticks(currentTerm, timerCount++);
    }

    private void send(String to, Message message) {
        effects.add(new Effect.Send(to, message));
    }

    private boolean isMajority(int count) {
        return 2 * count > peers.size() + 1;
    }

    private boolean contains(long index, long term) {
        return index <= lastIndex() && term(index) == term;
    }

    private long lastIndex() {
        return log.size() - 1L;
    }

    private long term(long index) {
        return log.get((int) index).term();
    }

    @Override
    public Role role() {
        return role;
    }

    @Override
    public @Nullable String leader() {
        return leaderId;
    }
    // exercise ends
}
