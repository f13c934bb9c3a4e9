package kvstore.course.live;

import com.sun.net.httpserver.HttpExchange;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import kvstore.cli.explain.StepJson;
import kvstore.cli.terminal.Failures;
import org.jspecify.annotations.Nullable;

/**
 * Serves a session as a web page on loopback. The endpoints, all under a {@link SecretPath}, are {@code GET /} and its
 * assets, {@code GET /choices}, {@code GET /state}, {@code GET /explain?key=…} and {@code POST
 * /control}. The {@link OriginCheck} checks every request.
 *
 * <p>A page polls the state. A stream would keep one of the six connections that a browser opens to a server, for all tabs
 * together.
 */
public final class ViewServer implements Closeable {
    private static final int MAX_THREADS = 32;
    private static final int MAX_BODY_BYTES = 4096;

    private final LiveViewSession session;
    private final PageServer server;

    private ViewServer(LiveViewSession session, PageServer server) {
        this.session = session;
        this.server = server;
    }

    /**
     * Starts the server.
     *
     * @param port the port, or 0 for any free port
     * @throws IOException if the port is in use or not permitted
     */
    public static ViewServer start(LiveViewSession session, int port) throws IOException {
        return start(session, port, MAX_THREADS);
    }

    /** @param threads the maximum number of concurrent requests */
    static ViewServer start(LiveViewSession session, int port, int threads) throws IOException {
        ViewServer view = new ViewServer(session, PageServer.bind(port, threads));
        view.server.start(view::handle);
        return view;
    }

    /**
     * Checks that a port is available, so that a command can fail before it creates a store.
     *
     * @throws IOException if the port is in use or not permitted
     */
    public static void requirePort(int port) throws IOException {
        PageServer.requirePort(port);
    }

    /** The URL of the page. */
    public String address() {
        return server.address();
    }

    private void handle(HttpExchange exchange, String path) throws IOException {
        String method = path.equals("/control") ? "POST" : "GET";
        if (!exchange.getRequestMethod().equals(method)) {
            exchange.getResponseHeaders().set("Allow", method);
            Reply.refusal(405, path + " takes " + method + " only").send(exchange);
        } else {
            answer(exchange, path).send(exchange);
        }
    }

    private Reply answer(HttpExchange exchange, String path) {
        try {
            return switch (path) {
                case "/" -> Reply.file("view.html", "text/html");
                case "/view.css" -> Reply.file("view.css", "text/css");
                case "/view.js" -> Reply.file("view.js", "text/javascript");
                case "/choices" -> Reply.json(StateJson.choices(session.engines()));
                case "/state" -> Reply.json(StateJson.of(session.state()));
                case "/explain" -> explain(exchange.getRequestURI().getRawQuery());
                case "/control" -> control(exchange);
                default -> Reply.refusal(404, "there is nothing at " + path);
            };
        } catch (IllegalArgumentException e) {
            return Reply.refusal(400, Failures.message(e));
        } catch (BusyException e) {
            return Reply.refusal(503, Failures.message(e));
        } catch (IOException | RuntimeException | Error e) { // otherwise the page would assume the server exited
            return Reply.refusal(500, Failures.message(e));
        }
    }

    private Reply explain(@Nullable String query) throws IOException {
        byte[] key = Parameters.parse(query).required("key").getBytes(StandardCharsets.UTF_8);
        return Reply.json(StepJson.of(session.explain(key)));
    }

    private Reply control(HttpExchange exchange) throws IOException {
        String type = String.valueOf(exchange.getRequestHeaders().getFirst("Content-Type"));
        if (!type.startsWith("application/x-www-form-urlencoded")) {
            return Reply.refusal(415, "/control takes a form, application/x-www-form-urlencoded");
        }
        byte[] body = exchange.getRequestBody().readNBytes(MAX_BODY_BYTES + 1);
        if (body.length > MAX_BODY_BYTES) {
            return Reply.refusal(413, "/control takes " + MAX_BODY_BYTES + " bytes at most");
        }
        Controls.apply(session, Parameters.parse(new String(body, StandardCharsets.UTF_8)));
        return Reply.json("{}");
    }

    /** Stops the server. Does not close the session. */
    @Override
    public void close() {
        server.close();
    }
}
