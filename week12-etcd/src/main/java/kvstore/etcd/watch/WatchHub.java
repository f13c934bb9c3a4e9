package kvstore.etcd.watch;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import kvstore.etcd.mvcc.Budget;
import kvstore.etcd.mvcc.EtcdError;
import kvstore.etcd.mvcc.EtcdException;
import kvstore.etcd.mvcc.History;
import kvstore.etcd.mvcc.KeySpan;
import kvstore.etcd.v3.Event;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads each new revision once for all watches, caches its events, and notifies the subscriptions that it concerns.
 *
 * <p>A subscription has no queue, only the number of its next revision. A slow one therefore takes no memory and delays
 * no other: once its revision has left the cache, it reads from the store.
 *
 * <p>Thread-safe.
 */
public final class WatchHub {
    private static final Logger LOG = LoggerFactory.getLogger(WatchHub.class);

    private static final int MAX_CACHED_BYTES = 8 << 20;
    private static final int SUBSCRIPTION_BYTES = 512;

    private final Replica replica;
    private final Executor dispatcher;
    private final long maxSubscribedBytes;
    private final AtomicBoolean isScheduled = new AtomicBoolean();
    private volatile long subscribedBytes;

    // Guarded by this.
    private final Map<KeySpan, Set<Subscription>> singleKeys = new HashMap<>();
    private final Map<KeySpan, Set<Subscription>> ranges = new HashMap<>();
    private final Set<Runnable> awaitingAdvance = new HashSet<>();
    private final NavigableMap<Long, List<Event>> cache = new TreeMap<>();
    private long cachedBytes;

    /** The cache has all events from this revision up to {@link #revision}, with their previous values. */
    private long cachedFrom = 1;

    /** The last revision of which all subscriptions have been notified. */
    private long revision;

    /** The latest result of {@link #cached}. Watches of one span are woken together, and need the same page. */
    private @Nullable Lookup lastLookup;

    private record Lookup(KeySpan span, long from, History.Page page) {}

    /** A position in the history of a span. Its fields are guarded by the hub. */
    public static final class Subscription {
        private final KeySpan span;
        private final Runnable listener;

        /** No event before this revision is left to deliver. */
        private long next;

        /** If false, no event up to the hub's revision is left to deliver either. */
        private boolean isBehind;

        private Subscription(KeySpan span, long next, Runnable listener) {
            this.span = span;
            this.next = next;
            this.listener = listener;
        }

        private long bytes() {
            return (long) SUBSCRIPTION_BYTES + span.key().size() + span.end().size();
        }
    }

    /**
     * @param dispatcher runs one task at a time, and may block on the disk
     * @param maxSubscribedBytes the memory for all subscriptions
     */
    public WatchHub(Replica replica, Executor dispatcher, long maxSubscribedBytes) {
        this.replica = replica;
        this.dispatcher = dispatcher;
        this.maxSubscribedBytes = maxSubscribedBytes;
    }

    /**
     * Subscribes to the events of a span from a revision on.
     *
     * @param listener runs when the subscription may have events, and then not again until {@link #delivered} returns
     *     false. It must not block
     * @throws EtcdException if there are too many subscriptions
     */
    public synchronized Subscription subscribe(KeySpan span, long from, Runnable listener) {
        Subscription subscription = new Subscription(span, from, listener);
        if (subscribedBytes + subscription.bytes() > maxSubscribedBytes) {
            throw EtcdError.TOO_MANY_REQUESTS.exception();
        }
        boolean wasIdle = subscribedBytes == 0;
        subscribedBytes = subscribedBytes + subscription.bytes(); // first, so that no later revision is missed
        long applied = replica.revision();
        if (wasIdle) {
            skipTo(applied);
        }
        indexOf(span).computeIfAbsent(span, first -> new LinkedHashSet<>()).add(subscription);
        if (from <= Math.max(applied, revision)) {
            subscription.isBehind = true;
            listener.run();
        }
        return subscription;
    }

    public synchronized void unsubscribe(Subscription subscription) {
        Set<Subscription> sameSpan = indexOf(subscription.span).get(subscription.span);
        if (sameSpan != null && sameSpan.remove(subscription)) {
            subscribedBytes = subscribedBytes - subscription.bytes();
            if (sameSpan.isEmpty()) {
                indexOf(subscription.span).remove(subscription.span);
            }
        }
    }

    private Map<KeySpan, Set<Subscription>> indexOf(KeySpan span) {
        return span.isSingleKey() ? singleKeys : ranges;
    }

    /** Returns the first revision that a subscription may still need. */
    public synchronized long next(Subscription subscription) {
        return subscription.next;
    }

    /** Returns the next events of a subscription, or {@code null} if they must be read from the store. */
    synchronized History.@Nullable Page cached(Subscription subscription) {
        if (subscription.next < cachedFrom) {
            return null;
        }
        Lookup last = lastLookup;
        if (last == null || last.from != subscription.next || !last.span.equals(subscription.span)) {
            last = new Lookup(subscription.span, subscription.next, filterCache(subscription));
            lastLookup = last;
        }
        return last.page;
    }

