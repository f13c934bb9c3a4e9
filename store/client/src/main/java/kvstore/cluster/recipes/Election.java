package kvstore.cluster.recipes;

import java.io.IOException;
import java.time.Duration;
import kvstore.net.ClusterEntry;
import kvstore.net.ClusterStore;

/**
 * Leader election among programs. Each candidate supplies a value for the others to read, such as its address.
 *
 * <p>A leader's term ends when its {@link Lease#lost lease is lost}; it may then campaign again.
 */
public final class Election {
    private final ClusterStore store;
    private final byte[] office;

    /** @param office the key that holds the leader's value */
    public Election(ClusterStore store, byte[] office) {
        this.store = store;
        this.office = office.clone();
    }

    /**
     * Blocks until this program is the leader. Close the lease to resign.
     *
     * @param timeToLive the time after which another candidate can take over if this machine fails
     */
    public Lease lead(byte[] candidate, Duration timeToLive) throws IOException, InterruptedException {
        return new Lock(store, office).take(candidate, timeToLive);
    }

    /** Returns the current leader's entry, which is absent if there is no leader. */
    public ClusterEntry leader() throws IOException {
        return store.getEntry(office);
    }
}
