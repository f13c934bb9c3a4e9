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
import kvstore.raft.Message.Vote;
import kvstore.raft.Message.Voted;
import kvstore.raft.Request;
import kvstore.raft.Role;
import kvstore.raft.Settings;
import kvstore.raft.Stored;
import kvstore.raft.Timeouts;
import kvstore.raft.store.Node;

/**
 * A design that shares as few decisions as possible with the chapters' node. It is one class. A write waits for the next
 * heartbeat, and so does its commit. The leader backs up one entry at a time.
 * Reads go through the log. Each save rewrites the whole log. There are no pre-votes, stickiness, quorum checks,
 * snapshots or membership changes.
 */
final class PaperNode implements Node {
    private final String self;
    private final List<String> voters;
    private final Timeouts timeouts;
    private final Settings settings;
    private final List<Entry> log;
    private final Set<String> votes = new HashSet<>();
    private final Map<String, Integer> next = new HashMap<>();
    private final Map<String, Integer> match = new HashMap<>();
    private final Map<Integer, Request> waiting = new TreeMap<>();
    private final List<Effect> out = new ArrayList<>();
    private Role role = Role.FOLLOWER;
    private long term;
    private String vote;
    private String leader;
    private int commit;
    private int attempt;
    private int ticksLeft;
    private boolean dirty;

    PaperNode(String self, Stored stored, Timeouts timeouts, Settings settings) {
        this.self = self;
        this.voters = stored.snapshot().members().voters();
        this.timeouts = timeouts;
        this.settings = settings;
        this.log = new ArrayList<>(stored.entries());
        this.term = stored.term();
        this.vote = stored.vote();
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
        if (event instanceof Event.Tick) {
            tick();
        } else if (event instanceof Event.Received received) {
            receive(received.message());
        } else if (event instanceof Event.Write write) {
            propose(write.command().request(), write.command());
        } else if (event instanceof Event.Read read) {
            propose(read.request(), null);
        }
        if (dirty) {
            out.add(0, new Effect.Save(term, vote, 1, log, null));
        }
        return out;
    }

    private void restartTimer() {
        ticksLeft = timeouts.ticks(term, attempt++);
    }

    private void tick() {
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
        peers().forEach(peer -> send(peer, new Vote(self, term, false, log.size(), termAt(log.size()))));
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
            peers().forEach(peer -> next.put(peer, log.size() + 1));
            peers().forEach(peer -> match.put(peer, 0));
            log.add(new Entry(log.size() + 1, term, null, null));
            dirty = true;
        }
    }

    private void propose(Request request, Command command) {
        if (role != Role.LEADER) {
            out.add(new Answer(request, Result.NOT_LEADER));
            return;
        }
        log.add(new Entry(log.size() + 1, term, command, null));
        waiting.put(log.size(), request);
        dirty = true;
    }

    private void replicate(String peer) {
        int previous = next.get(peer) - 1;
        List<Entry> entries = log.subList(previous, Math.min(log.size(), previous + settings.entriesInMessage()));
        send(peer, new Append(self, term, 0, previous, termAt(previous), entries, commit));
    }

    private void countReplicas() {
        for (int index = log.size(); index > commit && termAt(index) == term; index--) {
            int wanted = index;
            if (1 + match.values().stream().filter(saved -> saved >= wanted).count() > voters.size() / 2) {
                applyUpTo(index);
            }
        }
    }

    private void applyUpTo(long index) {
        while (commit < index) {
            out.add(new Effect.Apply(log.get(commit++)));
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
            long index = accepted ? request.previousIndex() + request.entries().size() : request.previousIndex() - 1;
            send(request.from(), new Appended(self, term, 0, accepted, index));
        } else if (isCurrent && role == Role.CANDIDATE && message instanceof Voted voted && voted.granted()) {
            count(voted.from());
        } else if (isCurrent && role == Role.LEADER && message instanceof Appended response) {
            String peer = response.from();
            if (response.accepted()) {
                match.merge(peer, (int) response.index(), Math::max);
            }
            int before = next.put(peer, Math.max(match.get(peer), (int) response.index()) + 1);
            if (next.get(peer) != before && next.get(peer) <= log.size()) {
                replicate(peer);
            }
        }
    }

    private boolean grant(Vote request) {
        long lastTerm = termAt(log.size());
        boolean isUpToDate =
                request.lastTerm() > lastTerm || (request.lastTerm() == lastTerm && request.lastIndex() >= log.size());
        if (!isUpToDate || (vote != null && !vote.equals(request.from()))) {
            return false;
        }
        vote = request.from();
        dirty = true;
        restartTimer();
        return true;
    }

    private boolean accept(Append request) {
        role = Role.FOLLOWER;
        leader = request.from();
        restartTimer();
        if (request.previousIndex() > log.size() || termAt(request.previousIndex()) != request.previousTerm()) {
            return false;
        }
        for (Entry entry : request.entries()) {
            if (entry.index() > log.size() || termAt(entry.index()) != entry.term()) {
                log.subList((int) entry.index() - 1, log.size()).clear();
                log.add(entry);
                dirty = true;
            }
        }
        applyUpTo(Math.min(request.commit(), request.previousIndex() + request.entries().size()));
        return true;
    }

    private long termAt(long index) {
        return index == 0 ? 0 : log.get((int) index - 1).term();
    }

    private List<String> peers() {
        return voters.stream().filter(voter -> !voter.equals(self)).toList();
    }

    private void send(String to, Message message) {
        out.add(new Effect.Send(to, message));
    }
}
