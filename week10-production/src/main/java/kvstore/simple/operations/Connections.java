package kvstore.simple.operations;

import java.io.Closeable;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import kvstore.simple.server.Command;
import kvstore.simple.server.Handler;
import kvstore.simple.server.Reply;
import kvstore.simple.server.Server;

/** Runs the {@link Server} of week 4 with a handler for each connection, and closes it without losing a reply. */
final class Connections implements Closeable {
    /** Limits the wait for a client that does not read its reply. */
    private static final long CLOSE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final System.Logger LOG = System.getLogger(Connections.class.getName());

    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final Server server;

    /** @param handlers creates the handler of a new connection */
    Connections(int port, Supplier<Handler> handlers) throws IOException {
        server = Server.start(port, new Handler() {
            @Override
            public Handler forConnection(Socket socket) {
                sockets.removeIf(Socket::isClosed);
                sockets.add(socket);
                Handler handler = handlers.get();
                return command -> execute(command, handler);
            }

            @Override
            public Reply handle(Command command) {
                return new Reply.Failure("ERR Server must call handler.forConnection(socket) for each connection");
            }
        });
    }

    /** Logs a bug itself, because the server would log the command's arguments, which may include a password. */
    private static Reply execute(Command command, Handler handler) throws IOException {
        try {
            return handler.handle(command);
        } catch (IllegalArgumentException e) {
            throw e;
        } catch (RuntimeException e) {
            LOG.log(Level.ERROR, "failed to execute " + command.name(), e);
            return new Reply.Failure("ERR " + e + "; the server's log has the stack trace");
        }
    }

    int port() {
        return server.port();
    }

    /** Ends the input of each connection. Its thread then writes its last reply, and closes the socket itself. */
    @Override
    public void close() throws IOException {
        Set<Socket> open = Set.copyOf(sockets);
        for (Socket socket : open) {
            try {
                socket.shutdownInput();
            } catch (IOException e) {
                LOG.log(Level.DEBUG, "the client has disconnected already", e);
            }
        }
        long deadline = System.nanoTime() + CLOSE_NANOS;
        while (!open.stream().allMatch(Socket::isClosed) && deadline - System.nanoTime() > 0) {
            LockSupport.parkNanos(POLL_NANOS);
        }
        server.close();
    }
}
