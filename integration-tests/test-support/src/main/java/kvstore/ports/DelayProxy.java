package kvstore.ports;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** A TCP proxy on loopback that adds latency without limiting throughput, like a link between distant zones. */
public final class DelayProxy implements Closeable {
    private final long oneWayNanos;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<ServerSocket> listeners = new CopyOnWriteArrayList<>();
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();

    private interface Action {
        void run() throws IOException;
    }

    public DelayProxy(Duration roundTrip) {
        this.oneWayNanos = roundTrip.toNanos() / 2;
    }

    /** Returns a new port whose connections are forwarded to the given one. */
    public int forwardTo(int port) throws IOException {
        ServerSocket listening = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        listeners.add(listening);
        threads.execute(() -> {
            while (!listening.isClosed()) {
                accept(listening, port);
            }
        });
        return listening.getLocalPort();
    }

    private void accept(ServerSocket listening, int port) {
        try {
            Socket client = listening.accept();
            sockets.add(client);
            try {
                Socket server = new Socket(InetAddress.getLoopbackAddress(), port);
                sockets.add(server);
                threads.execute(() -> relay(client, server));
                threads.execute(() -> relay(server, client));
            } catch (IOException notListeningYet) {
                client.close();
            }
        } catch (IOException e) {
            if (!listening.isClosed()) {
                throw new UncheckedIOException("the proxy cannot accept a connection", e);
            }
        }
    }

    /** Copies one direction of a connection. The single thread of the timer keeps the bytes in order. */
    private void relay(Socket from, Socket to) {
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        try {
            to.setTcpNoDelay(true);
            byte[] buffer = new byte[64 << 10];
            for (int read; (read = from.getInputStream().read(buffer)) >= 0; ) {
                byte[] bytes = Arrays.copyOf(buffer, read);
                later(timer, () -> to.getOutputStream().write(bytes));
            }
        } catch (IOException reset) {
            // Forwarded like an orderly close, below.
        } finally {
            later(timer, to::close);
            timer.shutdown();
        }
    }

    /** A failed write needs no handling: the thread that reads the same socket fails too, and closes the other end. */
    private void later(ScheduledExecutorService timer, Action action) {
        var unused = timer.schedule(
                () -> {
                    action.run();
                    return null;
                },
                oneWayNanos,
                TimeUnit.NANOSECONDS);
    }

    /** Closes all current connections, which loses the bytes in transit. New connections still work. */
    public void cut() throws IOException {
        for (Socket socket : List.copyOf(sockets)) {
            sockets.remove(socket);
            socket.close();
        }
    }

    @Override
    public void close() throws IOException {
        for (ServerSocket listening : listeners) {
            listening.close();
        }
        cut();
        threads.shutdown();
    }
}
