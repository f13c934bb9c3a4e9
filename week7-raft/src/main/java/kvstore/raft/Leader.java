package kvstore.raft;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import kvstore.raft.Effect.Answer;
import kvstore.raft.Effect.Result;
import kvstore.raft.Message.Append;
import kvstore.raft.Message.Appended;
import kvstore.raft.Message.Install;
import org.jspecify.annotations.Nullable;

/** The leader role for one term: log replication, commitment, membership changes and reads. */
final class Leader {
    /** A follower's progress. {@code next} and {@code match} are nextIndex and matchIndex in Figure 2. */
    private final class Progress {
        long next = firstIndex;
        long match;
        boolean awaitsResponse; // a request with entries is in flight; never set with pipelining
        long round;
        long heardTick = tick;
        long installAgainTick;
        final Batching batching = new Batching();
    }

    /** A ReadIndex read, which waits until a majority acknowledges {@code round} and {@code index} is applied. */
    private record Waiting(Request request, long round, long index) {}

    private final State state;
    private final Log log;
    private final SortedMap<String, Progress> others = new TreeMap<>();
    private final Deque<Waiting> reads = new ArrayDeque<>();
    private final long firstIndex;
    private List<String> wanted = List.of();
    private long recentCommit;
    private long tick;
    private long round;

    Leader(State state) {
        this.state = state;
        this.log = state.log;
        this.firstIndex = log.lastIndex() + 1;
        state.because(Rule.EMPTY_ENTRY); // entries of earlier terms commit only with an entry of this term
        append(null, null);
    }

    /** Handles ticks, client requests and membership changes. */
    void handle(Event event) {
        switch (event) {
            case Event.Tick() -> tickOrStepDown();
            case Event.Write(Command command) -> append(command, null);
            case Event.Read(Request request) -> read(request);
            case Event.Change(List<String> voters) -> change(voters);
            case Event.Received _, Event.Compact _ ->
                throw new IllegalArgumentException("RaftNode handles: event=" + event);
        }
    }

    private void tickOrStepDown() {
        if (state.applies(Rule.QUORUM_LOST, isQuorumSilent())) {
            state.role = Role.FOLLOWER;
            return;
        }
        tick();
        if (tick % state.settings.heartbeatTicks() == 0) {
            recentCommit = state.commit;
        }
    }

    /** Returns whether the minimum election timeout has passed since a majority, the leader included, was last heard. */
    private boolean isQuorumSilent() {
        // exercise week7/check-quorum
        long heard = state.reachedByMajority(node -> node.equals(state.self) ? tick : progress(node).heardTick);
        return tick - heard >= state.settings.electionTicks();
        // exercise ends
    }

    private void tick() {
        // exercise week7/replicate
        tick++;
        if (tick % state.settings.heartbeatTicks() == 0) {
            heartbeat();
        }
        // exercise ends
    }

    private void heartbeat() {
        // exercise week7/replicate
        round++;
        receivers().forEach(node -> send(node, List.of()));
        // exercise ends
    }

    /** Returns the nodes to replicate to. Includes joining nodes, which receive the log before they can vote. */
    private SortedSet<String> receivers() {
        SortedSet<String> receivers = log.members().all();
        receivers.addAll(wanted);
        receivers.remove(state.self);
        return receivers;
    }

    private Progress progress(String node) {
        return others.computeIfAbsent(node, unknown -> new Progress());
    }

    private void append(@Nullable Command command, @Nullable Members members) {
        // exercise week7/replicate
        state.because(Rule.ONLY_APPEND);
        log.append(new Entry(log.lastIndex() + 1, state.term, command, members));
        receivers().forEach(this::replicate);
        advance();
        // exercise ends
    }

    /** Sends the next batch of entries, if there is one, or the snapshot if those entries are compacted. */
    private void replicate(String node) {
        Progress progress = progress(node);
        if (waitsForBatch(progress)) {
            return;
        }
        if (progress.next > log.snapshot().index()) {
            // exercise week7/replicate
            if (!progress.awaitsResponse && progress.next <= log.lastIndex()) {
                send(node, log.from(progress.next, state.settings.entriesInMessage()));
            }
            // exercise ends
        } else if (tick >= progress.installAgainTick) {
            progress.installAgainTick = tick + state.settings.electionTicks(); // large snapshots take time to send
            state.send(node, new Install(state.self, state.term, round, log.snapshot()));
        }
    }

    /** Returns whether unsent entries are delayed (week 8). A search for the match index, or a snapshot, never is. */
    private boolean waitsForBatch(Progress progress) {
        return progress.match >= firstIndex
                && progress.next > log.snapshot().index()
                && progress.next <= log.lastIndex()
                && progress.batching.delays(progress.match, progress.next, log.lastIndex());
    }

    /** Sends AppendEntries with entries that begin at the next index, or with none as a heartbeat. */
    private void send(String node, List<Entry> entries) {
        // exercise week7/replicate
        Progress progress = progress(node);
        long previous = indexBeforeNext(progress);
        long previousTerm = log.termAt(previous);
        state.send(node, new Append(state.self, state.term, round, previous, previousTerm, entries, state.commit));
        onRequestSent(progress, entries.size());
        // exercise ends
    }

