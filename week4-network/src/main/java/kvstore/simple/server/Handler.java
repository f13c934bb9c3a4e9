package kvstore.simple.server;

import java.io.IOException;
import java.net.Socket;

/** Executes commands. A store, a client, a router and a replica are all handlers, so each can be built on the others. */
@FunctionalInterface
public interface Handler {
    /**
     * Returns the reply to a command. May be called by several threads at once.
     *
     * @throws IllegalArgumentException if the command is invalid; it had no effect
     * @throws IOException if a disk or the network failed; a write may or may not have taken effect
     */
    Reply handle(Command command) throws IOException;

    /** Returns the handler for a server's new connection. Week 10 overrides this, to remember a client's login. */
    default Handler forConnection(Socket socket) {
        return this;
    }
}
