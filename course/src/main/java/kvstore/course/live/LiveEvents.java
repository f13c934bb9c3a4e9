package kvstore.course.live;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import kvstore.watch.StoreEvent;
import kvstore.watch.StoreListener;

/**
 * Records a store's recent events and the background work in progress. Briefly delays the start of background work so
 * that it is visible in the view.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class LiveEvents implements StoreListener {
    private static final int KEPT = 200;
    static final String FLUSH = "flush";
    static final String COMPACTION = "compaction";
    private static final String NEW_LOG = "new log";

    private static final String TROUBLE = "trouble";

    private final long opened = System.nanoTime();
    private final Deque<LiveEvent> last = new ArrayDeque<>();
    private final Map<String, BackgroundTask> inProgress = new LinkedHashMap<>();
    private long count;
    private Duration hold = Duration.ZERO;
    private boolean released;

    @Override
    public synchronized void happened(StoreEvent event) {
        String text = EventText.of(event);
        remember(kind(event), text);
        switch (event) {
            case StoreEvent.FlushBegun begun -> begins(new BackgroundTask(FLUSH, begun.log(), List.of(), text));
            case StoreEvent.CompactionBegun begun -> begins(new BackgroundTask(COMPACTION, -1, begun.tables(), text));
            case StoreEvent.LogRewriteBegun _ -> begins(new BackgroundTask(NEW_LOG, -1, List.of(), text));
            case StoreEvent.FlushEnded _ -> inProgress.remove(FLUSH);
            case StoreEvent.CompactionEnded _ -> inProgress.remove(COMPACTION);
            case StoreEvent.LogRewriteEnded _ -> inProgress.remove(NEW_LOG);
            case StoreEvent.WorkGivenUp givenUp -> inProgress.remove(givenUp.work());
            default -> {}
        }
    }

    /** Adds a change of the files of an engine that is observed at the disk. */
    synchronized void filesChanged(String text) {
        remember("files", text);
    }

    /** Adds an event that the store does not report itself. */
    synchronized void add(String kind, String text) {
        remember(kind, text);
    }

    /** Adds a message that is not a store event to the event list. */
    synchronized void note(String text) {
        remember(TROUBLE, text);
    }

    private void remember(String kind, String text) {
        if (last.size() == KEPT) {
            last.removeFirst();
        }
        count++;
        last.addLast(new LiveEvent(count, (System.nanoTime() - opened) / 1_000_000, kind, text));
    }

    private static String kind(StoreEvent event) {
        String name = event.getClass().getSimpleName();
        if (name.startsWith("Flush") || name.startsWith("Memtable")) {
            return FLUSH;
        }
        if (name.startsWith("Compaction") || name.startsWith("Tables")) {
            return COMPACTION;
        }
        return name.startsWith("Log") ? "log" : TROUBLE;
    }

    private void begins(BackgroundTask work) {
        inProgress.put(work.kind(), work);
        long until = System.nanoTime() + hold.toNanos();
        boolean interrupted = false;
        for (long left = hold.toNanos(); left > 0 && !released && !hold.isZero(); left = until - System.nanoTime()) {
            try {
                wait(1 + left / 1_000_000);
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Sets the delay for background work that starts from now on. Zero also resumes any delayed work. */
    synchronized void holdFor(Duration duration) {
        hold = duration;
        notifyAll();
    }

    /** Permanently disables the delays, before the store is closed. */
    synchronized void release() {
        released = true;
        notifyAll();
    }

    /** Returns the number of events so far. */
    synchronized long count() {
        return count;
    }

    /** Returns the recent events, oldest first. */
    synchronized List<LiveEvent> last() {
        return new ArrayList<>(last);
    }

    synchronized List<BackgroundTask> inProgress() {
        return new ArrayList<>(inProgress.values());
    }
}
