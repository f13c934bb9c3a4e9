package kvstore.consensus;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * A replicated state machine. It must be deterministic: the same log entries must produce the same state on every
 * member.
 *
 * <p><b>Snapshots.</b> The state is on disk up to {@link #durable}, and earlier log entries may be discarded. A member
 * that needs discarded entries receives a snapshot from another member instead.
 *
 * <p><b>Threads.</b> A single thread opens the state machine, applies entries and {@link #adopt installs} snapshots.
 * Any thread may call the other methods concurrently.
 *
 * <p><b>Errors.</b> Any failure except a {@link NotAppliedException} stops the member, because its state could diverge
 * from that of the others.
 */
public interface StateMachine<E, R> extends Closeable {
    /** Loads this member's state and returns its position, after which log replay resumes. */
    LogPosition open() throws IOException;

    byte[] encode(E entry);

    E decode(ByteBuffer bytes) throws IOException;

    /** Returns a no-op entry, for when the log needs one. */
    E nothing();

    /** Applies a committed entry. */
    R apply(long term, long index, E entry) throws IOException;

    /**
     * Notifies the state machine that all entries up to the index have been processed, including the log's internal
     * entries, which are not applied. Called after the result has been delivered to the proposer.
     */
    void advance(long index);

    /** Returns the position up to which the state would survive a crash without the log. */
    LogPosition durable() throws IOException;

    /** Makes the whole state durable. Called when the log has grown too long. */
    void flush() throws IOException;

    /** Returns the approximate size of a snapshot, which bounds the log that is retained for a lagging member. */
    long snapshotBytes();

    /**
     * Fetches a snapshot from another member, stages it, and returns its position. This may be slow; the current state
     * stays in use.
     *
     * @throws IOException also if the snapshot ends before {@code minIndex}
     */
    LogPosition fetch(Peer from, long minIndex) throws IOException;

    /** Makes the staged snapshot the state after a restart. Call before {@link #adopt}. Only a state on disk needs this. */
    default void keepFetched() throws IOException {}

    /** Replaces the current state with the fetched snapshot. */
    LogPosition adopt() throws IOException;
}
