package kvstore.raft;

import java.util.List;

/** A message between Raft nodes. Every message carries the sender's term. */
public sealed interface Message {
    /** Returns the sender's name. */
    String from();

    /** Returns the sender's term. */
    long term();

    /** RequestVote. A pre-vote ({@code pre}) only asks whether the receiver would vote in the next term. */
    record Vote(String from, long term, boolean pre, long lastIndex, long lastTerm) implements Message {}

    /** The response to {@link Vote}. */
    record Voted(String from, long term, boolean pre, boolean granted) implements Message {}

    /**
     * A leader's request to append entries (AppendEntries in the paper). A heartbeat has no entries.
     *
     * @param round the sequence number of the leader's latest heartbeat
     * @param previousIndex the index of the entry that precedes {@code entries}
     * @param commit the leader's commit index
     */
    record Append(
            String from, long term, long round, long previousIndex, long previousTerm, List<Entry> entries, long commit)
            implements Message {
        public Append {
            entries = List.copyOf(entries);
        }
    }

    /**
     * The response to {@link Append} and {@link Install}.
     *
     * @param index if accepted, the last index known to match the leader's log; otherwise, the index after which the
     *     leader should retry, which is any index below the request's {@code previousIndex}
     */
    record Appended(String from, long term, long round, boolean accepted, long index) implements Message {}

    /** InstallSnapshot, without chunks: a leader's snapshot for a follower that needs compacted entries. */
    record Install(String from, long term, long round, Snapshot snapshot) implements Message {}
}
