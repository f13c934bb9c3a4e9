package kvstore.sharded;

import java.io.IOException;

/**
 * Thrown when a server rejects a request because it has a different {@link ListRecord}. The caller should reconcile the
 * records and retry.
 */
final class OutdatedListException extends IOException {
    private static final long serialVersionUID = 1L;

    private final transient Server server;

    OutdatedListException(Server server) {
        super("the list of servers has changed meanwhile: server=" + server);
        this.server = server;
    }

    Server server() {
        return server;
    }
}
