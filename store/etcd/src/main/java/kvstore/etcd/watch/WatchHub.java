package kvstore.etcd.watch;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import kvstore.etcd.mvcc.Budget;
import kvstore.etcd.mvcc.EtcdError;
import kvstore.etcd.mvcc.EtcdException;
import kvstore.etcd.mvcc.History;
import kvstore.etcd.mvcc.KeySpan;
import kvstore.etcd.mvcc.MvccKeys;
import kvstore.etcd.v3.Event;
import kvstore.net.link.LimitLog;
import kvstore.net.memory.Allowance;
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
    private final Allowance memory;
    private final LimitLog log;
    private final AtomicBoolean isScheduled = new AtomicBoolean();
    private volatile long subscribedBytes;

    /** Held while new revisions are read. Acquired before the hub's own lock. */
    private final Object dispatchLock = new Object();

    // Guarded by this.
    private final SpanIndex<Group> spans = new SpanIndex<>();
    private final Set<Runnable> awaitingAdvance = new HashSet<>();
    private final NavigableMap<Long, List<Event>> cache = new TreeMap<>();
    private long cachedBytes;

    /** The cache has all events from this revision up to {@link #revision}, with their previous values. */
    private long cachedFrom = 1;

    /** The last revision of which all subscriptions have been notified. Also read without the lock. */
    private volatile long revision;

    /** The latest result of {@link #cached}. Watches of one span are woken together, and need the same page. */
    private @Nullable Lookup lastLookup;

    /** During a scan of revisions that are too large to cache, the groups to wake afterwards. */
    private @Nullable Set<Group> matchedByScan;

    private record Lookup(KeySpan span, long from, History.Page page) {}

    /** The subscriptions of one span. */
    private static final class Group {
        private final Set<Subscription> members = new LinkedHashSet<>();
    }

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
     * @param memory the memory for all subscriptions
     */
    public WatchHub(Replica replica, Executor dispatcher, Allowance memory, LimitLog log) {
        this.replica = replica;
        this.dispatcher = dispatcher;
        this.memory = memory;
        this.log = log;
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
        if (!memory.tryTake(subscription.bytes())) {
            log.warn("an etcd watch was rejected, because the memory for watches is full: bytes={}", subscribedBytes);
            throw EtcdError.TOO_MANY_REQUESTS.exception();
        }
        boolean wasIdle = subscribedBytes == 0;
        subscribedBytes = subscribedBytes + subscription.bytes(); // first, so that no later revision is missed
        long applied = replica.revision();
        if (wasIdle) {
            skipTo(applied, List.of());
        }
        Group sameSpan = spans.computeIfAbsent(span, Group::new);
        sameSpan.members.add(subscription);
        if (matchedByScan != null) {
            matchedByScan.add(sameSpan); // the scan may have passed its keys
        }
        if (from <= Math.max(applied, revision)) {
            subscription.isBehind = true;
            listener.run();
        }
        return subscription;
    }

    public synchronized void unsubscribe(Subscription subscription) {
        Group sameSpan = spans.get(subscription.span);
        if (sameSpan != null && sameSpan.members.remove(subscription)) {
            subscribedBytes = subscribedBytes - subscription.bytes();
            memory.add(-subscription.bytes());
            if (sameSpan.members.isEmpty()) {
                spans.remove(subscription.span);
            }
        }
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

    /** As {@link #delivered}, for a subscription that is known to have more events, and needs no notification. */
    synchronized void deliveredPart(Subscription subscription, long through) {
        subscription.next = through + 1;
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

    /**
     * Call on the apply thread after each log entry or installed snapshot. Blocks only if a compaction has overtaken the
     * hub: its grace period is measured in log time, so on a follower with a backlog the next entry may delete events.
     */
    public void advanced() {
        if (subscribedBytes == 0) {
            return;
        }
        if (isOvertaken()) {
            dispatch();
        } else if (!isScheduled.getAndSet(true)) {
            dispatcher.execute(() -> {
                isScheduled.set(false);
                dispatch();
            });
        }
    }

    private boolean isOvertaken() {
        long next = revision + 1;
        try {
            return next < replica.revision() && next < replica.read(Budget.UNLIMITED, MvccKeys::compactRevision);
        } catch (IOException | RuntimeException e) {
            LOG.debug("cannot read the compaction revision", e); // the watches report a failing store
            return false;
        }
    }

    private void dispatch() {
        synchronized (dispatchLock) {
            for (long applied = replica.revision(); revision < applied; ) {
                long from = revision + 1;
                try {
                    dispatchPage(from);
                } catch (IOException | RuntimeException e) {
                    // A revision is compacted or unreadable. Each watch reads it and reports its own error.
                    LOG.debug("revisions {} to {} are not cached", from, applied, e);
                    skipAllTo(applied);
                }
            }
        }
    }

    private void dispatchPage(long from) throws IOException {
        try {
            publish(from, replica.read(new CacheBudget(), keys -> History.read(keys, KeySpan.ALL, from, true)));
        } catch (EtcdException e) {
            if (!e.is(EtcdError.TOO_LARGE)) {
                throw e;
            }
            dispatchUncached(from);
        }
    }

    /** Scans only the keys of the next revisions, and wakes the subscriptions that they concern. */
    private void dispatchUncached(long from) throws IOException {
        Set<Group> matched = new LinkedHashSet<>();
        setMatchedByScan(matched);
        try {
            long through = replica.read(
                    Budget.UNLIMITED, keys -> History.scanKeys(keys, from, (key, position) -> match(key, matched)));
            skipTo(through, matched);
        } finally {
            setMatchedByScan(null);
        }
    }

    private synchronized void setMatchedByScan(@Nullable Set<Group> matched) {
        matchedByScan = matched;
    }

    private synchronized void match(ByteString key, Set<Group> matched) {
        spans.forEachContaining(key, matched::add);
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
        Set<Group> matched = new LinkedHashSet<>();
        for (Event event : page.events()) {
            cache.computeIfAbsent(event.getKv().getModRevision(), first -> new ArrayList<>(1))
                    .add(event);
            cachedBytes += bytesOf(event);
            match(event.getKv().getKey(), matched);
        }
        while (cachedBytes > MAX_CACHED_BYTES) {
            Map.Entry<Long, List<Event>> oldest = cache.pollFirstEntry();
            cachedBytes -=
                    oldest.getValue().stream().mapToLong(WatchHub::bytesOf).sum();
            cachedFrom = oldest.getKey() + 1;
        }
        matched.forEach(group -> wake(group, page.through()));
        advanceTo(page.through());
    }

    private static long bytesOf(Event event) {
        return 3L * Budget.OBJECT_BYTES + event.getSerializedSize();
    }

    /** Advances without reading the events, so any subscription may have some. */
    private synchronized void skipAllTo(long target) {
        skipTo(target, spans.values());
    }

    /** Advances without caching the events, and wakes the subscriptions that may have some. */
    private synchronized void skipTo(long target, Iterable<Group> matched) {
        if (target > revision) {
            cache.clear();
            cachedBytes = 0;
            cachedFrom = target + 1;
            matched.forEach(group -> wake(group, target));
            advanceTo(target);
        }
    }

    private void wake(Group group, long through) {
        for (Subscription subscription : group.members) {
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
