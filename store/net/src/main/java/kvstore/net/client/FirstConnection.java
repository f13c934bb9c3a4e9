package kvstore.net.client;

import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import kvstore.net.Address;
import kvstore.net.ConnectionLostException;
import kvstore.net.RefusedException;
import kvstore.net.v1.Failure.Reason;

/** Establishes the initial connection of a new client. */
public final class FirstConnection {
    private FirstConnection() {}

    /**
     * Blocks until a server completes the handshake. Fails immediately once all addresses are known to have no server.
     * A server that is busy or not ready is retried until the timeout.
     */
    public static void await(Route route, List<Address> addresses) throws IOException {
        long endNanos = System.nanoTime() + route.patience().toNanos();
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
}
