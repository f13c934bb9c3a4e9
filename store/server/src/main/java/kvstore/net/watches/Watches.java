package kvstore.net.watches;

import java.io.Closeable;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import kvstore.net.WatchReceiver;
import kvstore.net.link.Callbacks;
import kvstore.net.link.Failures;
import kvstore.net.link.Workers;
import kvstore.net.v1.Event;
import kvstore.net.v1.Failure;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.GroupRevision;
import kvstore.net.v1.WatchCursor;
import kvstore.net.v1.WatchReply;
import kvstore.net.v1.WatchRequest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Dispatches change events to watchers asynchronously, so that writers never wait.
 *
 * <p>Delivery to a slow client pauses until it is ready, and the client then catches up from the {@link RecentChanges}.
 * If the history does not reach back far enough, the watch is reset and receives all current entries.
 *
 * <p><b>Threads.</b> One dedicated thread does everything except reading entries from the store.
 */
public final class Watches implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(Watches.class);
    private static final int REVISIONS_AT_ONCE = 1_000;
    private static final int PAGE_BYTES = 64 << 10;
    private static final long LOOK_MILLIS = 1_000;

    /** How often an idle watch receives a progress cursor from which it can resume. */
    private static final long CURSOR_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final WatchedEntries entries;
    private final int maxKeyBytes;
    private final Executor readers;
    private final ScheduledThreadPoolExecutor thread =
            new ScheduledThreadPoolExecutor(1, Workers.named("kvstore-watch"));
    private final WatchIndex watchers = new WatchIndex();

    /** Live watchers have received all changes up to this revision. */
    private long told;

    private boolean looking;
    private boolean keepsHouse;

    /**
     * Creates a dispatcher without watchers.
     *
     * @param maxKeyBytes the maximum key length of the source
     * @param readers threads that may block on disk I/O
     */
    public Watches(WatchedEntries entries, int maxKeyBytes, Executor readers) {
        this.entries = entries;
        this.maxKeyBytes = maxKeyBytes;
        this.readers = readers;
    }

    /** Submits a task to the dispatcher thread. Returns false after {@link #close}. */
    private boolean execute(Runnable work) {
        try {
            thread.execute(guarded(work));
            return true;
        } catch (RejectedExecutionException closed) {
            return false;
        }
    }

    /**
     * Wraps a task so that an exception fails all watches instead of silently stalling them. Their clients resume on
     * another node.
     */
    private Runnable guarded(Runnable work) {
        return () -> {
            try {
                work.run();
            } catch (RuntimeException e) {
                LOG.warn("notifying watchers failed", e);
                endAll();
            }
        };
    }

    static WatchCursor cursor(String group, long revision) {
        return WatchCursor.newBuilder()
                .addRevisions(GroupRevision.newBuilder().setGroup(group).setRevision(revision))
                .build();
    }

    /**
     * Starts a watch.
     *
     * @param slots the number of slots that the client expects the source to own. If some move to another shard, the
     *     client must restart the watch
     */
    public WatchReceiver.Source watch(WatchRequest request, int slots, WatchReceiver client) {
        Watcher watcher = new Watcher(
                WatchedKeys.of(request, maxKeyBytes),
                slots,
                client,
                ready -> execute(() -> proceed(ready)),
                gone -> execute(() -> remove(gone)));
        if (!execute(() -> add(watcher, request))) {
            client.fail(ended());
        }
        return watcher;
    }

    private void add(Watcher watcher, WatchRequest request) {
        if (sentElsewhere(watcher)) {
            return;
        }
        watchers.add(watcher);
        // Not before the first watch, because most replicas of a sharded cluster have none.
        if (!keepsHouse && !thread.isShutdown()) {
            keepsHouse = true;
            var _ = thread.scheduleWithFixedDelay(
                    guarded(this::keepHouse), LOOK_MILLIS, LOOK_MILLIS, TimeUnit.MILLISECONDS);
        }
        if (!looking) {
            told = entries.changes().last();
            look();
        }
        OptionalLong known = request.getAfter().getRevisionsList().stream()
                .filter(position -> position.getGroup().equals(entries.group()))
                .mapToLong(GroupRevision::getRevision)
                .findFirst();
        if (known.isPresent()) {
            watcher.fallBehind(known.getAsLong());
            catchUp(watcher);
        } else if (request.getOnlyNew() && !request.hasAfter()) {
            watcher.follow(told);
            watcher.send(reply(told).build());
        } else {
            restart(watcher);
        }
    }

    private void remove(Watcher watcher) {
        watchers.remove(watcher);
        CurrentEntries current = watcher.entries();
        if (current != null) {
            try {
                readers.execute(current::close);
            } catch (RejectedExecutionException closed) {
                current.close(); // closing, so blocking this thread is harmless
            }
        }
    }

    private WatchReply.Builder reply(long revision) {
        return WatchReply.newBuilder().setCursor(cursor(entries.group(), revision));
    }

    /** Dispatches new changes and, while there are watchers, reschedules itself for the next change. */
    private void look() {
        if (!watchers.isEmpty()) {
            CompletableFuture<?> next = entries.next(); // before reading the changes, so that none is missed
            tell();
            looking = true;
            Callbacks.whenDone(next, (more, failure) -> execute(() -> lookAgain(failure == null)));
        }
    }

    private void lookAgain(boolean goesOn) {
        looking = false;
        if (goesOn) {
            look();
        } else {
            endAll();
        }
    }

    private void tell() {
        RecentChanges changes = entries.changes();
        Optional<List<Revision>> notification = changes.after(told, REVISIONS_AT_ONCE);
        while (notification.isPresent() && !notification.get().isEmpty()) {
            for (Revision revision : notification.get()) {
                watchers.watchedOf(revision).forEach(keys -> tell(keys, revision));
                told = revision.number();
            }
            notification = changes.after(told, REVISIONS_AT_ONCE);
        }
        if (notification.isEmpty()) { // a gap in the history, as after installing a snapshot
            long before = told;
            told = changes.last();
            watchers.all().stream().filter(Watcher::isLive).forEach(watcher -> {
                watcher.fallBehind(before);
                catchUp(watcher);
            });
        }
    }

    private void tell(WatchedKeys keys, Revision revision) {
        WatchReply reply =
                reply(revision.number()).addAllEvents(keys.eventsOf(revision)).build();
        for (Watcher watcher : watchers.of(keys)) {
            if (!watcher.isLive() || watcher.position() >= revision.number()) {
                continue;
            }
            if (watcher.client().isReady()) {
                watcher.send(reply);
            } else {
                watcher.fallBehind(revision.number() - 1);
            }
        }
    }

    /** Resumes delivery to a client that is ready again. */
    private void proceed(Watcher watcher) {
        CurrentEntries current = watcher.entries();
        if (current != null) {
            readers.execute(current::proceed);
        } else if (!watcher.isLive()) {
            catchUp(watcher);
        }
    }

    /** Sends one page of missed events, then yields to other watchers. */
    private void catchUp(Watcher watcher) {
        if (watcher.isLive() || watcher.entries() != null || !watcher.client().isReady()) {
            return;
        }
        Optional<List<Revision>> missed = entries.changes().after(watcher.position(), REVISIONS_AT_ONCE);
        if (missed.isEmpty()) {
            restart(watcher);
            return;
        }
        long reached = sendMissed(watcher, missed.get());
        if (reached < told) {
            watcher.fallBehind(reached);
            execute(() -> catchUp(watcher));
        } else {
            watcher.follow(reached);
        }
    }

    /** Sends one page, and returns the revision that the client has then reached. */
    private long sendMissed(Watcher watcher, List<Revision> missed) {
        long reached = watcher.position();
        WatchReply.Builder page = WatchReply.newBuilder();
        int bytes = 0;
        for (Revision revision : missed) {
            for (Event event : watcher.keys().eventsOf(revision)) {
                page.addEvents(event);
                bytes += event.getSerializedSize();
            }
            reached = revision.number();
            if (bytes > PAGE_BYTES) {
                break;
            }
        }
        watcher.send(page.setCursor(cursor(entries.group(), reached)).build());
        return reached;
    }

    private void restart(Watcher watcher) {
        CurrentEntries current = new CurrentEntries(
                entries,
                watcher.keys(),
                watcher.client(),
                readers,
                revision -> execute(() -> {
                    watcher.fallBehind(revision);
                    catchUp(watcher);
                }));
        watcher.restart(current);
        readers.execute(current::proceed);
    }

    private void keepHouse() {
        if (watchers.isEmpty()) {
            return;
        }
        watchers.all().forEach(this::sentElsewhere);
        WatchReply howFar = reply(told).build();
        for (Watcher watcher : watchers.all()) {
            CurrentEntries current = watcher.entries();
            if (current != null) {
                readers.execute(current::keepHouse);
            } else if (knowsWhatNeverWas(watcher)) {
                restart(watcher);
            } else if (watcher.isLive()
                    && watcher.position() <= told
                    && watcher.idleNanos() > CURSOR_NANOS
                    && watcher.client().isReady()) {
                watcher.send(howFar);
            }
        }
    }

    /**
     * Whether a client has seen revisions that no longer exist. A client may briefly be ahead of a lagging node. If it
     * is still ahead once the node has everything committed before the watch started, the data was replaced by an older
     * state.
     */
    private boolean knowsWhatNeverWas(Watcher watcher) {
        return watcher.position() > entries.changes().last() && entries.hasAllFrom(watcher.ageNanos());
    }

    /** Fails the watch if the source can no longer serve it, and returns whether it did. */
    private boolean sentElsewhere(Watcher watcher) {
        Failure refusal = entries.refusal(watcher.slots());
        if (refusal != null) {
            watcher.client().fail(refusal);
        }
        return refusal != null;
    }

    private static Failure ended() {
        return Failures.of(Reason.UNAVAILABLE, "this server no longer serves this watch; connect to another server");
    }

    private void endAll() {
        watchers.all().forEach(watcher -> watcher.client().fail(ended()));
    }

    /**
     * Fails all watches so that their clients move to another server. The connections may stay open if only this
     * replica is leaving the node.
     */
    @Override
    public void close() {
        execute(() -> {
            endAll();
            List.copyOf(watchers.all()).forEach(this::remove);
        });
        thread.shutdown();
    }
}
