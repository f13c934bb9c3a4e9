package kvstore.net.watches;

import com.google.protobuf.ByteString;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import kvstore.base.MemoryPlan;
import kvstore.net.v1.Write;
import org.jspecify.annotations.Nullable;

/**
 * The in-memory history of a store's recent changes, for watches. Every node of a cluster keeps one, so a watch can
 * resume on any node.
 *
 * <p>Changes are stored serialized in a few large arrays. As objects, they would live just long enough to cause garbage
 * collection pauses.
 *
 * <p><b>Threads.</b> One writer; concurrent readers.
 */
public final class RecentChanges {
    /** The history budget of a process; smaller if the heap is small. */
    public static final long MAX_BYTES = MemoryPlan.OF_PROCESS.watchHistoryBytes();

    private static final ChangesMemory OF_PROCESS = new ChangesMemory(MAX_BYTES);

    private static final long MAX_MILLIS = TimeUnit.MINUTES.toMillis(10);

    private final ChangesMemory memory;

    /** Oldest first. Their revisions are consecutive and end at {@link #last}. */
    private final Deque<RevisionArray> arrays = new ArrayDeque<>();

    private long last;

    /** @param revision the store's current revision; the history starts after it */
    public RecentChanges(long revision, long maxBytes) {
        this(revision, new ChangesMemory(maxBytes));
    }

    RecentChanges(long revision, ChangesMemory memory) {
        this.last = revision;
        this.memory = memory;
    }

    /** Creates a history that shares the {@link #MAX_BYTES} budget with the other stores of this process. */
    public static RecentChanges sharingMemory(long revision) {
        return new RecentChanges(revision, OF_PROCESS);
    }

    /** A change to record: a write, or the expiry of a key. */
    public record Made(long revision, @Nullable Write write, ByteString expired) {
        public static Made by(long revision, Write write) {
            return new Made(revision, write, ByteString.EMPTY);
        }

        public static Made byExpiry(long revision, ByteString key) {
            return new Made(revision, null, key);
        }
    }

    /**
     * Adds the newest changes.
     *
     * @param made changes with consecutive revisions
     */
    public void add(List<Made> made, long clockMillis) {
        for (RevisionArray full : append(made, clockMillis)) {
            memory.count(this, full);
        }
    }

    /** Returns the arrays that have become full. */
    private synchronized List<RevisionArray> append(List<Made> made, long clockMillis) {
        List<RevisionArray> full = new ArrayList<>();
        for (Made next : made) {
            RevisionArray newest = arrays.peekLast();
            if (newest == null || !newest.add(next, clockMillis)) {
                arrays.add(RevisionArray.beginningWith(next, clockMillis));
                if (newest != null) {
                    full.add(newest);
                }
            }
            last = next.revision();
        }
        while (!arrays.isEmpty() && clockMillis - arrays.element().lastMillis() > MAX_MILLIS) {
            arrays.remove();
        }
        return full;
    }

    synchronized void forgetUpTo(long revision) {
        while (!arrays.isEmpty() && arrays.element().last() <= revision) {
            arrays.remove();
        }
    }

    /** The last revision. */
    public synchronized long last() {
        return last;
    }

    /**
     * Returns the changes after a revision in order, or an empty optional if some have been evicted.
     *
     * @param most the maximum number of revisions
     */
    public synchronized Optional<List<Revision>> after(long revision, int most) {
        List<Revision> found = new ArrayList<>();
        long next = revision + 1;
        for (RevisionArray array : arrays) {
            while (array.has(next) && found.size() < most) {
                found.add(array.get(next++));
            }
        }
        return found.isEmpty() && next <= last ? Optional.empty() : Optional.of(found);
    }
}
