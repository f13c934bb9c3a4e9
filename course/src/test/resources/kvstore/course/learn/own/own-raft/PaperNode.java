package kvstore.own.raft;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import kvstore.raft.Command;
import kvstore.raft.Effect;
import kvstore.raft.Effect.Answer;
import kvstore.raft.Effect.Result;
import kvstore.raft.Entry;
import kvstore.raft.Event;
import kvstore.raft.Message;
import kvstore.raft.Message.Append;
import kvstore.raft.Message.Appended;
import kvstore.raft.Message.Install;
import kvstore.raft.Message.Vote;
import kvstore.raft.Message.Voted;
import kvstore.raft.Request;
import kvstore.raft.Role;
import kvstore.raft.Settings;
import kvstore.raft.Snapshot;
import kvstore.raft.Stored;
import kvstore.raft.Timeouts;
import kvstore.raft.store.Node;

/**
 * A design that shares as few decisions as possible with the chapters' node. It is one class, with one save per step.
 * The leader backs up over a conflict one entry at a time, and reads go through the log. There are no pre-votes,
 * stickiness, quorum checks, pipelining or membership changes.
 */
final class PaperNode implements Node {
    private final String self;
    private final List<String> voters;
    private final Timeouts timeouts;
    private final Settings settings;
    private final TreeMap<Long, Entry> log = new TreeMap<>();
    private final Set<String> votes = new HashSet<>();
    private final Map<String, Long> next = new HashMap<>();
    private final Map<String, Long> match = new HashMap<>();
    private final Map<String, Long> installAt = new HashMap<>();
    private final Map<Long, Request> waiting = new TreeMap<>();
    private final List<Effect> out = new ArrayList<>();
    private Role role = Role.FOLLOWER;
    private Snapshot snapshot;
    private long term;
    private String vote;
    private String leader;
    private long commit;
    private long now;
    private int attempt;
    private int ticksLeft;

    // The changes of the current step.
    private boolean dirty;
    private long changedFrom;
    private Snapshot newSnapshot;

    PaperNode(String self, Stored stored, Timeouts timeouts, Settings settings) {
        this.self = self;
        this.voters = stored.snapshot().members().voters();
        this.timeouts = timeouts;
        this.settings = settings;
        this.snapshot = stored.snapshot();
        this.commit = snapshot.index();
        this.term = stored.term();
        this.vote = stored.vote();
        stored.entries().forEach(entry -> log.put(entry.index(), entry));
        restartTimer();
    }

    @Override
    public Role role() {
        return role;
    }

    @Override
    public String leader() {
        return leader;
    }

    @Override
    public List<Effect> step(Event event) {
        out.clear();
        dirty = false;
        changedFrom = last() + 1;
        newSnapshot = null;
        switch (event) {
            case Event.Tick _ -> tick();
            case Event.Received(Message message) -> receive(message);
            case Event.Write(Command command) -> propose(command.request(), command);
            case Event.Read(Request request) -> propose(request, null);
            case Event.Compact(long index, byte[] state) -> compact(index, state);
            case Event.Change _ -> {}
        }
        if (dirty) {
            long from = Math.max(changedFrom, snapshot.index() + 1);
            out.addFirst(new Effect.Save(term, vote, from, List.copyOf(log.tailMap(from).values()), newSnapshot));
        }
        return out;
    }

    private void restartTimer() {
        ticksLeft = timeouts.ticks(term, attempt++);
    }

    private void tick() {
        now++;
        if (!voters.contains(self) || --ticksLeft > 0) {
            return;
        }
        if (role == Role.LEADER) {
            ticksLeft = settings.heartbeatTicks();
            countReplicas();
            peers().forEach(this::replicate);
            return;
        }
        enter(term + 1);
        role = Role.CANDIDATE;
        vote = self;
        votes.clear();
        restartTimer();
        peers().forEach(peer -> send(peer, new Vote(self, term, false, last(), termAt(last()))));
        count(self);
    }

    private void enter(long newTerm) {
        if (role == Role.LEADER) {
            waiting.values().forEach(request -> out.add(new Answer(request, Result.UNKNOWN)));
            waiting.clear();
            restartTimer();
        }
        term = newTerm;
        role = Role.FOLLOWER;
        vote = null;
        leader = null;
        dirty = true;
    }

    private void count(String voter) {
        votes.add(voter);
        if (votes.size() > voters.size() / 2) {
            role = Role.LEADER;
            leader = self;
            ticksLeft = 1;
            peers().forEach(peer -> next.put(peer, last() + 1));
            peers().forEach(peer -> match.put(peer, 0L));
            add(new Entry(last() + 1, term, null, null));
        }
    }

    private void propose(Request request, Command command) {
        if (role != Role.LEADER) {
            out.add(new Answer(request, Result.NOT_LEADER));
            return;
        }
        add(new Entry(last() + 1, term, command, null));
        waiting.put(last(), request);
        peers().stream().filter(peer -> next.get(peer) == last()).forEach(this::replicate);
        countReplicas();
    }

