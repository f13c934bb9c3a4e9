package kvstore.consensus;

import java.io.Closeable;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * One member's interface to a replicated log. Every implementation provides the guarantees of Raft:
 *
 * <ol>
 *   <li>A committed entry is never lost. All members apply the same entries in the same order.
 *   <li>One member is the leader. It can be replaced at any time and may learn of that late. Entries that it proposes
 *       in the meantime may be lost, or may be committed by the next leader.
 *   <li>A failed proposal may still be applied, unless the failure is a {@link NotProposedException}.
 * </ol>
 *
 * <p><b>Threads.</b> Thread-safe, but only one thread at a time may change the membership.
 *
 * @param <E> the type of a log entry
 * @param <R> the result of applying an entry
 */
public interface Consensus<E, R> extends Closeable {
    /**
     * The largest entry that an implementation must accept. Larger entries would make successive Ratis leaders step
     * down.
     */
    int MAX_ENTRY_BYTES = (3 << 20) + (256 << 10);

    /**
     * Proposes an entry, if this member is the leader. The future completes with the result once the entry is applied
     * on this member.
     */
    CompletableFuture<R> propose(E entry);

    /**
     * Returns whether an entry is replicated without waiting for earlier ones, so that proposing at once has a lower
     * latency than batching. If so, entries must be appended in the order of the calls to {@link #propose}.
     */
    default boolean pipelinesEntries() {
        return false;
    }

    /** Makes the leader send its commit index now instead of with the next entry, because a follower is waiting. */
    default void announceCommits() {}

    /**
     * Hints that concurrent writers overload the log, so that a message that no commit waits for can be combined with
     * later entries.
     *
     * @param nanos the expected time between entries, or 0 if the log is no longer overloaded
     */
    default void expectEntriesEvery(long nanos) {}

    /**
     * Returns the Raft read index: the log index that a read must wait for to see all writes acknowledged before this
     * call. Only the leader can provide it, and it fails if the leader may have been replaced.
     */
    CompletableFuture<Long> readIndex();

    /**
     * Returns the read index for a read on a follower, whose request may count as its confirmation of this leader.
     *
     * @param followerTerm the follower's term at some time after the read arrived
     */
    default CompletableFuture<Long> readIndex(String follower, long followerTerm) {
        return readIndex();
    }

    /**
     * Returns whether this member is the leader, knows all committed entries, and may propose. It may already have been
     * replaced.
     */
    boolean leads();

    /** Returns the leader as known to this member. */
    Optional<Peer> leader();

    /** Returns the current term, which increases with each election. */
    long term();

    /** Returns the index of the last entry in this member's log, which may be uncommitted. */
    long lastIndex();

    /** Returns the index of the last entry that this member knows to be committed. */
    long committed();

    /**
     * Returns the membership as known to this member; empty before it has joined. Returns the same object until the
     * membership changes.
     */
    Configuration configuration();

    /**
     * Returns whether a membership change is still uncommitted. Until it commits, the group may need the disks of
     * departing members.
     */
    boolean isChanging();

    /**
     * Returns whether the given members and this one form a quorum. During a membership change, that requires a
     * majority of both the old and the new members.
     */
    boolean isMajority(Set<String> others);

    /**
     * Changes the membership, if this member is the leader. New members catch up first. Returns once a majority has
     * accepted the change. A change of several voters may be made in steps, and can fail between two of them.
     *
     * @throws MemberUnreachableException if a new member is unreachable, in which case it is not added
     */
    void change(Configuration wanted) throws IOException;

    /**
     * Makes a {@link #change} that waits for this new member to catch up throw {@link MemberUnreachableException}. Does
     * nothing if there is no such change. May be called during the change.
     */
    default void abandonCatchUp(String id) throws IOException {}

    /** Transfers leadership to another voter, and returns once that voter is the leader. */
    void handOver(String id) throws IOException;

    /** Gives up leadership until the next election. */
    void stepDown() throws IOException;

    /** Discards the log entries that the state machine no longer needs. Call it periodically, from one thread. */
    void shortenLog() throws IOException;

    /** Returns the corruption that replication has found in the log, until {@link #shortenLog} has discarded it. */
    default Optional<? extends IOException> damage() {
        return Optional.empty();
    }

    /** Opens the log for a repair of the state machine, which replays the entries after a snapshot. */
    default CommittedLog openForRepair() throws IOException {
        throw new IOException("this log cannot replay its entries");
    }

    /** Returns whether this member is still running. A member stops if its disk fails. */
    boolean isAlive();

    /** Returns whether a leader has recently reported that this member is not in the group. It may be added back. */
    default boolean mayBeRemoved() {
        return false;
    }
}
