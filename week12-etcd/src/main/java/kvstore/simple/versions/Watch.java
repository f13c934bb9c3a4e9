package kvstore.simple.versions;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import kvstore.KeyRange;
import kvstore.simple.KeyValue;

/**
 * A resumable stream of the changes to a range of keys. Its only state is a position in the history, so a slow client
 * costs no memory, and a new watch at that position continues the stream, even after a restart. Not thread-safe.
 *
 * <p>Invariant: the caller has received every change to the range up to {@code position}, and no later one.
 */
public final class Watch {
    /** The most revisions that one call of the store may read, because it blocks all writes. */
    static final int PAGE_REVISIONS = 32;

    private final VersionedStore store;
    private final KeyRange range;
    private long position;

    /** @param after the revision whose state the caller already has; the watch begins with the next one */
    public Watch(VersionedStore store, KeyRange range, long after) {
        this.store = store;
        this.range = range;
        this.position = after;
    }

    /** Returns the revision after which a new watch must resume. */
    public long position() {
        return position;
    }

    /**
     * Returns the next revisions that change the range, each with only its changes to the range. Returns fewer than
     * {@code limit} only at the end of the history, and does not wait there. If it throws, no change is skipped.
     *
     * @throws CompactedRevisionException if the history after the position is no longer complete
     */
    public List<Revision> poll(int limit) throws IOException {
        // exercise week12/simple-watch
        List<Revision> found = new ArrayList<>();
        long reached = position;
        while (found.size() < limit) {
            List<Revision> page = store.changesAfter(reached, PAGE_REVISIONS);
            if (page.isEmpty()) {
                break;
            }
            for (int i = 0; i < page.size() && found.size() < limit; i++) {
                Revision revision = page.get(i);
                List<KeyValue> changes = revision.changes().stream()
                        .filter(change -> range.contains(change.key()))
                        .toList();
                if (!changes.isEmpty()) {
                    found.add(new Revision(revision.number(), changes));
                }
                reached = revision.number();
            }
        }
        position = reached; // only now: if a later page had failed, the caller would not have received the earlier ones
        return found;
        // exercise ends
    }
}
