package kvstore.simple.server;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A RESP client for a server on this machine. It connects on demand, and has one command in flight at a time. */
public final class Client implements Handler, Closeable {
    private record Connection(Socket socket, InputStream in, OutputStream out) {}

    private final InetSocketAddress address;
    private final int timeoutMillis;

    /** Guarded by this client's lock. */
    private @Nullable Connection connection;

    public Client(int port) {
        this(port, Duration.ofSeconds(10));
    }

    public Client(int port, Duration timeout) {
        this.address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        this.timeoutMillis = Math.toIntExact(timeout.toMillis());
    }

    /** Sends a command. If no reply arrives, retries a read once, and reports any other command as in doubt. */
    @Override
    public synchronized Reply handle(Command command) throws IOException {
        // exercise week4/simple-client
        Connection current = connect();
        try {
            return exchange(current, command);
        } catch (IOException e) {
            if (!command.isRead()) {
                throw inDoubt(command, e);
            }
            return exchange(connect(), command);
        }
        // exercise ends
    }

    /** Returns the current connection, or opens one. Connecting and each read are limited by the timeout. */
    private Connection connect() throws IOException {
        // exercise week4/simple-client
        if (connection == null) {
            Socket socket = new Socket();
            try {
                socket.connect(address, timeoutMillis);
                socket.setSoTimeout(timeoutMillis);
                socket.setTcpNoDelay(true);
                InputStream in = new BufferedInputStream(socket.getInputStream());
                connection = new Connection(socket, in, new BufferedOutputStream(socket.getOutputStream()));
            } catch (IOException e) {
                socket.close();
                throw unreachable(e);
            }
        }
        return connection;
        // exercise ends
    }

    /** Sends a command and reads its reply. Disconnects on failure, or a late reply would answer the next command. */
    private Reply exchange(Connection current, Command command) throws IOException {
        // exercise week4/simple-client
        try {
            Resp.writeCommand(current.out(), command);
            current.out().flush();
            return Resp.readReply(current.in());
        } catch (IOException e) {
            close();
            throw e;
        }
        // exercise ends
    }

    private IOException unreachable(IOException cause) {
        return new IOException("cannot connect to port " + address.getPort() + ": " + cause.getMessage(), cause);
    }

    private IOException inDoubt(Command command, IOException cause) {
        return new IOException(command.name() + " is in doubt: no reply from port " + address.getPort(), cause);
    }

    /** Closes the connection. A later command opens a new one. */
    @Override
    public synchronized void close() throws IOException {
        if (connection != null) {
            Socket socket = connection.socket();
            connection = null;
            socket.close();
        }
    }
}
