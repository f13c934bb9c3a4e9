package kvstore.course.live;

import com.google.gson.Gson;
import com.sun.net.httpserver.HttpExchange;
import java.io.Closeable;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import kvstore.admin.cluster.ClusterPicture;
import kvstore.cli.terminal.Failures;
import org.jspecify.annotations.Nullable;

/**
 * Serves a read-only dashboard of a running cluster: the page and its assets at {@code GET /}, and a {@link
 * ClusterPicture} at {@code GET /cluster}. The nodes are polled only while a page is open.
 */
public final class ClusterView implements Closeable {
    private static final Gson GSON = new Gson();
    private static final int MAX_THREADS = 32;

    /** How long a response is cached, so that the load on the nodes does not grow with the number of open pages. */
    private static final long FRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Source source;
    private final PageServer server;

    /** The cached response. Guarded by {@code this}, as is {@code lastNanos}. */
    private @Nullable Reply last;

    private long lastNanos;

    /** Queries the nodes for the cluster state. Never called concurrently. */
    @FunctionalInterface
    public interface Source {
        ClusterPicture look() throws IOException;
    }

    private ClusterView(Source source, PageServer server) {
        this.source = source;
        this.server = server;
    }

    /**
     * Starts the server.
     *
     * @param port the port, or 0 for any free port
     * @throws IOException if the port is in use or not permitted
     */
    public static ClusterView start(Source source, int port) throws IOException {
        ClusterView view = new ClusterView(source, PageServer.bind(port, MAX_THREADS));
        view.server.start(view::handle);
        return view;
    }

    /** The URL of the page. */
    public String address() {
        return server.address();
    }

    private void handle(HttpExchange exchange, String path) throws IOException {
        if (!exchange.getRequestMethod().equals("GET")) {
            exchange.getResponseHeaders().set("Allow", "GET");
            Reply.refusal(405, path + " takes GET only").send(exchange);
            return;
        }
        Reply reply = switch (path) {
            case "/" -> Reply.file("cluster.html", "text/html");
            case "/view.css" -> Reply.file("view.css", "text/css");
            case "/cluster.css" -> Reply.file("cluster.css", "text/css");
            case "/cluster.js" -> Reply.file("cluster.js", "text/javascript");
            case "/cluster" -> picture();
            default -> Reply.refusal(404, "there is nothing at " + path);
        };
        reply.send(exchange);
    }

    private synchronized Reply picture() {
        Reply reply = last;
        if (reply == null || System.nanoTime() - lastNanos > FRESH_NANOS) {
            try {
                reply = Reply.json(GSON.toJson(source.look()));
            } catch (IOException | RuntimeException e) { // keep serving, because the nodes may recover
                reply = Reply.refusal(502, Failures.message(e));
            }
            last = reply;
            lastNanos = System.nanoTime();
        }
        return reply;
    }

    @Override
    public void close() {
        server.close();
    }
}
