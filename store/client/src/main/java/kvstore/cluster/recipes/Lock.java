package kvstore.cluster.recipes;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import kvstore.net.ClusterStore;
import kvstore.net.Watch;
import kvstore.net.WatchEvent;
import kvstore.net.WatchNews;
import kvstore.net.WatchQuery;

/**
 * A distributed lock. From the cluster's point of view, at most one program holds it at a time; see {@link Lease#token}
 * for how to fence a holder that was paused.
 *
 * <pre>{@code
 * try (Lease lease = new Lock(store, name).take(me, Duration.ofSeconds(15))) {
 *     …
 * }
 * }</pre>
 */
public final class Lock {
    private final ClusterStore store;
    private final byte[] name;

    /** @param name the key that represents the lock */
    public Lock(ClusterStore store, byte[] name) {
        this.store = store;
        this.name = name.clone();
    }

    /** Acquires the lock if it is free. */
    public Optional<Lease> tryTake(byte[] owner, Duration timeToLive) throws IOException {
        return Lease.tryTake(store, name, owner, timeToLive);
    }

    /**
     * Blocks until the lock is free, and acquires it.
     *
     * @throws InterruptedException if the thread is interrupted. A request that was in flight may still acquire the
     *     lock, which then stays held until its TTL expires
     */
    public Lease take(byte[] owner, Duration timeToLive) throws IOException, InterruptedException {
        return Interrupts.translate(() -> await(owner, timeToLive));
    }

    private Lease await(byte[] owner, Duration timeToLive) throws IOException, InterruptedException {
        Optional<Lease> taken = tryTake(owner, timeToLive);
        if (taken.isPresent()) {
            return taken.get();
        }
        try (Watch watch = store.watch(WatchQuery.key(name))) {
            while (taken.isEmpty()) {
                if (mayBeFree(watch.next())) {
                    taken = tryTake(owner, timeToLive);
                }
            }
            return taken.get();
        }
    }

    /** Returns false only if the latest event shows that the lock has an owner. */
    private static boolean mayBeFree(WatchNews notification) {
        int count = notification.events().size();
        return count == 0 || notification.events().get(count - 1).kind() != WatchEvent.Kind.PUT;
    }
}
