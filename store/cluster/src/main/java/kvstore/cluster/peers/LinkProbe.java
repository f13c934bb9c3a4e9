package kvstore.cluster.peers;

import java.io.Closeable;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLException;
import kvstore.cluster.contacts.Echo;
import kvstore.cluster.v1.LinkFault;
import kvstore.cluster.v1.LinkFault.Cause;
import kvstore.net.Address;
import kvstore.net.link.Encryption;
import kvstore.net.link.Sockets;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The periodic test of one port of another node. Each attempt connects, exchanges a small message, and then a large
 * one; the step that fails identifies the cause. A fault is reported only if it persists, and one success clears it.
 *
 * <p><b>Threads.</b> One thread at a time calls {@link #runIfDue} and {@link #close}. Any thread may read the results.
 */
final class LinkProbe implements Closeable {
    /** How long attempts must fail before a fault is reported. */
    static final Duration MIN_FAULT_DURATION = Duration.ofSeconds(8);

    private static final Logger LOG = LoggerFactory.getLogger(LinkProbe.class);
    private static final int MIN_FAILURES = 3;
    private static final Duration RAFT_INTERVAL = Duration.ofSeconds(5);

    /** Longer, because a gRPC server needs more CPU time to accept a connection. */
    private static final Duration CLIENT_INTERVAL = Duration.ofSeconds(10);

    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

    /** Slightly less than the time after which the peer closes a connection whose TLS handshake has stalled. */
    private static final Duration STALLED_HANDSHAKE = Duration.ofMillis(1_800);

    /** An occasional reconnection reveals certificates that are no longer accepted. */
    private static final int ATTEMPTS_PER_CONNECTION = 60;

    private final LinkFault link;
    private final Echo echo;
    private final Duration connectTimeout;
    private final LongSupplier nanoTime;

    private CompletableFuture<Void> running = CompletableFuture.completedFuture(null);
    private long startedNanos;
    private long attempts;
    private long failingSinceNanos;
    private volatile int failures;
    private volatile boolean failing;
    private volatile boolean losesLargePackets;
    private volatile @Nullable LinkFault fault;

    /** @param link the nodes, port and address to report */
    LinkProbe(LinkFault link, Echo echo, Duration connectTimeout, LongSupplier nanoTime) {
        this.link = link;
        this.echo = echo;
        this.connectTimeout = connectTimeout;
        this.nanoTime = nanoTime;
        this.startedNanos = nanoTime.getAsLong(); // the first attempt is delayed, so it does not slow a node's startup
    }

    /** Starts an attempt on a thread that may block, unless the previous one is recent or still in progress. */
    void runIfDue(Executor executor) {
        long now = nanoTime.getAsLong();
        Duration interval = link.getPort() == LinkFault.Port.RAFT ? RAFT_INTERVAL : CLIENT_INTERVAL;
        if (running.isDone() && now - startedNanos >= (failing ? RETRY_INTERVAL : interval).toNanos()) {
            startedNanos = now;
            running = CompletableFuture.runAsync(this::attempt, executor);
        }
    }

    /** Always connects anew, as a vote request does: a stateful firewall may block only new connections. */
    private void attempt() {
        if (++attempts % ATTEMPTS_PER_CONNECTION == 0) {
            disconnect();
        }
        Cause ofTimeout = Cause.CONNECT_TIMEOUT;
        try {
            try (Socket fresh = Sockets.connect(Address.parse(link.getAddress()), connectTimeout)) {
                ofTimeout = Cause.NO_RESPONSE;
                echo.exchangeSmall(fresh);
            }
            ofTimeout = Cause.LARGE_PACKETS;
            exchangeLarge();
            failures = 0;
            failing = false;
            losesLargePackets = false;
            fault = null;
        } catch (IOException | RuntimeException e) {
            disconnect();
            recordFailure(causeOf(e, ofTimeout), Encryption.explain(e).orElse(String.valueOf(e.getMessage())));
        }
    }

    /** Reports a stall as a timeout even if the peer gives up first, which would look like a TLS failure. */
    private void exchangeLarge() throws IOException {
        long beforeNanos = nanoTime.getAsLong();
        try {
            echo.exchangeLarge();
        } catch (IOException e) {
            if (nanoTime.getAsLong() - beforeNanos < STALLED_HANDSHAKE.toNanos()
                    || e.getCause() instanceof CertificateException) {
                throw e;
            }
            IOException timeout = new SocketTimeoutException(e.getMessage());
            timeout.initCause(e);
            throw timeout;
        }
    }

    private void recordFailure(Cause cause, String detail) {
        int previous = failures; // only one attempt runs at a time
        failures = previous + 1;
        if (previous == 0) {
            failingSinceNanos = startedNanos;
        }
        failing = true;
        if (cause == Cause.LARGE_PACKETS) {
            losesLargePackets = true; // later attempts may already fail in the TLS handshake
        }
        if (failures >= MIN_FAILURES && nanoTime.getAsLong() - failingSinceNanos >= MIN_FAULT_DURATION.toNanos()) {
            fault = link.toBuilder().setCause(cause).setDetail(detail).build();
        }
    }

    private static Cause causeOf(Exception failure, Cause ofTimeout) {
        return switch (failure.getCause() instanceof SocketTimeoutException timeout ? timeout : failure) {
            case SocketTimeoutException _ -> ofTimeout;
            case UnknownHostException _ -> Cause.UNRESOLVED;
            case ConnectException _ -> Cause.REFUSED;
            case NoRouteToHostException _ -> Cause.NO_ROUTE;
            case SSLException _ -> Cause.TLS;
            default -> Encryption.explain(failure).isPresent() ? Cause.TLS : Cause.OTHER;
        };
    }

    /** Returns whether the last attempt failed, even if that is not yet reported as a fault. */
    boolean isFailing() {
        return failing;
    }

    /** Needs two failures, by when the other nodes have probed their own links too. */
    boolean losesLargePackets() {
        return losesLargePackets && failures > 1;
    }

    LinkFault.Port port() {
        return link.getPort();
    }

    Optional<LinkFault> fault() {
        return Optional.ofNullable(fault);
    }

    private void disconnect() {
        try {
            echo.close();
        } catch (IOException e) {
            LOG.debug("cannot close the connection of a probe", e);
        }
    }

    /** Closes the connection, as soon as no attempt is in progress. */
    @Override
    public void close() {
        running = running.whenComplete((result, failure) -> disconnect());
    }
}