    /** Returns {@code progress.next - 1}, unless a snapshot (week 8) has replaced that entry. */
    private long indexBeforeNext(Progress progress) {
        return Math.max(progress.next - 1, log.snapshot().index());
    }

    /** Records a request with {@code count} entries, so that {@link #replicate} does not send them again at once. */
    private void onRequestSent(Progress progress, int count) {
        // exercise week7/pipeline
        progress.next += count;
        // exercise ends
    }

    void appended(Appended answer) {
        Progress progress = progress(answer.from());
        progress.heardTick = tick;
        progress.round = Math.max(progress.round, answer.round()); // responses may be reordered
        // exercise week7/replicate
        if (state.applies(Rule.PROVED, answer.accepted() && answer.index() > progress.match)) {
            progress.match = answer.index();
            progress.next = Math.max(progress.next, answer.index() + 1);
            progress.awaitsResponse = false;
        } else if (state.applies(Rule.BACK, !answer.accepted())) {
            progress.next = Math.max(progress.match, Math.min(progress.next - 1, answer.index())) + 1;
            progress.awaitsResponse = false;
        }
        advance();
        replicate(answer.from());
        // exercise ends
    }

    /** Advances the commit index, the membership change and the pending reads, as far as a majority allows. */
    private void advance() {
        long saved = state.reachedByMajority(this::savedIndex);
        if (saved > state.commit) {
            commit(saved);
        }
        changeMembers();
        answerReads();
    }

    /** Tries to commit an uncommitted index that a majority has persisted. */
    private void commit(long saved) {
        // exercise week7/old-terms
        if (!state.applies(Rule.OWN_TERM, log.termAt(saved) != state.term)) {
            state.commitTo(saved);
        }
        // exercise ends
    }

    private long savedIndex(String node) {
        return node.equals(state.self) ? log.lastIndex() : progress(node).match;
    }

    /** Starts a membership change. The joint entry waits for new members to catch up, so they delay no commit. */
    private void change(List<String> voters) {
        wanted = voters;
        recentCommit = state.commit;
        receivers().forEach(this::replicate);
        advance();
    }

    private void changeMembers() {
        Members members = log.members();
        if (!members.isJoint() && wanted.isEmpty() && members.contains(state.self)) {
            return;
        }
        // exercise week8/members
        if (state.applies(Rule.ONE_CHANGE, log.membersIndex() > state.commit)) {
            return;
        }
        if (members.isJoint()) {
            append(null, Members.of(members.next()));
        } else if (state.applies(Rule.LEAVING_LEADER, !members.contains(state.self))) {
            state.role = Role.FOLLOWER;
        } else if (!wanted.isEmpty()
                && !state.applies(Rule.CAUGHT_UP, wanted.stream().anyMatch(this::isBehind))) {
            List<String> next = wanted;
            wanted = List.of();
            append(null, new Members(members.voters(), next));
        }
        // exercise ends
    }

    /** Returns whether a node lags by more than a heartbeat interval. Under write load, every node lags slightly. */
    private boolean isBehind(String node) {
        return savedIndex(node) < recentCommit;
    }

    private void read(Request request) {
        // exercise week8/read
        reads.add(waiting(request));
        if (reads.size() == 1) {
            heartbeat(); // reads that arrive during this round share the next one
        }
        answerReads();
        // exercise ends
    }

    /** Chooses a read's round and index. The commit index may be stale until an entry of this term is committed. */
    private Waiting waiting(Request request) {
        // exercise week8/read
        boolean isEarly = state.applies(Rule.READ_INDEX, state.commit < firstIndex);
        return new Waiting(request, round + 1, isEarly ? firstIndex : state.commit);
        // exercise ends
    }

    /**
     * Returns whether a read can be served. A majority's acknowledgement of a round that started after the read arrived
     * proves that there was no newer leader at that time.
     */
    private boolean isOver(Waiting read, long answeredRound) {
        // exercise week8/read
        return read.round() <= answeredRound && read.index() <= state.commit;
        // exercise ends
    }

    private void answerReads() {
        // exercise week8/read
        long answered = state.reachedByMajority(node -> node.equals(state.self) ? round : progress(node).round);
        int waiting = reads.size();
        while (!reads.isEmpty() && isOver(reads.element(), answered)) {
            state.because(Rule.READ_ROUND);
            state.then(new Answer(reads.remove().request(), Result.DONE));
        }
        if (reads.size() < waiting && !reads.isEmpty()) {
            heartbeat();
        }
        // exercise ends
    }

    /** Responds to pending requests on stepping down. The next leader may commit or delete their entries. */
    void leave() {
        for (long index = state.commit + 1; index <= log.lastIndex(); index++) {
            Command command = log.get(index).command();
            if (command != null) {
                state.then(new Answer(command.request(), Result.UNKNOWN));
            }
        }
        reads.forEach(read -> state.then(new Answer(read.request(), Result.NOT_LEADER)));
    }
}
