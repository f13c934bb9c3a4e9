package kvstore.net.client;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import kvstore.net.Address;
import kvstore.net.ConnectionLostException;
import kvstore.net.StoreConnection;
import kvstore.net.link.Callbacks;
import kvstore.net.link.ClientLoop;
import kvstore.net.link.Failures;
import kvstore.net.v1.HelloReply;
import org.jspecify.annotations.Nullable;

/**
 * A reconnecting connection to one server, with exponential backoff.
 *
 * <p>A client behind NAT or port forwarding learns addresses that it cannot reach. A subchannel therefore remembers
 * that it is unreachable, and probes in the background.
 *
 * <p><b>Threads.</b> Any.
 */
public final class Subchannel {
    private static final long FIRST_PAUSE_MILLIS = 20;
    private static final long LONGEST_PAUSE_MILLIS = 250;
    /** The backoff resets after this long without a failure. */
    private static final long ROW_ENDS_AFTER_MILLIS = 5000;

    /** The initial handshake timeout. It doubles after each timeout, to tolerate a very busy machine. */
    private static final long FIRST_HELLO_MILLIS = 2000;

    private static final long FIRST_ABSENCE_MILLIS = 1000;
    private static final long LONGEST_ABSENCE_MILLIS = 10_000;

    private final Address address;
    private final HandshakeState greeting;
    private final ListedServers listed;
    private final Duration timeout;

    // Guarded by this.
    private @Nullable CompletableFuture<StoreConnection> ready;
    private @Nullable StoreConnection connection;
    private int failuresInARow;
    private long pausedUntilNanos = System.nanoTime();
    private long helloMillis = FIRST_HELLO_MILLIS;
    /** The number of consecutive failed or lost connections. */
    private int missed;

    private long absentUntilNanos = System.nanoTime();
    private boolean closed;

    /** @param timeout the response timeout for gets and writes */
    Subchannel(Address address, HandshakeState greeting, ListedServers listed, Duration timeout) {
        this.listed = listed;
        this.address = address;
        this.greeting = greeting;
        this.timeout = timeout;
    }

    public Address address() {
        return address;
    }

    /** Returns a future that completes once the connection is established and any backoff has elapsed. */
    public synchronized CompletableFuture<StoreConnection> ready() {
        if (closed) {
            return CompletableFuture.failedFuture(new IllegalStateException("the client is closed"));
        }
        CompletableFuture<StoreConnection> present = ready;
        if (present == null || present.isCompletedExceptionally() || isUseless(present)) {
            if (connection != null) {
                connection.close();
                connection = null;
                missed = Math.max(1, missed);
            }
            present = afterPause().thenCompose(over -> connect());
            ready = present;
        }
        return present;
    }

    /** Returns the connection if it is {@linkplain #ready ready} now. */
    @Nullable
    StoreConnection readyNow() {
        CompletableFuture<StoreConnection> present = ready();
        return present.isDone() && !present.isCompletedExceptionally() ? present.join() : null;
    }

    /**
     * Whether the connection must be replaced: it is closed, or its server is in a cluster that the client has left.
     * The new handshake rejects that server if its cluster was superseded.
     */
    private synchronized boolean isUseless(CompletableFuture<StoreConnection> greeted) {
        StoreConnection last = connection;
        return last != null
                && (last.isClosed() || (greeted.isDone() && !greeting.client().isKnownTo(last)));
    }

    /**
     * Records a failure and starts a backoff. Failures during the backoff are ignored, so concurrent ones count once.
     */
    synchronized void failed() {
        long now = System.nanoTime();
        if (now - pausedUntilNanos < 0) {
            return;
        }
        boolean sameRow = now - pausedUntilNanos < TimeUnit.MILLISECONDS.toNanos(ROW_ENDS_AFTER_MILLIS);
        failuresInARow = sameRow ? failuresInARow + 1 : 1;
        long pause = Math.min(LONGEST_PAUSE_MILLIS, FIRST_PAUSE_MILLIS << Math.min(failuresInARow - 1, 10));
        pausedUntilNanos = now + TimeUnit.MILLISECONDS.toNanos(pause);
        CompletableFuture<StoreConnection> present = ready;
        if (present != null && present.isDone() && !present.isCompletedExceptionally()) {
            ready = afterPause().thenCompose(over -> present);
        }
    }

