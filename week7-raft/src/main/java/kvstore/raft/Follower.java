package kvstore.raft;

import java.util.List;
import kvstore.raft.Message.Append;
import kvstore.raft.Message.Appended;
import kvstore.raft.Message.Install;

/** The follower side of log replication: handles AppendEntries and InstallSnapshot requests. */
final class Follower {
    private final State state;
    private final Log log;

    Follower(State state) {
        this.state = state;
        this.log = state.log;
    }

    /** Handles AppendEntries. Heartbeats are checked too, because their responses advance the match index. */
    void append(Append request) {
        // exercise week7/append
        long previous = request.previousIndex();
        if (state.applies(Rule.PREVIOUS_ENTRY, !log.has(previous, request.previousTerm()))) {
            answer(request, false, state.commit); // up to there, this log matches the leader's
            return;
        }
        add(request.entries());
        long proved = previous + request.entries().size();
        commit(request.commit(), proved);
        answer(request, true, proved);
        // exercise ends
    }

    /** Appends entries, truncating only on a conflict: a delayed request must not remove matching entries. */
    private void add(List<Entry> entries) {
        // exercise week7/append
        for (Entry entry : entries) {
            if (!log.has(entry.index(), entry.term())) {
                if (state.applies(Rule.CONFLICT, entry.index() <= log.lastIndex())) {
                    log.truncate(entry.index());
                }
                log.append(entry);
            }
        }
        // exercise ends
    }

    /**
     * Advances the commit index toward the leader's.
     *
     * @param proved the last index known to match the leader's log; later entries may be from another leader
     */
    private void commit(long leaderCommit, long proved) {
        if (state.applies(Rule.FOLLOWER_COMMIT, leaderCommit > state.commit)) {
            // exercise week7/commit
            state.commitTo(Math.min(leaderCommit, proved));
            // exercise ends
        }
    }

    private void answer(Append request, boolean accepted, long index) {
        state.send(request.from(), new Appended(state.self, state.term, request.round(), accepted, index));
    }

    void install(Install request) {
        // exercise week8/snapshot
        Snapshot snapshot = request.snapshot();
        if (state.applies(Rule.NEWER_SNAPSHOT, snapshot.index() > state.commit)) {
            state.restore(snapshot);
        }
        state.send(request.from(), new Appended(state.self, state.term, request.round(), true, snapshot.index()));
        // exercise ends
    }
}
