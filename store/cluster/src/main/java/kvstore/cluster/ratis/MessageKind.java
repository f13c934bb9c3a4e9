package kvstore.cluster.ratis;

import org.jspecify.annotations.Nullable;

/** The type of a message between members. A response has the type of its request, or {@link #REFUSED}. */
enum MessageKind {
    /** Ratis' {@code RequestVote}. */
    VOTE(1),
    /** Ratis' {@code AppendEntries}: log entries, or none for a heartbeat. */
    APPEND(2),
    /**
     * Ratis' {@code InstallSnapshot}: a notification that the leader's log no longer has the entries that the follower
     * needs.
     */
    SNAPSHOT(3),
    /** Ratis' {@code StartLeaderElection}, sent to the target of a leadership transfer. */
    ELECTION(4),
    /** An error message in place of a response. */
    REFUSED(5),
    /** A {@code RequestVote} that asks whether the receiver also finds the leader down; see {@link EarlyElection}. */
    EARLY_PRE_VOTE(6),
    /**
     * Requests the last committed configuration entry. Encoded as a {@code RequestVote}, whose last entry is the index that
     * the receiver must have committed; see {@link SnapshotAdmission}.
     */
    CONFIGURATION(7),
    /** Padding that the receiver returns, to test the link; see {@link RaftEcho}. */
    ECHO(8),
    /** A subscription to the reports of a {@link ProgressReporter}, or one such report. */
    PROGRESS(9);

    private static final MessageKind[] ALL = values();

    private final int code;

    MessageKind(int code) {
        this.code = code;
    }

    /** Returns null for a kind of a newer release. */
    static @Nullable MessageKind of(int code) {
        for (MessageKind kind : ALL) {
            if (kind.code == code) {
                return kind;
            }
        }
        return null;
    }

    int code() {
        return code;
    }
}
