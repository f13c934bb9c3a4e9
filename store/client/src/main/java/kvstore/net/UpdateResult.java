package kvstore.net;

import kvstore.net.v1.Written;
import org.jspecify.annotations.Nullable;

/** The result of an {@link Update}. Immutable. */
public final class UpdateResult {
    private final Written written;

    UpdateResult(Written written) {
        this.written = written;
    }

    /** Whether the changes were applied. If not, a condition did not hold, and nothing was changed. */
    public boolean isDone() {
        return written.getRefusedCondition() == 0;
    }

    /**
     * Returns the new version of the changed entries. Touched entries keep their versions; for a touch-only update,
     * this is the highest of those. Returns 0 if the update spans shards of a cluster, because each shard numbers its
     * own versions; read the key instead.
     *
     * @throws IllegalStateException if the update was refused
     */
    public long version() {
        if (!isDone()) {
            throw new IllegalStateException("the update was refused, so it has no version: " + this);
        }
        return written.getVersion();
    }

    /**
     * Returns the 1-based position of the first failed condition, in the order added, or 0 if the update was applied.
     * Changes are numbered after the conditions, because a touch fails if its key is missing.
     */
    public int refusedCondition() {
        return written.getRefusedCondition();
    }

    /**
     * Returns the current entry for the failed condition's key, so that the caller can retry without a read. Returns
     * {@code null} if the update was applied.
     */
    public @Nullable ClusterEntry current() {
        return isDone() ? null : ClusterEntry.of(written.getCurrent());
    }

    Written message() {
        return written;
    }

    @Override
    public String toString() {
        return isDone()
                ? "done, version " + written.getVersion()
                : "refused by condition " + refusedCondition() + ": " + current();
    }
}
