package kvstore.simple.server;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.ProtocolException;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import kvstore.io.Closing;

/** A RESP server with a virtual thread per connection. It has no authentication, so it listens on loopback only. */
public final class Server implements Closeable {
    public static final int MAX_PORT = 65_535;

    /** A virtual thread is cheap, but the command that it reads may take 1 MiB. */
    static final int MAX_CONNECTIONS = 100;

    private static final System.Logger LOG = System.getLogger(Server.class.getName());

    private final ServerSocket listener;
    private final Handler handler;
    private final Set<Socket> connections = ConcurrentHashMap.newKeySet();

    private Server(ServerSocket listener, Handler handler) {
        this.listener = listener;
        this.handler = handler;
    }

    /** Starts a server, which keeps the JVM alive until it is closed. Port 0 selects a free port. */
    public static Server start(int port, Handler handler) throws IOException {
        Server server = new Server(new ServerSocket(port, MAX_CONNECTIONS, InetAddress.getLoopbackAddress()), handler);
        // A platform thread, because virtual threads do not keep the JVM alive.
        Thread.ofPlatform().name("accept-" + server.port()).start(server::listen);
        return server;
    }

    public int port() {
        return listener.getLocalPort();
    }

    private void listen() {
        try {
            acceptAll();
        } catch (IOException e) {
            if (!listener.isClosed()) {
                throw new UncheckedIOException(e);
            }
        } catch (RuntimeException e) {
            Closing.after(e, listener); // otherwise clients would connect and wait
            throw e;
        }
    }

    /** Starts a virtual thread for each connection. Ends with an exception when the listener is closed. */
    private void acceptAll() throws IOException {
        // exercise week4/simple-server
        while (true) {
            Socket socket = listener.accept();
            Thread.ofVirtual().name("connection-" + socket.getPort()).start(() -> admit(socket));
        }
        // exercise ends
    }

    /** Serves a new connection, unless the server is full or closed. */
    private void admit(Socket socket) {
        connections.add(socket);
        try {
            if (connections.size() <= MAX_CONNECTIONS && !listener.isClosed()) {
                serve(socket, handler.forConnection(socket));
            } else {
                try (socket) {
                    Resp.writeReply(socket.getOutputStream(), new Reply.Failure("ERR max number of clients reached"));
                }
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "the client disconnected", e);
        } finally {
            connections.remove(socket);
        }
    }

    /**
     * Replies to each command of a connection, until the client disconnects or sends malformed input. Closes the socket
     * in every case.
     */
    static void serve(Socket socket, Handler handler) throws IOException {
        // exercise week4/simple-server
        try (socket) {
            socket.setTcpNoDelay(true); // sends a small reply at once
            InputStream in = new BufferedInputStream(socket.getInputStream());
            OutputStream out = new BufferedOutputStream(socket.getOutputStream());
            try {
                for (Command command = Resp.readCommand(in); command != null; command = Resp.readCommand(in)) {
                    Resp.writeReply(out, execute(command, handler));
                    out.flush();
                }
            } catch (ProtocolException e) {
                // The start of the next command is unknown, so the connection cannot continue.
                Resp.writeReply(out, new Reply.Failure("ERR Protocol error: " + e.getMessage()));
                out.flush();
            }
        }
        // exercise ends
    }

    /** Calls the handler, and converts its exceptions to failure replies. Logs the stack trace of a bug. */
    private static Reply execute(Command command, Handler handler) {
        try {
            return handler.handle(command);
        } catch (IllegalArgumentException | IOException e) {
            return new Reply.Failure("ERR " + e.getMessage());
        } catch (RuntimeException e) {
            LOG.log(Level.ERROR, "failed to execute " + command, e);
            return new Reply.Failure("ERR " + e + "; the server's log has the stack trace");
        }
    }

    /** Closes the listener and all connections. Does not wait for commands in progress. */
    @Override
    public void close() throws IOException {
        listener.close();
        for (Socket socket : connections) {
            socket.close();
        }
    }
}
