package kvstore.etcd.server;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import kvstore.cluster.requests.ExtensionHost;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import kvstore.etcd.server.Access.TokenFormat;
import kvstore.net.Address;

/**
 * A cache of the members' client URLs, and of the releases behind them. Neither is part of the replicated membership.
 *
 * <p>Health checks skip a member without a URL. An unreachable member whose URL is unknown is therefore listed with port
 * 0, where every connection fails. A guessed port could belong to a healthy member on the same host.
 *
 * <p>Thread-safe.
 */
final class ClientUrls {
    private static final long REFRESH_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long DISCOVERY_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** The release that may be a member, and takes only HTTP Basic credentials as a token. */
    private static final String UNSIGNED_RELEASE = "0.8.0";

    private final ExtensionHost host;
    private final Executor threads;

    /** The last known URL of each member, by ID; empty for one that responds, but does not serve etcd clients. */
    private final Map<String, String> urls = new ConcurrentHashMap<>();

    /** The newest format that each member's last known release accepts, by ID. */
    private final Map<String, TokenFormat> formats = new ConcurrentHashMap<>();

    private volatile boolean hasQueried;

    // Guarded by this.
    private CompletableFuture<?> refresh = CompletableFuture.completedFuture(true);
    private long refreshedNanos = System.nanoTime() - REFRESH_NANOS;

    /** Confined to the thread that calls {@link #discover}. */
    private long discoveredNanos = System.nanoTime();

    /** @param threads may block */
    ClientUrls(ExtensionHost host, Executor threads) {
        this.host = host;
        this.threads = threads;
    }

    List<String> of(Member member, String scheme) {
        String url = urls.get(member.getId());
        if (url == null) {
            return List.of(scheme + "://"
                    + new Address(Address.parse(member.getAddress()).host(), 0));
        }
        return url.isEmpty() ? List.of() : List.of(url);
    }

    /** Queries the members. Callers share a recent query, because it may wait for unreachable nodes. */
    synchronized CompletableFuture<?> refresh() {
        if (refresh.isDone() && System.nanoTime() - refreshedNanos >= REFRESH_NANOS) {
            refreshedNanos = System.nanoTime();
            refresh = CompletableFuture.runAsync(this::query, threads);
        }
        return refresh.copy().completeOnTimeout(null, 1, TimeUnit.SECONDS);
    }

    /**
     * Returns the newest token format that all members accept, as far as is known. Clients spread their calls over the
     * nodes, and give up a watch whose token is rejected. Only the first answers wait for a query.
     */
    CompletableFuture<TokenFormat> commonTokenFormat() {
        CompletableFuture<?> query = refresh();
        return hasQueried ? CompletableFuture.completedFuture(oldestFormat()) : query.thenApply(_ -> oldestFormat());
    }

    private TokenFormat oldestFormat() {
        return host.members().stream()
                .map(member -> formats.getOrDefault(member.getId(), TokenFormat.SHORT))
                .min(Comparator.naturalOrder())
                .orElse(TokenFormat.SHORT);
    }

    /** Learns missing URLs while their members are still alive, and the end of an upgrade. Call periodically; blocks. */
    void discover() {
        if (System.nanoTime() - discoveredNanos >= DISCOVERY_NANOS
                && (oldestFormat() != TokenFormat.SHORT
                        || host.members().stream()
                                .anyMatch(member ->
                                        urls.getOrDefault(member.getId(), "").isEmpty()))) {
            query();
            discoveredNanos = System.nanoTime();
        }
    }

    private void query() {
        Map<String, NodeStatus> statuses = host.statuses(this::note);
        urls.entrySet().removeIf(url -> url.getValue().isEmpty() && !statuses.containsKey(url.getKey()));
        hasQueried = true;
    }

    void note(NodeStatus status) {
        urls.put(status.getNode(), status.getEtcdUrl());
        formats.put(status.getNode(), formatOf(status));
    }

    private static TokenFormat formatOf(NodeStatus status) {
        if (status.getEtcdUrl().isEmpty() || status.getAcceptsShortTokens()) {
            return TokenFormat.SHORT;
        }
        return UNSIGNED_RELEASE.equals(status.getSoftware()) ? TokenFormat.PASSWORD : TokenFormat.WITH_CHAIN;
    }
}
