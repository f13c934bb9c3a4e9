package kvstore.net.watches;

import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import kvstore.net.WatchReceiver;
import kvstore.net.link.Failures;
import kvstore.net.memory.CursorMemory;
import kvstore.net.memory.Leases;
import kvstore.net.memory.MemoryBudget;
import kvstore.net.v1.Event;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.WatchReply;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Streams a snapshot of the watched entries at the client's pace. If the client stops reading, the snapshot is released
 * after a timeout, or sooner if memory is short, because it pins old data; the transfer then restarts.
 *
 * <p>Only the first page can be read again if its cursor's buffers do not fit, because a later one would restart the
 * transfer. Later pages wait in advance for as much as the earlier ones suggest.
 *
 * <p><b>Threads.</b> Runs on threads that may block on disk I/O.
 */
final class CurrentEntries {
    private static final Logger LOG = LoggerFactory.getLogger(CurrentEntries.class);
    private static final int PAGE_BYTES = 64 << 10;
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final int MAX_PAUSE_DOUBLINGS = 5;
    private static final Leases LEASES = new Leases(MemoryBudget.OF_PROCESS);

    private final WatchedEntries entries;
    private final WatchedKeys keys;
    private final WatchReceiver client;
    private final Executor readers;
    private final LongConsumer onEnd;
    private final CursorMemory buffers = new CursorMemory(LEASES.forWork(), LEASES.budget());

    private @Nullable VersionedEntries open;
    private Runnable endHold = () -> {};
    private boolean over;
    private boolean awaitsMemory;
    private int evictions;
    private long resumeNanos = System.nanoTime();
    private volatile long lastPageNanos = System.nanoTime();

    /** @param onEnd receives the snapshot's revision once all entries have been sent */
    CurrentEntries(
            WatchedEntries entries, WatchedKeys keys, WatchReceiver client, Executor readers, LongConsumer onEnd) {
        this.entries = entries;
        this.keys = keys;
        this.client = client;
        this.readers = readers;
        this.onEnd = onEnd;
        buffers.lease().makeUrgent(); // it may wait with an open snapshot
    }

    /** Sends pages while the client is ready. */
    void proceed() {
        proceed(false);
    }

    private void proceed(boolean isGranted) {
        try {
            if (isGranted) {
                sendGrantedPage();
            }
            for (boolean isReady = true; isReady; ) {
                isReady = sendPageIfReady();
            }
        } catch (IOException | RuntimeException e) {
            close();
            client.fail(Failures.of(Reason.UNAVAILABLE, "the entries could not be read here: " + e.getMessage()));
        }
    }

    /** Holds the lock for one page only, so that a fast client does not delay an eviction. */
    private synchronized boolean sendPageIfReady() throws IOException {
        boolean isReady = !over && !awaitsMemory && client.isReady() && System.nanoTime() - resumeNanos >= 0;
        if (isReady && buffers.lease().tryHold(buffers.nextBlockBytes())) {
            sendPage();
        } else if (isReady) {
            awaitMemory(buffers.nextBlockBytes());
        }
        return isReady;
    }

    /** The client was ready before the wait. Now it may not seem so, because this grant has filled the pool. */
    private synchronized void sendGrantedPage() throws IOException {
        awaitsMemory = false;
        if (!over) {
            sendPage();
        }
    }

    private void awaitMemory(long bytes) {
        awaitsMemory = true;
        buffers.lease().await(bytes, () -> readers.execute(() -> proceed(true)));
    }

    private void sendPage() throws IOException {
        WatchReply.Builder page = WatchReply.newBuilder();
        long revision;
        try {
            revision = buffers.read(open == null, () -> fill(page));
        } catch (CursorMemory.Shortage _) {
            closeView();
            awaitMemory(buffers.retryBytes());
            return;
        }
        lastPageNanos = System.nanoTime();
        if (page.getReady()) {
            end(page, revision);
        } else {
            client.send(page.build());
            buffers.lease().hold(0);
        }
    }

    /** Adds entries to a page, marks the last one as ready, and returns the snapshot's revision. */
    private long fill(WatchReply.Builder page) throws IOException {
        VersionedEntries current = open;
        if (current == null) {
            current = entries.read(keys.range());
            open = current;
            endHold = client.holdSnapshot(this::evict);
            page.setReset(true);
        }
        int bytes = 0;
        Event event = current.next();
        while (event != null) {
            bytes += event.getSerializedSize();
            page.addEvents(event);
            event = bytes < PAGE_BYTES ? current.next() : null;
        }
        page.setReady(bytes < PAGE_BYTES);
        return current.revision();
    }

    private void end(WatchReply.Builder lastPage, long revision) {
        close();
        client.send(
                lastPage.setCursor(Watches.cursor(entries.group(), revision)).build());
        onEnd.accept(revision);
    }

    /** Backs off, because many watches that restarted at once would keep evicting each other. */
    private synchronized void evict() {
        closeView();
        resumeNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(1L << Math.min(evictions++, MAX_PAUSE_DOUBLINGS));
    }

    /**
     * Resumes after an eviction, and releases the snapshot if the client has been idle for too long. The transfer then
     * restarts when the client reads again. Call periodically.
     */
    void keepHouse() {
        proceed();
        if (System.nanoTime() - lastPageNanos > TIMEOUT_NANOS) {
            closeView();
        }
    }

    /** Cancels the transfer. */
    synchronized void close() {
        over = true;
        buffers.close();
        closeView();
    }

    private synchronized void closeView() {
        VersionedEntries view = open;
        open = null;
        buffers.cursorClosed();
        endHold.run();
        try (view) {
            return;
        } catch (IOException | RuntimeException e) {
            LOG.warn("a watch was not closed properly; the store may keep old files until it is opened again", e);
        }
    }
}
