package kvstore.net.client;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import kvstore.net.v1.CloseSnapshot;
import kvstore.net.v1.RenewSnapshot;
import kvstore.net.v1.Request;
import kvstore.net.v1.SnapshotLease;

/**
 * Renews the leases of a connection's open snapshots. They share one timer, because every transaction opens a snapshot,
 * and a timer of its own would outlive it by seconds.
 *
 * <p><b>Threads.</b> Any.
 */
public final class SnapshotLeases {
    /** Allows two renewals to fail before a lease expires. */
    private static final int RENEWALS_IN_A_LEASE = 3;

    private final ReadConnection connection;
    private final Set<Long> open = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean renewing = new AtomicBoolean();

    public SnapshotLeases(ReadConnection connection) {
        this.connection = connection;
    }

    /** Starts renewing a lease. All leases of a server have the same length. */
    void add(SnapshotLease lease) {
        open.add(lease.getSnapshot());
        if (!renewing.get() && renewing.compareAndSet(false, true)) {
            connection.repeat(Math.max(1, lease.getLeaseMillis() / RENEWALS_IN_A_LEASE), this::renewAll);
        }
    }

    /** Closes a snapshot on the server, and returns whether it was open. If the request is lost, the lease expires. */
    boolean release(long id) {
        boolean wasOpen = open.remove(id);
        if (wasOpen) {
            send(Request.newBuilder()
                    .setCloseSnapshot(CloseSnapshot.newBuilder().setSnapshot(id)));
        }
        return wasOpen;
    }

    /** Ignores the replies, because the next read of a snapshot reports a failure. */
    private boolean renewAll() {
        for (long id : open) {
            send(Request.newBuilder()
                    .setRenewSnapshot(RenewSnapshot.newBuilder().setSnapshot(id)));
        }
        return true;
    }

    private void send(Request.Builder request) {
        var _ = connection.ask(request.build());
    }
}
