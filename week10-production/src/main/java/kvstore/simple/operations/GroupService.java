package kvstore.simple.operations;

import java.io.Closeable;
import java.io.IOException;
import kvstore.simple.server.Handler;
import kvstore.simple.server.Reply;

/**
 * The server of a node behind a router. It executes only forwarded commands, so that no client can bypass the router's
 * password, its ring or a backup in progress.
 */
public final class GroupService {
    public static final Reply NOT_THE_ROUTER =
            new Reply.Failure("NOAUTH this node serves only its router; connect to that");

    private final Shutdown shutdown;
    private final Connections connections;
    private final Closeable files;

    /** Starts to listen. Port 0 selects a free port. */
    public GroupService(int port, Handler node, Peers peers, Closeable files) throws IOException {
        this.shutdown = new Shutdown(
                command -> Peers.isForwarded(command) ? node.handle(peers.unwrap(command)) : NOT_THE_ROUTER);
        this.connections = new Connections(port, () -> shutdown);
        this.files = files;
    }

    public int port() {
        return connections.port();
    }

    /** Shuts down. Returns whether all commands have finished, and the store is closed. */
    public boolean stop() throws IOException, InterruptedException {
        return shutdown.stop(connections, files, Service.DRAIN_TIMEOUT);
    }
}
