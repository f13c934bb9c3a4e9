package kvstore.cluster.ratis;

import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import kvstore.cluster.contacts.Contacts;
import kvstore.cluster.contacts.Echo;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.BytesValue;
import org.jspecify.annotations.Nullable;

/** Exchanges test messages with another node's Raft port. */
public final class RaftEcho implements Echo {
    private static final BytesValue PADDING = BytesValue.of(ByteString.copyFrom(new byte[PADDING_BYTES]));

    private final String address;
    private final Contacts contacts;
    private final int timeoutMillis;
    private @Nullable Connection connection;

    public RaftEcho(String address, Contacts contacts) {
        this.address = address;
        this.contacts = contacts;
        this.timeoutMillis = (int) contacts.timing().unreachableTimeout().toMillis();
    }

    /**
     * Avoids TLS, whose handshake needs large packets. Every release responds to a plaintext byte with its greeting, and
     * logs nothing unless a request follows.
     */
    @Override
    public void exchangeSmall(Socket fresh) throws IOException {
        fresh.setSoTimeout(timeoutMillis);
        fresh.getOutputStream().write(0);
        if (fresh.getInputStream().read() < 0) {
            throw new EOFException("the connection was closed without a greeting");
        }
    }

    @Override
    public void exchangeLarge() throws IOException {
        if (connection == null) {
            connection = Connection.open(
                    Transport.address(address), timeoutMillis, contacts.login().encryption(), contacts.timing());
        }
        connection.send(MessageKind.ECHO, PADDING);
        if (!connection.awaitMessage(timeoutMillis)) {
            throw new SocketTimeoutException("no echo");
        }
        var _ = Transport.answer(connection);
    }

    /** Responds to a request of the kind {@link MessageKind#ECHO}. */
    static void respond(Connection.Received request, Connection connection) throws IOException {
        connection.send(MessageKind.ECHO, BytesValue.parseFrom(request.input()));
    }

    @Override
    public void close() throws IOException {
        Connection open = connection;
        connection = null;
        if (open != null) {
            open.close();
        }
    }
}
