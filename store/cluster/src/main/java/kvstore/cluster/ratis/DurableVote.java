package kvstore.cluster.ratis;

import java.io.IOException;
import kvstore.cluster.state.SmallFile;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The fsynced record of a member's term and vote, which decides what the member may promise to its peers.
 *
 * <p><b>Invariant.</b> No vote is granted or requested, and no entry is accepted, unless its term and vote are in this
 * record. The stored term never decreases, and a stored vote never changes within its term. After a failed write, every
 * call fails and the member must stop, because the file's content is unknown.
 *
 * <p>The values come from the messages, not from Ratis. Its record stays outdated after a failed write.
 *
 * <p>Thread-safe.
 */
final class DurableVote {
    private static final Logger LOG = LoggerFactory.getLogger(DurableVote.class);

    private final SmallFile file;

    /** Guarded by this. */
    private StoredVote vote = StoredVote.NONE;

    /** The term of {@link #vote} once it is known to be fsynced; negative before that, and after the member has stopped. */
    private volatile long durableTerm = -1;

    private volatile boolean writing;
    private volatile @Nullable IOException stopCause;

    DurableVote(SmallFile file) {
        this.file = file;
    }

    /** Sets the vote of an earlier run. Only tries to write it, so that a node can start on a full disk. */
    synchronized void restore(StoredVote restored) {
        vote = restored;
        file.tryUpdate(restored.encode());
    }

    /** Makes a term, or a later one, durable. Takes no lock if it already is. */
    void keepTerm(long term) throws IOException {
        if (term > durableTerm) {
            synchronized (this) {
                store(vote.orNewer(new StoredVote(term, "")));
            }
        }
    }

    /**
     * Makes a vote durable.
     *
     * @throws IOException also if this member has voted for another candidate in that term, or has reached a later term
     */
    synchronized void keepVote(long term, String candidate) throws IOException {
        StoredVote wanted = new StoredVote(term, candidate);
        if (!vote.orNewer(wanted).equals(wanted)) {
            throw new IOException("this member has already voted in term " + term + ", or has left that term");
        }
        store(wanted);
    }

    /** Makes a new leader's vote for itself durable, unless a request that will depose it has already raised the term. */
    synchronized void keepLeadership(long term, String self) throws IOException {
        try {
            if (vote.term() > term) {
                store(vote);
            } else {
                keepVote(term, self);
            }
        } catch (IOException e) {
            fail(e);
            throw e;
        }
    }

    private void store(StoredVote next) throws IOException {
        IOException cause = stopCause;
        if (cause != null) {
            throw new IOException("this member has stopped: " + cause.getMessage(), cause);
        }
        if (durableTerm >= 0 && next.equals(vote)) {
            return;
        }
        writing = true;
        try {
            if (file.holds(next.encode())) { // the last run may have crashed before this fsync
                file.disk().forceDirectory(file.path().resolveSibling(""));
            } else {
                file.write(next.encode());
            }
        } catch (IOException e) {
            fail(e);
            throw e;
        } finally {
            writing = false;
        }
        vote = next;
        durableTerm = next.term();
    }

    boolean isWriting() {
        return writing;
    }

    /** Stops the member, which cannot keep the invariant. */
    private void fail(IOException cause) {
        if (stopCause == null) {
            LOG.warn("the term and the vote cannot be stored, so the replica stops: {}", cause.getMessage());
            stop(cause);
        }
    }

    /** Waits for a write in progress, and rejects later ones, because the directory may be deleted or reused. */
    synchronized void close() {
        stop(new IOException("it has been closed"));
    }

    private void stop(IOException cause) {
        stopCause = cause;
        durableTerm = -1;
    }

    boolean hasStopped() {
        return stopCause != null;
    }
}
