package kvstore.net.redis;

import com.google.protobuf.ByteString;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.Executor;
import kvstore.net.Claim;
import org.jspecify.annotations.Nullable;

/**
 * The keys that follow the last pages of {@code SCAN}s, so that most pages need no worker, snapshot or seek. It retains no
 * snapshot, and discards all keys at least once a second.
 *
 * <p>Redis guarantees that a scan sees every change made before its first page; it may miss later ones. Scans share their
 * cursors, so the start of any scan begins a new <i>generation</i>, and only keys that were read in it are used. Every
 * running scan has then started before their snapshot. This does not hold if a scan can start on another server.
 *
 * <p>Redis also never returns a key that was deleted before the page was requested. So a write through this server ends
 * the generation too.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class ScanReadAhead {
    /** The memory limit for the keys of one scan. */
    static final int MAX_BYTES = 64 << 10;

    private static final int MAX_SCANS = 32;

    /** The next page of a scan, and the user whose permission to read its prefix was checked. */
    record Page(long position, ByteString prefix, Claim claim) {}

    /**
     * Consecutive keys, from the first key of a page.
     *
     * @param isLast whether the prefix has no further key
     * @param used how many keys the earlier pages have taken from the same read
     * @param generation its value before the snapshot was taken
     */
    record Keys(List<ByteString> keys, boolean isLast, int used, long generation) {
        boolean fills(long count) {
            return isLast || keys.size() > count;
        }

        Keys after(int count) {
            return new Keys(keys.subList(count, keys.size()), isLast, used + count, generation);
        }
    }

    private final Executor later;
    private final SequencedMap<Page, Keys> pages = new LinkedHashMap<>();
    private long generation;
    private boolean isDiscardDue;

    /** Set without the lock, so that writers do not contend. */
    private volatile boolean isStale;

    /** @param later runs a task a second later */
    ScanReadAhead(Executor later) {
        this.later = later;
    }

    synchronized long generation() {
        return generation;
    }

    /** Begins a new generation. Call before reading the first page of a scan. */
    synchronized void discard() {
        generation++;
        pages.clear();
    }

    /** Call after a write may have been applied, and before its reply. */
    void markStale() {
        if (!isStale) {
            isStale = true;
        }
    }

    /** Begins a new generation if there was a write since the last call, and returns whether it did. */
    synchronized boolean discardIfStale() {
        if (!isStale) {
            return false;
        }
        isStale = false;
        discard();
        return true;
    }

    synchronized @Nullable Keys take(Page page) {
        return pages.remove(page);
    }

    synchronized void put(Page page, Keys keys) {
        if (keys.generation != generation) {
            return;
        }
        pages.putLast(page, keys);
        if (pages.size() > MAX_SCANS) {
            pages.pollFirstEntry();
        }
        if (!isDiscardDue) {
            isDiscardDue = true;
            later.execute(this::expire);
        }
    }

    private synchronized void expire() {
        isDiscardDue = false;
        discard();
    }
}
