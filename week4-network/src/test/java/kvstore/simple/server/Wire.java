package kvstore.simple.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import kvstore.codec.Printable;

/** Bytes as text, one character per byte, and loopback sockets whose reads time out. */
final class Wire {
    static final int TIMEOUT_MILLIS = 10_000;
    static final String PING = "*1\r\n$4\r\nPING\r\n";

    private Wire() {}

    /** Returns a stream that, like TCP, delivers at most {@code pieceBytes} per read. */
    static InputStream input(String text, int pieceBytes) {
        InputStream all = new ByteArrayInputStream(text.getBytes(ISO_8859_1));
        return new InputStream() {
            @Override
            public int read() throws IOException {
                return all.read();
            }

            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                return length == 0 ? 0 : all.read(into, offset, Math.min(length, pieceBytes));
            }
        };
    }

    static InputStream input(String text) {
        return input(text, Integer.MAX_VALUE);
    }

    /** Escapes line ends and other unprintable bytes, so that a failed assertion shows them. */
    static String visible(String text) {
        return Printable.of(text.getBytes(ISO_8859_1)).replace("\\x0D", "\\r").replace("\\x0A", "\\n");
    }

    static ServerSocket listen() throws IOException {
        ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        listener.setSoTimeout(TIMEOUT_MILLIS);
        return listener;
    }

    static Socket connect(int port) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        return socket;
    }

    static Socket accept(ServerSocket listener) throws IOException {
        Socket socket = listener.accept();
        socket.setSoTimeout(TIMEOUT_MILLIS);
        return socket;
    }

    static void send(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(ISO_8859_1));
    }

    /** Reads until the peer closes its socket. */
    static String rest(Socket socket) throws IOException {
        return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
    }

    static <T> Future<T> inBackground(Callable<T> action) {
        FutureTask<T> task = new FutureTask<>(action);
        Thread thread = new Thread(task);
        thread.setDaemon(true);
        thread.start();
        return task;
    }
}
