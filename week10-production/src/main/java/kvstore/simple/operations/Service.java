package kvstore.simple.operations;

import java.io.IOException;
import java.time.Duration;
import kvstore.simple.server.Handler;

/**
 * The finished server. A client's command passes through these handlers:
 *
 * <pre>
 * Login -> Shutdown -> Metrics -> Backups -> the backend
 * </pre>
 *
 * <p>A forwarded command passes only through {@link Shutdown}, because the follower has authenticated and counted it.
 */
public final class Service {
    /** Longer than a Raft node waits for a leader and for a commit. */
    static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(20);

    private final Backend backend;
    private final Shutdown shutdown;
    private final MetricsServer metricsServer;
    private final Connections connections;

    /** Starts to listen. Port 0 selects a free port. */
    public Service(int port, int metricsPort, PasswordHash password, Backend backend, BackupFolder folder)
            throws IOException {
        Handler store = backend.commands();
        Metrics metrics =
                new Metrics(new Backups(store, backend.source(), folder, backend.restoring()), System::nanoTime);
        this.backend = backend;
        this.shutdown = new Shutdown(command ->
                Peers.isForwarded(command) ? store.handle(backend.peers().unwrap(command)) : metrics.handle(command));
        this.metricsServer = new MetricsServer(metricsPort, metrics);
        try {
            this.connections = new Connections(port, () -> {
                Login login = new Login(password, shutdown);
                return command -> Peers.isForwarded(command) ? shutdown.handle(command) : login.handle(command);
            });
        } catch (IOException | RuntimeException e) {
            metricsServer.close();
            throw e;
        }
    }

    public int port() {
        return connections.port();
    }

    public int metricsPort() {
        return metricsServer.port();
    }

    /** Shuts down. Returns whether all commands have finished, and the store is closed. */
    public boolean stop() throws IOException, InterruptedException {
        try (metricsServer) {
            return shutdown.stop(connections, backend.files(), DRAIN_TIMEOUT);
        }
    }
}
