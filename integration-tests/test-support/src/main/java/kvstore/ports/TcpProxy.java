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
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/**
 * A TCP proxy on loopback that injects network faults. It can drop connections, stall either direction, limit throughput, or
 * add latency, like a link between distant zones.
 */
public final class TcpProxy implements Closeable {
    private final long oneWayNanos;
    private final Gate requests = new Gate();
    private final Gate replies = new Gate();
    private final List<ServerSocket> listeners = new CopyOnWriteArrayList<>();
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();

    private final Set<Socket> forgotten = ConcurrentHashMap.newKeySet();
    private volatile Predicate<byte[]> lost = bytes -> false;
    private volatile long nanosPerByte;

    private interface Action {
        void run() throws IOException;
    }

    /** Blocks one direction of all connections while it is held. */
    private static final class Gate {
        private boolean held;

        synchronized void setHeld(boolean held) {
            this.held = held;
            notifyAll();
        }

        synchronized void pass() throws InterruptedException {
            while (held) {
                wait();
            }
        }
    }

    public TcpProxy(Duration roundTrip) {
        this.oneWayNanos = roundTrip.toNanos() / 2;
    }

    /** Starts a proxy for one port, without added latency. */
    public static TcpProxy to(int port) throws IOException {
        TcpProxy proxy = new TcpProxy(Duration.ZERO);
        proxy.forwardTo(port);
        return proxy;
    }

    /** Returns the address that leads to the first forwarded port. */
    public String address() {
        return "127.0.0.1:" + listeners.get(0).getLocalPort();
    }

    /** Returns a new port whose connections are forwarded to the given one. */
    public int forwardTo(int port) throws IOException {
        ServerSocket listening = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        listeners.add(listening);
        start(() -> {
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
                start(() -> relay(client, server, requests));
                start(() -> relay(server, client, replies));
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
    private void relay(Socket from, Socket to, Gate gate) {
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        try {
            to.setTcpNoDelay(true);
            byte[] buffer = new byte[64 << 10];
            for (int read;
                    (read = from.getInputStream().read(buffer, 0, nanosPerByte == 0 ? buffer.length : 4096)) >= 0; ) {
                byte[] bytes = Arrays.copyOf(buffer, read);
                gate.pass();
                if (lost.test(bytes)) {
                    forgotten.add(from);
                }
                if (forgotten.contains(from)) {
                    continue;
                }
                LockSupport.parkNanos(read * nanosPerByte);
                if (oneWayNanos == 0) {
                    to.getOutputStream().write(bytes); // without a queue, the sender sees the receiver's backpressure
                } else {
                    later(timer, () -> to.getOutputStream().write(bytes));
                }
            }
        } catch (IOException reset) {
            // Forwarded like an orderly close, below.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            later(timer, to::close);
            timer.shutdown();
        }
    }

    /** A failed write needs no handling: the thread that reads the same socket fails too, and closes the other end. */
    private void later(ScheduledExecutorService timer, Action action) {
        var _ = timer.schedule(
                () -> {
                    action.run();
                    return null;
                },
                oneWayNanos,
                TimeUnit.NANOSECONDS);
    }

    private static void start(Runnable work) {
        Thread thread = new Thread(work, "tcp-proxy");
        thread.setDaemon(true);
        thread.start();
    }

    /** Stops forwarding to the servers until the next {@link #cut}. */
    public void holdRequests() {
        requests.setHeld(true);
    }

    /** Stops forwarding to the clients until the next {@link #cut}. */
    public void holdReplies() {
        replies.setHeld(true);
    }

    /** Silently discards all further bytes of the current connections, like a firewall that has lost its state. */
    public void forgetConnections() {
        forgotten.addAll(sockets);
    }

    /** Discards each matching chunk and the rest of its stream, as if all retransmissions of a packet were lost. */
    public void lose(Predicate<byte[]> chunks) {
        lost = chunks;
    }

    /** Limits the throughput of each direction of each connection. */
    public void throttle(int bytesPerSecond) {
        nanosPerByte = TimeUnit.SECONDS.toNanos(1) / bytesPerSecond;
    }

    /** Closes all current connections, which loses the bytes in transit. New connections still work. */
    public void cut() throws IOException {
        for (Socket socket : List.copyOf(sockets)) {
            sockets.remove(socket);
            socket.close();
        }
        requests.setHeld(false);
        replies.setHeld(false);
    }

    @Override
    public void close() throws IOException {
        for (ServerSocket listening : listeners) {
            listening.close();
        }
        cut();
    }
}
