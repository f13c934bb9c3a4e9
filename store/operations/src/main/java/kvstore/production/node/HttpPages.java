package kvstore.production.node;

import java.io.Closeable;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import kvstore.cluster.node.NodeControl;
import kvstore.net.Audit;
import kvstore.net.Caller;
import kvstore.net.Claim;
import kvstore.net.Guard;
import kvstore.net.Protection;
import kvstore.net.RefusedException;
import kvstore.net.http.PageServer;
import kvstore.net.http.PageServer.Page;
import kvstore.net.link.Workers;
import kvstore.net.v1.Failure.Reason;
import kvstore.production.metrics.MetricsPage;
import org.jspecify.annotations.Nullable;

/**
 * A node's HTTP endpoints.
 *
 * <p>{@code /livez} reports only that the process responds. If it depended on a leader or on free disk space, a
 * supervisor would restart nodes that only need to wait. {@code /readyz} reports whether the node should receive client
 * traffic.
 */
final class HttpPages implements PageServer.Pages, Closeable {
    private static final int OK = 200;
    private static final int UNAUTHORIZED = 401;
    private static final int NOT_FOUND = 404;
    private static final int BAD_REQUEST = 400;
    private static final int UNAVAILABLE = 503;
    private static final String STARTING = "the node is starting, or has not joined the cluster yet";

    private final ExecutorService maker = Executors.newSingleThreadExecutor(Workers.named("kvstore-metrics"));
    private final Protection protection;

    /** Null until the node has started. */
    private volatile @Nullable Started started;

    // Confined to the maker thread.
    private @Nullable MetricsPage metrics;

    private record Started(NodeControl node, Supplier<MetricsPage> newMetrics) {}

    HttpPages(Protection protection) {
        this.protection = protection;
    }

    /** Enables {@code /readyz} and {@code /metrics}, which return 503 until this call. */
    void attach(NodeControl node, Supplier<MetricsPage> newMetrics) {
        started = new Started(node, newMetrics);
    }

    @Override
    public CompletableFuture<Page> at(String path, Caller caller) {
        if (caller.claim() instanceof Claim.Invalid invalid) {
            Audit.refusal(caller, "HTTP", invalid.reason());
            return now(BAD_REQUEST, invalid.reason());
        }
        Started running = started;
        return switch (path) {
            case "/livez" -> now(OK, "ok");
            case "/readyz" ->
                running == null
                        ? now(UNAVAILABLE, STARTING)
                        : running.node()
                                .notReady()
                                .map(why -> now(UNAVAILABLE, why))
                                .orElseGet(() -> now(OK, "ok"));
            case "/metrics" -> running == null ? now(UNAVAILABLE, STARTING) : metricsFor(caller, running);
            default -> now(NOT_FOUND, "there are /metrics, /livez and /readyz");
        };
    }

    private CompletableFuture<Page> metricsFor(Caller caller, Started running) {
        try {
            protection.admit(caller, Guard.LOGIN);
            return CompletableFuture.supplyAsync(() -> metrics(running), maker);
        } catch (RefusedException e) {
            Audit.refusal(caller, "/metrics", String.valueOf(e.getMessage()));
            // Alerts must fire during an outage, and /readyz reveals the same without a login.
            return e.reason() == Reason.UNAVAILABLE
                    ? CompletableFuture.supplyAsync(() -> MetricsPage.healthOnly(running.node()), maker)
                    : now(UNAUTHORIZED, String.valueOf(e.getMessage()));
        }
    }

    private Page metrics(Started running) {
        if (metrics == null) {
            metrics = running.newMetrics().get();
        }
        try {
            return metrics.make();
        } catch (IOException e) {
            throw new CompletionException(e);
        }
    }

    private static CompletableFuture<Page> now(int status, String line) {
        return CompletableFuture.completedFuture(Page.of(status, line));
    }

    @Override
    public void close() {
        maker.shutdown();
    }
}