    private void add(Entry entry) {
        truncate(entry.index());
        log.put(entry.index(), entry);
    }

    private void truncate(long from) {
        log.tailMap(from).clear();
        changedFrom = Math.min(changedFrom, from);
        dirty = true;
    }

    private void replicate(String peer) {
        long previous = Math.max(next.get(peer) - 1, snapshot.index());
        boolean needsSnapshot = next.get(peer) <= snapshot.index();
        if (needsSnapshot && now >= installAt.getOrDefault(peer, 0L)) {
            installAt.put(peer, now + settings.electionTicks());
            send(peer, new Install(self, term, 0, snapshot));
            return;
        }
        int limit = needsSnapshot ? 0 : settings.entriesInMessage();
        List<Entry> entries = log.tailMap(previous + 1).values().stream().limit(limit).toList();
        send(peer, new Append(self, term, 0, previous, termAt(previous), entries, commit));
    }

    private void countReplicas() {
        for (long index = last(); index > commit && termAt(index) == term; index--) {
            long wanted = index;
            if (1 + match.values().stream().filter(saved -> saved >= wanted).count() > voters.size() / 2) {
                applyUpTo(index);
            }
        }
    }

    private void applyUpTo(long index) {
        while (commit < index) {
            out.add(new Effect.Apply(log.get(++commit)));
            if (waiting.containsKey(commit)) {
                out.add(new Answer(waiting.remove(commit), Result.DONE));
            }
        }
    }

    private void receive(Message message) {
        if (message.term() > term) {
            enter(message.term());
        }
        boolean isCurrent = message.term() == term;
        if (message instanceof Vote request) {
            send(request.from(), new Voted(self, term, false, isCurrent && grant(request)));
        } else if (message instanceof Append request) {
            boolean accepted = isCurrent && accept(request);
            long proved = request.previousIndex() + request.entries().size();
            long retryAfter = Math.min(request.previousIndex() - 1, last());
            send(request.from(), new Appended(self, term, 0, accepted, accepted ? proved : retryAfter));
        } else if (message instanceof Install request) {
            if (isCurrent) {
                follow(request);
                install(request.snapshot());
            }
            send(request.from(), new Appended(self, term, 0, isCurrent, request.snapshot().index()));
        } else if (isCurrent && role == Role.CANDIDATE && message instanceof Voted voted && voted.granted()) {
            count(voted.from());
        } else if (isCurrent && role == Role.LEADER && message instanceof Appended response) {
            String peer = response.from();
            if (response.accepted()) {
                match.merge(peer, response.index(), Math::max);
                countReplicas();
            }
            long before = next.put(peer, Math.max(match.get(peer), response.index()) + 1);
            if (next.get(peer) != before && next.get(peer) <= last()) {
                replicate(peer);
            }
        }
    }

    private boolean grant(Vote request) {
        long lastTerm = termAt(last());
        boolean isUpToDate =
                request.lastTerm() > lastTerm || (request.lastTerm() == lastTerm && request.lastIndex() >= last());
        if (!isUpToDate || (vote != null && !vote.equals(request.from()))) {
            return false;
        }
        vote = request.from();
        dirty = true;
        restartTimer();
        return true;
    }

    private void follow(Message request) {
        role = Role.FOLLOWER;
        leader = request.from();
        restartTimer();
    }

    private boolean accept(Append request) {
        follow(request);
        if (!has(request.previousIndex(), request.previousTerm())) {
            return false;
        }
        for (Entry entry : request.entries()) {
            if (!has(entry.index(), entry.term())) {
                add(entry);
            }
        }
        applyUpTo(Math.min(request.commit(), request.previousIndex() + request.entries().size()));
        return true;
    }

    private void compact(long index, byte[] state) {
        if (index > snapshot.index()) {
            adopt(new Snapshot(index, termAt(index), snapshot.members(), state));
        }
    }

    private void install(Snapshot received) {
        if (received.index() > commit) {
            if (!has(received.index(), received.term())) {
                truncate(received.index() + 1);
            }
            adopt(received);
            commit = received.index();
            out.add(new Effect.Restore(received));
        }
    }

    private void adopt(Snapshot newer) {
        log.headMap(newer.index() + 1).clear();
        snapshot = newer;
        newSnapshot = newer;
        dirty = true;
    }

    private boolean has(long index, long entryTerm) {
        return index <= snapshot.index() || (index <= last() && termAt(index) == entryTerm);
    }

    private long last() {
        return snapshot.index() + log.size();
    }

    private long termAt(long index) {
        return index == snapshot.index() ? snapshot.term() : log.get(index).term();
    }

    private List<String> peers() {
        return voters.stream().filter(voter -> !voter.equals(self)).toList();
    }

    private void send(String to, Message message) {
        out.add(new Effect.Send(to, message));
    }
}
