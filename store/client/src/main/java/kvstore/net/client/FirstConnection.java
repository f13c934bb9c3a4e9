package kvstore.net.client;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import kvstore.net.Address;
import kvstore.net.ConnectionLostException;
import kvstore.net.RefusedException;
import kvstore.net.StoreConnection;
import kvstore.net.link.Callbacks;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.HelloRequest;

/** Establishes the initial connection of a new client. */
public final class FirstConnection {
    /** A handshake that has a client ID needs no leader, and consumes no ID. */
    private static final HelloRequest PROBE =
            HelloRequest.newBuilder().setClient(1).build();

    private static final long PROBE_TIMEOUT_MILLIS = 2_000;

    /** Bounds the delay that an unresponsive server adds to each start of a client. */
    private static final long MILLIS_AFTER_FIRST_RESPONSE = 500;

    private FirstConnection() {}

    /**
     * Blocks until a server completes the handshake. Fails immediately once all addresses are known to have no server.
     * A server that is busy or not ready is retried until the timeout.
     */
    public static void await(Route route, List<Address> addresses) throws IOException {
        long endNanos = System.nanoTime() + route.patience().toNanos();
        route.compareServers();
        Map<Address, String> problems = new LinkedHashMap<>();
        Set<Address> mayCome = new HashSet<>(addresses);
        RefusedException denied = null;
        do {
            Subchannel subchannel = route.current();
            try {
                ReplyDecoder.await(subchannel.ready());
                return;
            } catch (ConnectionLostException e) {
                problems.put(subchannel.address(), e.getMessage());
                denied = e.getCause() instanceof RefusedException refused ? refused : denied;
                if (!(e.getCause() instanceof TimeoutException)) {
                    mayCome.remove(subchannel.address());
                }
            } catch (RefusedException e) {
                if (e.reason() != Reason.UNAVAILABLE || System.nanoTime() - endNanos >= 0) {
                    throw e;
                }
                problems.put(subchannel.address(), e.getMessage());
                mayCome.add(subchannel.address());
            }
            route.failed(subchannel);
        } while (!mayCome.isEmpty() && System.nanoTime() - endNanos < 0);
        throw denied == null ? new IOException(String.join("; ", problems.values())) : denied;
    }

    /** Returns the handshakes of the servers that respond promptly. {@link #await} reports why others fail. */
    static Map<Address, HelloReply> probe(List<Address> addresses, HandshakeState greeting, Duration timeout)
            throws IOException {
        Map<Address, CompletableFuture<HelloReply>> probes = new LinkedHashMap<>();
        List<StoreConnection> connections = new ArrayList<>();
        CompletableFuture<Boolean> over = new CompletableFuture<>();
        try {
            for (Address address : addresses) {
                StoreConnection connection = greeting.connect(address, timeout);
                connections.add(connection);
                probes.put(address, connection.hello(PROBE).thenApply(reply -> {
                    var _ = over.completeOnTimeout(true, MILLIS_AFTER_FIRST_RESPONSE, TimeUnit.MILLISECONDS);
                    return reply;
                }));
            }
            Callbacks.whenDone(
                    CompletableFuture.allOf(probes.values().toArray(CompletableFuture<?>[]::new)),
                    (all, failure) -> over.complete(true));
            ReplyDecoder.await(over.completeOnTimeout(
                    true, Math.min(PROBE_TIMEOUT_MILLIS, timeout.toMillis() / 2), TimeUnit.MILLISECONDS));
        } finally {
            connections.forEach(StoreConnection::close);
        }
        Map<Address, HelloReply> replies = new LinkedHashMap<>();
        probes.forEach((address, probe) -> {
            if (probe.isDone() && !probe.isCompletedExceptionally()) {
                replies.put(address, probe.join());
            }
        });
        return replies;
    }
}
