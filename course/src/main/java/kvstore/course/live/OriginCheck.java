package kvstore.course.live;

import com.sun.net.httpserver.Headers;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Protection against DNS rebinding and cross-site requests. The server listens only on loopback, but any page in the
 * user's browser can still reach it: through its own host name resolving to 127.0.0.1, which the {@code Host} check
 * rejects, or with a cross-origin request, which the {@code Origin} and {@code Sec-Fetch-Site} checks reject.
 */
final class OriginCheck {
    private static final int DEFAULT_PORT = 80;

    private final List<String> hosts;

    /** @param port the server's port; browsers omit port 80 from {@code Host} and {@code Origin} */
    OriginCheck(int port) {
        List<String> names = List.of("127.0.0.1", "localhost", "[::1]");
        Stream<String> withPort = names.stream().map(name -> name + ":" + port);
        this.hosts = Stream.concat(port == DEFAULT_PORT ? names.stream() : Stream.empty(), withPort)
                .toList();
    }

    /** Returns the reason for rejecting a request, or empty if it is allowed. */
    Optional<String> refusal(Headers headers) {
        String host = only(headers, "Host");
        if (host == null || !hosts.contains(host)) {
            return Optional.of("this server answers to " + hosts.get(0) + " and " + hosts.get(1) + " only");
        }
        String origin = headers.containsKey("Origin") ? only(headers, "Origin") : "http://" + host;
        if (origin == null || !origin.equals("http://" + host)) {
            return Optional.of("requests from other pages are refused");
        }
        String site = headers.containsKey("Sec-Fetch-Site") ? only(headers, "Sec-Fetch-Site") : "same-origin";
        if (site == null || !(site.equals("same-origin") || site.equals("none"))) {
            return Optional.of("requests from other sites are refused");
        }
        return Optional.empty();
    }

    /** Returns a header's value, or {@code null} unless the header occurs exactly once. */
    private static @Nullable String only(Headers headers, String name) {
        List<String> values = headers.getOrDefault(name, List.of());
        return values.size() == 1 ? values.get(0) : null;
    }
}
