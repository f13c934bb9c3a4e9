package kvstore.cluster.ratis;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kvstore.cluster.contacts.TimingOption.SOCKET_TIMEOUT;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32C;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.net.Address;
import kvstore.net.link.BlockingConnection;
import kvstore.net.link.Encryption;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.ratis.util.function.CheckedRunnable;

/**
 * One end of a framed TCP connection between two Raft members.
 *
 * <pre>
 * greeting  "kvlog 1\n"                                      from both ends, before anything else
 * message   [length u32][crc32c u32][kind u8][length bytes]  numbers are big-endian; the checksum covers what follows it
 * </pre>
 *
 * <p><b>Threads.</b> One reader; any thread may write.
 */
final class Connection implements Closeable {
    /** Leaves headroom for a batch of log entries, which has up to 4 MiB. */
    private static final int MAX_MESSAGE_BYTES = 8 << 20;

    private static final byte[] GREETING = "kvlog 1\n".getBytes(UTF_8);
    private static final int HEADER_BYTES = 9;
    private static final int CHECKED_FROM = 8;
    private static final int BUFFER_BYTES = 64 << 10;

    /** Bytes per socket write. Progress is recorded between writes, to detect a stalled peer. */
    private static final int PIECE_BYTES = 64 << 10;

    private final Socket socket;
    private final DataInputStream in;
    private final OutputStream out;
    private final Duration socketTimeout;
    private boolean greeted;

    /** The {@code nanoTime} at which the current socket write started; 0 if none is in progress. */
    private volatile long writingSinceNanos;

    private volatile boolean stuck;

    /** A message that has arrived. */
    record Received(int kind, ByteString content) {
        /** Returns a stream that parses the message without copying its log entries. */
        CodedInputStream input() {
            CodedInputStream input = content.newCodedInput();
            input.enableAliasing(true);
            return input;
        }

        String text() {
            return content.toStringUtf8();
        }
    }

    /** Wraps an established connection and sends the greeting. */
    Connection(BlockingConnection wire, ClusterTiming timing) throws IOException {
        this.socketTimeout = timing.get(SOCKET_TIMEOUT);
        this.socket = wire.socket();
        socket.setTcpNoDelay(true);
        this.in = new DataInputStream(new BufferedInputStream(wire.in(), BUFFER_BYTES));
        this.out = wire.out();
        out.write(GREETING);
        StuckConnections.watch(this);
    }

    /** Connects to another member. */
    static Connection open(InetSocketAddress address, int timeoutMillis, Encryption encryption, ClusterTiming timing)
            throws IOException {
        BlockingConnection wire = BlockingConnection.connect(
                new Address(address.getHostString(), address.getPort()), Duration.ofMillis(timeoutMillis), encryption);
        try {
            return new Connection(wire, timing);
        } catch (IOException | RuntimeException | Error e) {
            try (wire) {
                throw e;
            }
        }
    }

    void send(MessageKind kind, MessageLite message) throws IOException {
        int length = message.getSerializedSize();
        byte[] bytes = new byte[HEADER_BYTES + length];
        CodedOutputStream content = CodedOutputStream.newInstance(bytes, HEADER_BYTES, length);
        message.writeTo(content);
        send(kind, bytes);
    }

    void refuse(String why) throws IOException {
        byte[] text = why.getBytes(UTF_8);
        byte[] bytes = new byte[HEADER_BYTES + text.length];
        System.arraycopy(text, 0, bytes, HEADER_BYTES, text.length);
        send(MessageKind.REFUSED, bytes);
    }

    /** @param bytes the message, preceded by space for the header */
    private void send(MessageKind kind, byte[] bytes) throws IOException {
        bytes[CHECKED_FROM] = (byte) kind.code();
        ByteBuffer.wrap(bytes).putInt(bytes.length - HEADER_BYTES).putInt(checksum(bytes, CHECKED_FROM));
        synchronized (out) {
            try {
                for (int at = 0; at < bytes.length; at += PIECE_BYTES) {
                    writingSinceNanos = System.nanoTime() | 1; // avoids 0, which means "not writing"
                    out.write(bytes, at, Math.min(PIECE_BYTES, bytes.length - at));
                }
            } catch (IOException e) {
                throw stuck ? new IOException("write timed out: the peer is connected but is not reading", e) : e;
            } finally {
                writingSinceNanos = 0;
            }
        }
    }

