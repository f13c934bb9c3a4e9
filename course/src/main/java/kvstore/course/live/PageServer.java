package kvstore.course.live;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.Closeable;
import java.io.IOException;
import java.net.BindException;
import java.util.Optional;
import kvstore.net.Address;
import kvstore.net.link.PortProbe;
import kvstore.net.link.Sockets;
import kvstore.net.listen.Listeners;

/**
 * HTTP server on loopback that serves a page under a {@link SecretPath}. The {@link OriginCheck} checks every request.
 */
final class PageServer implements Closeable {
    private static final String LOOPBACK = "127.0.0.1";

    /** Keeps a client that sends an incomplete request from occupying a thread forever. */
    private static final int MAX_REQUEST_SECONDS = 30;

    private final HttpServer server;
    private final OriginCheck gate;
    private final SecretPath secret = SecretPath.random();
    private final ServerThreads threads;

    /** Handles the requests that passed the access checks. */
    @FunctionalInterface
    interface Page {
        /**
         * Handles a request.
         *
         * @param path the path after the secret prefix, starting with a slash
         */
        void handle(HttpExchange exchange, String path) throws IOException;
    }

    private PageServer(HttpServer server, ServerThreads threads) {
        this.server = server;
        this.threads = threads;
        this.gate = new OriginCheck(server.getAddress().getPort());
    }

    /**
     * Binds the port without starting to serve.
     *
     * @param port the port, or 0 for any free port
     * @param threads the maximum number of concurrent requests
     * @throws IOException if the port is in use or not permitted
     */
    static PageServer bind(int port, int threads) throws IOException {
        System.setProperty("sun.net.httpserver.nodelay", "true"); // avoids 40 ms delays from Nagle's algorithm
        System.setProperty("sun.net.httpserver.maxReqTime", String.valueOf(MAX_REQUEST_SECONDS));
        try {
            return new PageServer(Listeners.forHttp(new Address(LOOPBACK, port)), new ServerThreads(threads));
        } catch (BindException e) {
            throw refused(port, e);
        }
    }

    static void requirePort(int port) throws IOException {
        try {
            Sockets.listen(new Address(LOOPBACK, port)).close();
        } catch (BindException e) {
            throw refused(port, e);
        }
    }

    private static IOException refused(int port, BindException e) {
        return new IOException(
                PortProbe.isInUse(e)
                        ? "port " + port + " is in use; give another one with --port, or --port 0 for any that is free"
                        : "port " + port + " cannot be had: " + e.getMessage() + "; give another one with --port",
                e);
    }

    void start(Page page) {
        server.createContext("/", exchange -> handle(exchange, page));
        server.setExecutor(threads);
        server.start();
    }

    /** The URL of the page. */
    String address() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + secret + "/";
    }

    private void handle(HttpExchange exchange, Page page) throws IOException {
        try (exchange) {
            Optional<String> refusal = gate.refusal(exchange.getRequestHeaders());
            if (refusal.isPresent()) {
                Reply.refusal(403, refusal.get()).send(exchange);
                return;
            }
            Optional<String> target =
                    secret.pathAfterSecret(exchange.getRequestURI().getPath());
            if (target.isEmpty()) {
                Reply.refusal(
                                403,
                                "this is not the address that was printed at the start; open that one, because each start has a new address")
                        .send(exchange);
                return;
            }
            if (ServerThreads.isDoorman()) {
                Reply.refusal(
                                503,
                                "as many requests as this server answers at once, " + threads.most()
                                        + ", are being answered; close a page, or try again")
                        .send(exchange);
                return;
            }
            page.handle(exchange, target.get());
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.close();
    }
}
