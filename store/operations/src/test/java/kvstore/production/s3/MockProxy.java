package kvstore.production.s3;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import kvstore.net.link.Sockets;

/**
 * An HTTP proxy on loopback that tunnels every {@code CONNECT} to one loopback port, whichever host the request names.
 */
final class MockProxy implements AutoCloseable {
    private final ServerSocket server = Sockets.listen(Sockets.loopback(0));
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final int targetPort;
    private volatile int status = 200;

    MockProxy(int targetPort) throws IOException {
        this.targetPort = targetPort;
        var _ = threads.submit(() -> {
            while (true) { // until the socket is closed
                Socket client = server.accept();
                var unusedTunnel = threads.submit(() -> tunnel(client));
            }
        });
    }

    String address() {
        return "127.0.0.1:" + server.getLocalPort();
    }

    /** Returns the request lines and headers of all {@code CONNECT} requests. */
    List<String> lines() {
        return List.copyOf(lines);
    }

    void rejectWith(int status) {
        this.status = status;
    }

    /** Returns the number of bytes forwarded to the target. */
    private long tunnel(Socket client) throws IOException {
        try (client;
                Socket target = Sockets.connect(Sockets.loopback(targetPort), Duration.ofMinutes(1))) {
            // Buffering loses nothing, because the client waits for the response before it starts TLS.
            new BufferedReader(new InputStreamReader(client.getInputStream(), US_ASCII))
                    .lines()
                    .takeWhile(line -> !line.isEmpty())
                    .forEach(lines::add);
            client.getOutputStream()
                    .write(("HTTP/1.1 " + status + " Mock\r\nContent-Length: 0\r\n\r\n").getBytes(US_ASCII));
            if (status != 200) {
                return 0;
            }
            var _ = threads.submit(() -> {
                try (client) {
                    return target.getInputStream().transferTo(client.getOutputStream());
                }
            });
            return client.getInputStream().transferTo(target.getOutputStream());
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        threads.shutdownNow();
    }
}
