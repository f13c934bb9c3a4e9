package kvstore.net.link;

import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import kvstore.net.Address;
import kvstore.net.Claim;

/**
 * A blocking connection, with or without TLS, served by its own thread.
 *
 * @param socket the underlying socket, for timeouts. Closing it never blocks, whereas closing TLS would wait for a
 *     thread stuck in a write
 * @param claim the peer's credentials, for an accepted connection
 */
public record BlockingConnection(Socket socket, InputStream in, OutputStream out, Claim claim) implements Closeable {
    public static BlockingConnection plain(Socket socket) throws IOException {
        return new BlockingConnection(socket, socket.getInputStream(), socket.getOutputStream(), Claim.UNCHECKED);
    }

    /** Connects, and performs the TLS handshake if TLS is used. */
    public static BlockingConnection connect(Address to, Duration timeout, Encryption encryption) throws IOException {
        boolean encrypts = encryption.isOn() && (!encryption.takesPlain() || speaksTls(to, encryption));
        Socket socket = Sockets.connect(to, timeout);
        try {
            return encrypts ? shakeHands(socket, encryption.clientSocket(socket, to)) : plain(socket);
        } catch (IOException | RuntimeException | Error e) {
            try (socket) {
                throw e;
            }
        }
    }

    private static BlockingConnection shakeHands(Socket socket, SSLSocket tls) throws IOException {
        socket.setSoTimeout((int) Timeouts.HANDSHAKE.toMillis());
        tls.startHandshake();
        return new BlockingConnection(socket, tls.getInputStream(), tls.getOutputStream(), Claim.ANONYMOUS);
    }

    /**
     * Probes for TLS on a separate connection. A plaintext server responds with its own protocol's greeting instead of
     * a handshake.
     */
    static boolean speaksTls(Address to, Encryption encryption) throws IOException {
        SSLEngine engine = encryption.clientEngine(to);
        ByteBuffer hello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        engine.wrap(ByteBuffer.allocate(0), hello);
        try (Socket socket = Sockets.connect(to, Timeouts.CONNECT_AT_ONCE)) {
            socket.setSoTimeout((int) Timeouts.HANDSHAKE.toMillis());
            socket.getOutputStream().write(hello.array(), 0, hello.position());
            return socket.getInputStream().read() == Encryption.HANDSHAKE;
        }
    }

    /**
     * Wraps an accepted socket of a protocol in which the client sends first. With TLS enabled, blocks for the first
     * byte and the handshake.
     */
    public static BlockingConnection accept(Socket socket, Encryption encryption) throws IOException {
        if (!encryption.isOn()) {
            return plain(socket);
        }
        socket.setTcpNoDelay(true);
        socket.setSoTimeout((int) Timeouts.HANDSHAKE.toMillis());
        byte[] first = socket.getInputStream().readNBytes(1);
        InputStream consumed = new ByteArrayInputStream(first);
        if (first.length == 0 || first[0] != Encryption.HANDSHAKE) {
            InputStream all = new SequenceInputStream(consumed, socket.getInputStream());
            return new BlockingConnection(socket, all, socket.getOutputStream(), encryption.plainClaim());
        }
        SSLSocket tls = encryption.serverSocket(socket, consumed);
        BlockingConnection wire = shakeHands(socket, tls);
        return new BlockingConnection(socket, wire.in, wire.out, encryption.claimOf(tls.getSession()));
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
