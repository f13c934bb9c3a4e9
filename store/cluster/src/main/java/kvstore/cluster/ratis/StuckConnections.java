package kvstore.cluster.ratis;

import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import kvstore.net.link.Workers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A write timeout for connections, which sockets lack. TCP retries for about 15 minutes if the peer's machine has
 * vanished, and forever if its process is paused.
 */
final class StuckConnections {
    private static final Logger LOG = LoggerFactory.getLogger(StuckConnections.class);
    private static final long LOOK_MILLIS = 1_000;

    private static final Set<Connection> OPEN = ConcurrentHashMap.newKeySet();
    private static final ScheduledExecutorService TIMER =
            Executors.newSingleThreadScheduledExecutor(Workers.named("kvstore-stuck"));

    static {
        var _ = TIMER.scheduleWithFixedDelay(StuckConnections::look, LOOK_MILLIS, LOOK_MILLIS, TimeUnit.MILLISECONDS);
    }

    private StuckConnections() {}

    static void watch(Connection connection) {
        OPEN.add(connection);
    }

    static void forget(Connection connection) {
        OPEN.remove(connection);
    }

    private static void look() {
        for (Connection connection : OPEN) {
            try {
                connection.closeIfStuck();
            } catch (IOException | RuntimeException e) { // an uncaught exception would cancel the schedule
                LOG.debug("a connection did not close", e);
            }
        }
    }
}
