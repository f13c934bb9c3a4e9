package kvstore.net.client;

import com.google.protobuf.ByteString;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import kvstore.StoreStats;
import kvstore.internal.TransactionCounters;
import kvstore.net.Address;
import kvstore.net.Slots;
import kvstore.net.link.ClientLoop;
import kvstore.net.v1.Reply;
import org.jspecify.annotations.Nullable;

/**
 * Client-side routing. Requests stay with one server until it fails or its routing hint names a faster one.
 *
 * <p>In a sharded cluster, hints apply to slot ranges, and keys without a hint go to the current server. Any server can
 * handle any request, so a wrong route only adds latency.
 *
 * <p><b>Threads.</b> Any.
 */
public final class Route implements Closeable, TransactionCounters.Owner {
    private final TransactionCounters transactionCounters = new TransactionCounters();
    private final List<Address> given;
    private final HandshakeState greeting;
    private final ListedServers listed;
    private final Duration timeout;

    /** Keeps the network threads running between connections. */
    private final ClientLoop loop = ClientLoop.acquire();

    // Guarded by this.
    private final Map<Address, Subchannel> subchannels = new LinkedHashMap<>();
    private boolean closed;
    /** The server from the latest routing hint. Its address may be newer than the last handshake. */
    private @Nullable Address followed;

    // Written under the lock.
    private volatile Subchannel current;

    /** Written under the lock. {@code null} until a hint names slots, so that unsharded clients skip hashing keys. */
    private volatile @Nullable SlotRoutes divided;

    /** @param given the seed addresses; servers may advertise more */
    public Route(List<Address> given, HandshakeState greeting, Duration timeout) {
        this.given = given;
        this.greeting = greeting;
        this.timeout = timeout;
        this.listed = new ListedServers(given);
        this.current = new Subchannel(given.get(0), greeting, listed, timeout);
        subchannels.put(given.get(0), current);
    }

    /** Rejects a list whose running servers have different stores; see {@link ListedServers#compare}. */
    void compareServers() throws IOException {
        if (given.size() > 1) {
            listed.compare(FirstConnection.probe(given, greeting, timeout));
        }
    }

    /** Returns the retry timeout, which is also the response timeout for gets and writes. */
    public Duration patience() {
        return timeout;
    }

    /** Returns the end of a retry timeout that starts now. */
    long retryDeadlineNanos() {
        return System.nanoTime() + timeout.toNanos();
    }

    /** Returns the subchannel for requests without a key. */
    public Subchannel current() {
        return current;
    }

    /**
     * Returns the subchannel for a request.
     *
     * @param key the request's first key, or {@code null} if it has none
     */
    Subchannel to(@Nullable ByteString key) {
        SlotRoutes known = divided;
        Subchannel named = known == null || key == null ? null : known.of(key);
        return named == null ? current : named;
    }

    /** Records a failure, and switches to another server if there is one. */
    public void failed(Subchannel subchannel) {
        subchannel.failed();
        synchronized (this) {
            if (divided != null) {
                divided.forget(subchannel);
            }
            if (current != subchannel || closed) {
                return;
            }
            current = addresses().stream()
                    .map(this::subchannel)
                    .min(Comparator.comparing(Subchannel::isReachable)
                            .reversed()
                            .thenComparingLong(Subchannel::pauseNanos))
                    .orElse(subchannel);
        }
    }

    /**
     * Handles an {@code UNAVAILABLE} reply. In a sharded cluster, one shard may lack a leader while the others work, so
     * the routes of other slots to this server are kept.
     *
     * @return whether the cluster is sharded; if not, the caller should report the server as {@link #failed}
     */
    boolean refused(Subchannel subchannel, @Nullable ByteString key) {
        if (divided == null) {
            return false;
        }
        synchronized (this) {
            if (divided != null && key != null) {
                divided.forget(subchannel, key);
            }
            if (current == subchannel && !closed) {
                current = any();
            }
        }
        return true;
    }

    /** Returns a random subchannel, preferring healthy ones, for operations that any server can handle. */
    public synchronized Subchannel any() {
        List<Subchannel> all = addresses().stream().map(this::subchannel).toList();
        List<Subchannel> ready = all.stream()
                .filter(subchannel -> subchannel.isReachable() && subchannel.pauseNanos() == 0)
                .toList();
        List<Subchannel> chosen = ready.isEmpty() ? all : ready;
        return chosen.get(ThreadLocalRandom.current().nextInt(chosen.size()));
    }

    private Set<Address> addresses() {
        Set<Address> addresses = new LinkedHashSet<>(given);
        addresses.addAll(greeting.addresses());
        if (followed != null) {
            addresses.add(followed);
        }
        return addresses;
    }

    /** Follows the routing hint in a reply. If that server fails, {@link #failed} switches again. */
    public void follow(Reply reply) {
        if (!reply.getSoonerAt().isEmpty()) {
            follow(Address.parse(reply.getSoonerAt()), reply.getFirstSlot(), reply.getSlots());
        }
    }

    private synchronized void follow(Address address, int firstSlot, int slots) {
        followed = address;
        Subchannel subchannel = subchannel(address);
        if (closed || subchannel.pauseNanos() > 0 || !subchannel.isReachable()) {
            return;
        }
        if (slots == 0 || slots == Slots.COUNT) {
            current = subchannel;
            divided = null;
            return;
        }
        if (divided == null) {
            divided = new SlotRoutes();
        }
        divided.set(firstSlot, slots, subchannel);
    }

    @Override
    public TransactionCounters transactionCounters() {
        return transactionCounters;
    }

    /** Returns the statistics in a reply, with this client's transaction counters. */
    public StoreStats stats(Reply reply) {
        return transactionCounters.replaceIn(ReplyDecoder.stats(reply));
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            subchannels.values().forEach(Subchannel::close);
        }
        loop.releaseAndAwaitStop(); // outside the lock, which the callbacks of failing requests need
    }

    private Subchannel subchannel(Address address) {
        return subchannels.computeIfAbsent(address, missing -> new Subchannel(missing, greeting, listed, timeout));
    }
}