    /**
     * Closes the connection if a write has been blocked for too long. The writing thread gets an {@link IOException}.
     */
    void closeIfStuck() throws IOException {
        long since = writingSinceNanos;
        if (since != 0 && System.nanoTime() - since > socketTimeout.toNanos()) {
            stuck = true;
            close();
        }
    }

    /** Waits for the first byte of the next message. Returns false on timeout. */
    boolean awaitMessage(int millis) throws IOException {
        if (greeted) {
            return awaitByte(millis);
        }
        long began = System.nanoTime();
        return awaitGreeting(millis)
                && awaitByte(millis - (int) TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began));
    }

    private boolean awaitByte(int millis) throws IOException {
        socket.setSoTimeout(Math.max(1, millis));
        in.mark(1);
        try {
            if (in.read() < 0) {
                throw new IOException("the other member has closed the connection");
            }
            in.reset();
            return true;
        } catch (SocketTimeoutException e) {
            return false;
        }
    }

    /**
     * Waits for the peer's greeting, and returns false on timeout. The peer sends the greeting immediately, so it does
     * not count as a response.
     */
    private boolean awaitGreeting(int millis) throws IOException {
        socket.setSoTimeout(Math.max(1, millis));
        in.mark(GREETING.length);
        try {
            readGreeting();
            return true;
        } catch (SocketTimeoutException e) {
            in.reset();
            return false;
        }
    }

    /** Reads a message whose first byte has arrived. */
    Received receive() throws IOException {
        return receive(() -> {});
    }

    /** Like {@link #receive()}, and notifies the listener whenever a further part of the message has arrived. */
    Received receive(CheckedRunnable<IOException> listener) throws IOException {
        socket.setSoTimeout((int) socketTimeout.toMillis());
        int length = in.readInt();
        if (length < 0 || length > MAX_MESSAGE_BYTES) {
            throw new IOException("a message has at most " + MAX_MESSAGE_BYTES + " bytes: messageBytes=" + length);
        }
        int checksum = in.readInt();
        byte kind = in.readByte();
        byte[] content = new byte[length];
        for (int at = 0; at < length; ) {
            int read = in.read(content, at, length - at);
            if (read < 0) {
                throw new EOFException("the other member has closed the connection");
            }
            at += read;
            listener.run();
        }
        CRC32C actual = new CRC32C();
        actual.update(kind);
        actual.update(content);
        if ((int) actual.getValue() != checksum) {
            throw new IOException("a message was corrupted in transit");
        }
        return new Received(kind, UnsafeByteOperations.unsafeWrap(content));
    }

    /**
     * Discards input until the peer closes or the time is up. Closing a socket with unread bytes would lose the last
     * response.
     */
    void discardFor(int millis) throws IOException {
        long began = System.nanoTime();
        byte[] piece = new byte[1 << 10];
        socket.setSoTimeout(millis);
        while (System.nanoTime() - began < TimeUnit.MILLISECONDS.toNanos(millis)) {
            if (in.read(piece) < 0) {
                return;
            }
        }
    }

    private void readGreeting() throws IOException {
        byte[] greeting = new byte[GREETING.length];
        in.readFully(greeting);
        if (!Arrays.equals(greeting, GREETING)) {
            throw new IOException(
                    "something other than a node of this version is at " + socket.getRemoteSocketAddress());
        }
        greeted = true;
    }

    private static int checksum(byte[] bytes, int from) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes, from, bytes.length - from);
        return (int) checksum.getValue();
    }

    @Override
    public void close() throws IOException {
        StuckConnections.forget(this);
        socket.close();
    }
}
