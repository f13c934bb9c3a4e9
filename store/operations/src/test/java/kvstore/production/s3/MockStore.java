package kvstore.production.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import kvstore.net.link.Sockets;
import kvstore.net.listen.Listeners;

/**
 * An in-memory S3 bucket on loopback, with fault injection. It does not verify signatures, and its listings have short
 * pages.
 */
public final class MockStore implements AutoCloseable {
    private static final int PAGE = 5;

    private final NavigableMap<String, Stored> objects = new ConcurrentSkipListMap<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final AtomicLong sentBytes = new AtomicLong();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final HttpServer server;
    private volatile Fault fault = (request, exchange) -> false;
    private volatile Instant now = Instant.parse("2026-01-01T00:00:00Z");

    private static final class Stored {
        final byte[] content;
        final Instant written;

        Stored(byte[] content, Instant written) {
            this.content = content;
            this.written = written;
        }
    }

    /** Intercepts each request. */
    @FunctionalInterface
    public interface Fault {
        /**
         * Returns whether it has dealt with the request.
         *
         * @param request such as {@code PUT shop/files/60303ae2}, with its query if it has one
         */
        boolean handles(String request, HttpExchange exchange) throws Exception;
    }

    public MockStore() throws IOException {
        System.setProperty("sun.net.httpserver.nodelay", "true"); // Nagle's algorithm adds 40 ms to every response
        server = Listeners.forHttp(Sockets.loopback(0));
        server.createContext("/backups", this::handle);
        server.setExecutor(threads);
        server.start();
    }

    Map<String, String> variables() {
        return Map.of(
                "AWS_ENDPOINT_URL", "http://127.0.0.1:" + server.getAddress().getPort(),
                "AWS_ACCESS_KEY_ID", "key",
                "AWS_SECRET_ACCESS_KEY", "secret");
    }

    /** A client of {@code s3://backups/shop} that hardly pauses between attempts. */
    public Bucket bucket() {
        return bucket(variables(), Duration.ofMinutes(2));
    }

    static Bucket bucket(Map<String, String> variables, Duration timeout) {
        return new Bucket(S3Address.parse("s3://backups/shop"), variables, timeout, Duration.ofMillis(1));
    }

    /** Returns a client of another prefix in the same bucket. */
    public Bucket bucketAt(String url) {
        return Bucket.at(S3Address.parse(url), variables());
    }

    public void fault(Fault next) {
        fault = next;
    }

    /** Advances the store's clock, which otherwise stands still. */
    public void advance(Duration time) {
        now = now.plus(time);
    }

    public List<String> keys() {
        return List.copyOf(objects.keySet());
    }

    public List<String> requests() {
        return List.copyOf(requests);
    }

    /** Returns the number of bytes of object content sent. */
    public long sentBytes() {
        return sentBytes.get();
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] body = exchange.getRequestBody().readAllBytes();
            String key = exchange.getRequestURI().getPath().replaceFirst("^/backups/?", "");
            String query = exchange.getRequestURI().getRawQuery();
            String request = exchange.getRequestMethod() + " " + key + (query == null ? "" : "?" + query);
            requests.add(request);
            if (!fault.handles(request, exchange)) {
                answer(exchange, key, body);
            }
        } catch (Exception e) {
            throw new IOException(e); // the server closes the connection
        }
    }

    private void answer(HttpExchange exchange, String key, byte[] body) throws IOException {
        Stored object = objects.get(key);
        if (exchange.getRequestMethod().equals("PUT")) {
            objects.put(key, new Stored(body, now));
            send(exchange, 200, "");
        } else if (exchange.getRequestMethod().equals("DELETE")) {
            objects.remove(key);
            send(exchange, 204, "");
        } else if (key.isEmpty()) {
            send(exchange, 200, list(exchange.getRequestURI().getRawQuery()));
        } else if (object == null) {
            refuse(exchange, 404, "NoSuchKey");
        } else {
            String[] range = exchange.getRequestHeaders().getFirst("Range").split("[=-]", -1);
            byte[] part =
                    Arrays.copyOfRange(object.content, Integer.parseInt(range[1]), Integer.parseInt(range[2]) + 1);
            sentBytes.addAndGet(part.length);
            exchange.sendResponseHeaders(206, part.length);
            exchange.getResponseBody().write(part);
        }
    }

    private String list(String query) {
        Map<String, String> parameters = new HashMap<>();
        for (String parameter : query.split("&", -1)) {
            String[] nameAndValue = parameter.split("=", 2);
            parameters.put(nameAndValue[0], URLDecoder.decode(nameAndValue[1], UTF_8));
        }
        String prefix = parameters.getOrDefault("prefix", "");
        List<Map.Entry<String, Stored>> rest =
                objects.tailMap(parameters.getOrDefault("continuation-token", "")).entrySet().stream()
                        .filter(object -> object.getKey().startsWith(prefix)
                                && object.getKey().indexOf('/', prefix.length()) < 0)
                        .toList();
        StringBuilder xml = new StringBuilder("<ListBucketResult>");
        boolean isEncoded = "url".equals(parameters.get("encoding-type"));
        xml.append("<Prefix>" + prefix + "</Prefix>"); // not encoded, as in SeaweedFS
        xml.append(isEncoded ? "<EncodingType>url</EncodingType>" : "");
        for (Map.Entry<String, Stored> object : rest.subList(0, Math.min(PAGE, rest.size()))) {
            String key = isEncoded ? URLEncoder.encode(object.getKey(), UTF_8) : object.getKey();
            xml.append("<Contents><Key>" + key + "</Key><Size>" + object.getValue().content.length
                    + "</Size><LastModified>" + object.getValue().written + "</LastModified></Contents>");
        }
        if (rest.size() > PAGE) {
            xml.append("<IsTruncated>true</IsTruncated><NextContinuationToken>"
                    + rest.get(PAGE).getKey() + "</NextContinuationToken>");
        }
        return xml.append("</ListBucketResult>").toString();
    }

    /** Answers with an error of S3, and returns true. */
    public static boolean refuse(HttpExchange exchange, int status, String code) throws IOException {
        return send(exchange, status, "<Error><Code>" + code + "</Code><Message>as the test wants</Message></Error>");
    }

    static boolean send(HttpExchange exchange, int status, String text) throws IOException {
        byte[] body = text.getBytes(UTF_8);
        exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
        if (body.length > 0) {
            exchange.getResponseBody().write(body);
        }
        return true;
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