    private History.Page filterCache(Subscription subscription) {
        List<Event> events = new ArrayList<>();
        long bytes = 0;
        for (Map.Entry<Long, List<Event>> next :
                cache.tailMap(subscription.next, true).entrySet()) {
            if (bytes >= History.PAGE_BYTES) {
                return new History.Page(events, next.getKey() - 1);
            }
            for (Event event : next.getValue()) {
                if (subscription.span.contains(event.getKv().getKey())) {
                    events.add(event);
                    bytes += event.getSerializedSize();
                }
            }
        }
        return new History.Page(events, Math.max(revision, subscription.next - 1));
    }

    /** Records that all events up to a revision were delivered, and returns whether there may be more. */
    public synchronized boolean delivered(Subscription subscription, long through) {
        subscription.next = through + 1;
        subscription.isBehind = through < revision;
        return subscription.isBehind;
    }

    /**
     * Returns the revision up to which the subscriptions have delivered all events and beyond which they have delivered
     * none, if there is one and it is at least {@code minRevision}.
     *
     * @param retry otherwise runs once, after the next revision
     */
    synchronized OptionalLong progress(Iterable<Subscription> subscriptions, long minRevision, Runnable retry) {
        boolean isReached = revision >= minRevision;
        for (Subscription subscription : subscriptions) {
            isReached &= !subscription.isBehind && subscription.next <= revision + 1;
        }
        if (!isReached) {
            awaitingAdvance.add(retry);
        }
        return isReached ? OptionalLong.of(revision) : OptionalLong.empty();
    }

    /** Cancels a retry of {@link #progress}. */
    synchronized void forget(Runnable retry) {
        awaitingAdvance.remove(retry);
    }

    /** Call after the replica has applied a log entry or installed a snapshot. Does not block. */
    public void advanced() {
        if (subscribedBytes > 0 && !isScheduled.getAndSet(true)) {
            dispatcher.execute(this::dispatch);
        }
    }

    private void dispatch() {
        isScheduled.set(false);
        for (long applied = replica.revision(); dispatched() < applied; ) {
            long from = dispatched() + 1;
            try {
                publish(from, replica.read(new CacheBudget(), keys -> History.read(keys, KeySpan.ALL, from, true)));
            } catch (IOException | RuntimeException e) {
                // A revision is compacted or too large to cache. Each watch reads it and reports its own error.
                LOG.debug("revisions {} to {} are not cached", from, applied, e);
                skipTo(applied);
            }
        }
    }

    private synchronized long dispatched() {
        return revision;
    }

    private static final class CacheBudget implements Budget {
        private long held;

        @Override
        public void hold(long bytes) {
            held += bytes;
            if (held > MAX_CACHED_BYTES / 2) {
                throw EtcdError.TOO_LARGE.exception();
            }
        }
    }

    private synchronized void publish(long from, History.Page page) {
        if (from != revision + 1) {
            return; // the hub was idle, and a new subscription has made it skip ahead
        }
        NavigableSet<ByteString> changed = new TreeSet<>(KeySpan.KEY_ORDER);
        for (Event event : page.events()) {
            cache.computeIfAbsent(event.getKv().getModRevision(), first -> new ArrayList<>(1))
                    .add(event);
            cachedBytes += bytesOf(event);
            changed.add(event.getKv().getKey());
        }
        while (cachedBytes > MAX_CACHED_BYTES) {
            Map.Entry<Long, List<Event>> oldest = cache.pollFirstEntry();
            cachedBytes -=
                    oldest.getValue().stream().mapToLong(WatchHub::bytesOf).sum();
            cachedFrom = oldest.getKey() + 1;
        }
        for (ByteString key : changed) {
            wake(singleKeys.getOrDefault(KeySpan.only(key), Set.of()), page.through());
        }
        ranges.forEach((span, subscriptions) -> {
            ByteString first = changed.ceiling(span.key());
            if (first != null && span.contains(first)) {
                wake(subscriptions, page.through());
            }
        });
        advanceTo(page.through());
    }

    private static long bytesOf(Event event) {
        return 3L * Budget.OBJECT_BYTES + event.getSerializedSize();
    }

    /** Advances without reading the events, so any subscription may have some. */
    private synchronized void skipTo(long target) {
        if (target > revision) {
            cache.clear();
            cachedBytes = 0;
            cachedFrom = target + 1;
            singleKeys.values().forEach(subscriptions -> wake(subscriptions, target));
            ranges.values().forEach(subscriptions -> wake(subscriptions, target));
            advanceTo(target);
        }
    }

    private void wake(Set<Subscription> subscriptions, long through) {
        for (Subscription subscription : subscriptions) {
            if (!subscription.isBehind && subscription.next <= through) {
                subscription.next = Math.max(subscription.next, revision + 1);
                subscription.isBehind = true;
                subscription.listener.run();
            }
        }
    }

    private void advanceTo(long target) {
        revision = target;
        lastLookup = null;
        awaitingAdvance.forEach(Runnable::run);
        awaitingAdvance.clear();
    }
}
