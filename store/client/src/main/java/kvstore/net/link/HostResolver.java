package kvstore.net.link;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import kvstore.io.internal.BackgroundThreads;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Resolves the hosts of outgoing connections, and falls back to a name's last known addresses while DNS fails.
 *
 * <p>Every call looks the name up, so changes are followed as soon as the JVM's own cache expires. Lookups cannot be
 * interrupted, so they run in the background, at most one per name.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class HostResolver {
    /** Shared by all transports, so that each can use the addresses that another has found. */
    public static final HostResolver SYSTEM = new HostResolver(name -> List.of(InetAddress.getAllByName(name)));

    static final int MAX_NAMES = 4096;

    private static final Pattern LITERAL = Pattern.compile("\\d+(\\.\\d+){3}|.*:.*");
    private static final Pattern LINK_LOCAL = Pattern.compile("(?i)fe[89ab]\\p{XDigit}:.*");
    private static final Executor LOOKUPS = BackgroundThreads.named("kv-dns");

    private final NameService service;

    /** Least recently used first. Guarded by this. */
    private final Map<String, Name> names = new LinkedHashMap<>(16, 0.75f, true);

    /** A blocking lookup that returns at least one address. */
    @FunctionalInterface
    interface NameService {
        List<InetAddress> lookUp(String name) throws UnknownHostException;
    }

    HostResolver(NameService service) {
        this.service = service;
    }

    static boolean isLiteral(String host) {
        return LITERAL.matcher(host).matches();
    }

    /**
     * Removes the scope, such as {@code %eth0}, from an IPv6 address that is not link-local. The scope names an
     * interface that other machines may not have. Releases up to 0.5.0 advertised and stored it.
     */
    public static String withoutScope(String host) {
        int scope = host.indexOf('%');
        return scope < 0 || !isLiteral(host) || LINK_LOCAL.matcher(host).matches() ? host : host.substring(0, scope);
    }

    /**
     * Returns the addresses of a host.
     *
     * @param fallbackDelay how long a lookup may run before the last known addresses are returned
     * @param timeout how long to wait if there are none
     * @throws UnknownHostException if the name does not resolve in time, and has never resolved
     */
    List<InetAddress> resolve(String host, Duration fallbackDelay, Duration timeout) throws IOException {
        if (isLiteral(host)) {
            return List.of(InetAddress.getByName(withoutScope(host)));
        }
        try {
            return name(host).resolve(fallbackDelay, timeout);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while resolving " + host);
        }
    }

    /** Returns the current or last known address of a host, for a blocking socket. */
    InetSocketAddress socketAddress(String host, int port, Duration timeout) throws IOException {
        return new InetSocketAddress(
                resolve(host, Timeouts.DNS_FALLBACK_TO_NODE, timeout).get(0), port);
    }

    /** Looks a host up in the background, so that a later failover to it does not depend on DNS. */
    public void prefetch(String host) {
        if (!isLiteral(host)) {
            name(host).startLookup();
        }
    }

    /** Describes the failure of a host's latest lookup, if it failed or is overdue. Never blocks. */
    public Optional<String> problem(String host) {
        return isLiteral(host) ? Optional.empty() : name(host).problem();
    }

    private synchronized Name name(String host) {
        Name name = names.computeIfAbsent(host, Name::new);
        if (names.size() > MAX_NAMES) {
            names.remove(names.keySet().iterator().next());
        }
        return name;
    }

    /** The state of one name, guarded by its monitor. */
    private final class Name {
        private final String host;
        private List<InetAddress> known = List.of();
        private @Nullable Exception failure;
        private long started;
        private long finished;
        private long startNanos;

        Name(String host) {
            this.host = host;
        }

        synchronized List<InetAddress> resolve(Duration fallbackDelay, Duration timeout)
                throws UnknownHostException, InterruptedException {
            startLookup();
            long awaited = started;
            long deadline =
                    known.isEmpty() ? System.nanoTime() + timeout.toNanos() : startNanos + fallbackDelay.toNanos();
            while (finished < awaited && deadline - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
            }
            if (known.isEmpty()) {
                UnknownHostException unknown = new UnknownHostException(describe());
                unknown.initCause(failure);
                throw unknown;
            }
            return known;
        }

        synchronized void startLookup() {
            if (started == finished) {
                LOOKUPS.execute(this::lookUp);
                started++;
                startNanos = System.nanoTime();
            }
        }

        private void lookUp() {
            try {
                if (succeeded(service.lookUp(host))) {
                    LoggerFactory.getLogger(HostResolver.class).info("the name {} resolves again", host);
                }
            } catch (UnknownHostException | RuntimeException e) {
                if (failed(e)) {
                    LoggerFactory.getLogger(HostResolver.class).warn("{}; check DNS", describe());
                }
            } finally {
                finish();
            }
        }

        /** Returns whether this ends a fallback. */
        private synchronized boolean succeeded(List<InetAddress> addresses) {
            boolean wasStale = failure != null && !known.isEmpty();
            known = addresses;
            failure = null;
            return wasStale;
        }

        /** Returns whether this begins a fallback. */
        private synchronized boolean failed(Exception e) {
            boolean wasCurrent = failure == null && !known.isEmpty();
            failure = e;
            return wasCurrent;
        }

        private synchronized void finish() {
            finished++;
            notifyAll();
        }

        synchronized Optional<String> problem() {
            boolean overdue = finished < started && System.nanoTime() - startNanos > Timeouts.DNS_FALLBACK.toNanos();
            return failure != null || overdue ? Optional.of(describe()) : Optional.empty();
        }

        private synchronized String describe() {
            return "the name " + host + " does not resolve" + (failure == null ? " in time" : "")
                    + (known.isEmpty()
                            ? ""
                            : ", so its last known address is used: "
                                    + known.get(0).getHostAddress());
        }
    }
}
