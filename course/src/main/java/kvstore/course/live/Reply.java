package kvstore.course.live;

import com.google.gson.JsonObject;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A fully buffered HTTP response. */
final class Reply {
    private final int status;
    private final String type;
    private final byte[] body;

    /** The reason of a refusal. */
    private final @Nullable String why;

    private Reply(int status, String type, byte[] body) {
        this(status, type, body, null);
    }

    private Reply(int status, String type, byte[] body, @Nullable String why) {
        this.why = why;
        this.status = status;
        this.type = type;
        this.body = body;
    }

    static Reply json(String json) {
        return new Reply(200, "application/json; charset=utf-8", json.getBytes(StandardCharsets.UTF_8));
    }

    /** Creates an error response: JSON for a script, and plain text for a browser that is loading a page. */
    static Reply refusal(int status, String why) {
        JsonObject json = new JsonObject();
        json.addProperty("error", why);
        return new Reply(
                status, "application/json; charset=utf-8", json.toString().getBytes(StandardCharsets.UTF_8), why);
    }

    /** Creates a response from a bundled resource. */
    static Reply file(String name, String type) throws IOException {
        try (InputStream in = Objects.requireNonNull(Reply.class.getResourceAsStream(name), name)) {
            return new Reply(200, type + "; charset=utf-8", in.readAllBytes());
        }
    }

    void send(HttpExchange exchange) throws IOException {
        String accepted =
                Objects.requireNonNullElse(exchange.getRequestHeaders().getFirst("Accept"), "");
        if (why != null && accepted.contains("text/html")) {
            new Reply(status, "text/plain; charset=utf-8", ("kv view: " + why + "\n").getBytes(StandardCharsets.UTF_8))
                    .send(exchange);
            return;
        }
        secure(exchange);
        exchange.getResponseHeaders().set("Content-Type", type);
        boolean bodyless = body.length == 0 || exchange.getRequestMethod().equals("HEAD");
        exchange.sendResponseHeaders(status, bodyless ? -1 : body.length);
        if (!bodyless) {
            exchange.getResponseBody().write(body);
        }
    }

    /** Sets the security headers: the page may load only this server's resources, and may not be framed. */
    private static void secure(HttpExchange exchange) {
        var headers = exchange.getResponseHeaders();
        headers.set(
                "Content-Security-Policy",
                "default-src 'self'; img-src 'self' data:; frame-ancestors 'none'; base-uri 'none'");
        headers.set("X-Content-Type-Options", "nosniff");
        headers.set("Referrer-Policy", "no-referrer");
        headers.set("Cross-Origin-Resource-Policy", "same-origin");
        headers.set("Cache-Control", "no-store");
    }
}