    /** Whether the last attempt reached the server. If not, occasionally starts a reconnect in the background. */
    synchronized boolean isReachable() {
        StoreConnection last = connection;
        boolean gone = last != null && last.isClosed();
        if (last != null && last.isSilent() && !gone) {
            return false;
        }
        if ((missed > 0 || gone) && !closed && System.nanoTime() - absentUntilNanos >= 0) {
            var _ = ready();
        }
        return missed == 0;
    }

    private synchronized void missed(boolean silent) {
        long absence = Math.min(LONGEST_ABSENCE_MILLIS, FIRST_ABSENCE_MILLIS << Math.min(missed, 10));
        absentUntilNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(absence);
        missed++;
        if (silent) {
            helloMillis = Math.min(2 * helloMillis, timeout.toMillis());
        }
    }

    private synchronized void reached() {
        missed = 0;
        helloMillis = FIRST_HELLO_MILLIS;
    }

    synchronized long pauseNanos() {
        return Math.max(0, pausedUntilNanos - System.nanoTime());
    }

    synchronized void close() {
        closed = true;
        if (connection != null) {
            connection.close();
        }
    }

    private CompletableFuture<@Nullable Void> afterPause() {
        long nanos = pauseNanos();
        return nanos == 0 ? CompletableFuture.completedFuture(null) : ClientLoop.pause(nanos);
    }

    private synchronized CompletableFuture<StoreConnection> connect() {
        if (closed) {
            return CompletableFuture.failedFuture(new IllegalStateException("the client is closed"));
        }
        StoreConnection opened = greeting.connect(address, timeout);
        connection = opened;
        CompletableFuture<StoreConnection> greeted = new CompletableFuture<>();
        Callbacks.whenDone(
                opened.hello(greeting.request())
                        .orTimeout(Math.min(helloMillis, timeout.toMillis()), TimeUnit.MILLISECONDS),
                greeted,
                (reply, failure) -> {
                    Throwable problem = problem(reply, failure);
                    if (problem == null) {
                        greeting.received(reply);
                        listed.accepted(address, reply);
                        if (reply.getClient() != 0) { // writes are deduplicated, so failover may be possible
                            opened.noticeSilence();
                        }
                        reached();
                        greeted.complete(opened);
                    } else {
                        opened.close();
                        if (problem instanceof ConnectionLostException) {
                            missed(failure instanceof TimeoutException);
                        }
                        greeted.completeExceptionally(problem);
                    }
                });
        return greeted;
    }

    private @Nullable Throwable problem(HelloReply reply, @Nullable Throwable failure) {
        if (failure instanceof TimeoutException) {
            String dns = ConnectionProblem.dnsNote(address);
            return new ConnectionLostException(
                    dns.isEmpty()
                            ? address
                                    + " accepts connections, but does not complete the handshake; its server is very busy or hangs, or the port"
                                    + " belongs to another program"
                            : address + " does not answer" + dns,
                    false,
                    failure);
        }
        if (failure != null) {
            return failure;
        }
        if (greeting.isOfWrongCluster(reply)) {
            return new ConnectionLostException(
                    address
                            + " is of another cluster than the one that this client has used; stop that node if it was abandoned or has lost its data, or start this program again",
                    false,
                    null);
        }
        if (reply.hasFailure()) {
            return Failures.exception(reply.getFailure());
        }
        return listed.refusal(address, reply)
                .map(reason -> new ConnectionLostException(reason, false, null))
                .orElse(null);
    }
}
