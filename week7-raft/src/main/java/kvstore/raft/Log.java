package kvstore.raft;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A node's in-memory Raft log: a snapshot and the entries after it. Tracks which changes are not yet persisted. */
public final class Log {
    private static final long NONE = Long.MAX_VALUE;

    private final Consumer<Rule> because;
    private final List<Entry> entries = new ArrayList<>();

    /** Membership configurations by the index of their entry. The first one is the snapshot's. */
    private final TreeMap<Long, Members> members = new TreeMap<>();

    private Snapshot snapshot;
    private long changedFrom = NONE;
    private @Nullable Snapshot unsavedSnapshot;

    Log(Stored stored, Consumer<Rule> because) {
        this.because = because;
        this.snapshot = stored.snapshot();
        members.put(snapshot.index(), snapshot.members());
        stored.entries().forEach(this::append);
        changedFrom = NONE; // the loaded entries are already persisted
    }

    /** Returns the log of a persistent state, for a driver that mirrors a node's saves. */
    public static Log of(Stored stored) {
        return new Log(stored, rule -> {});
    }

    /** Returns the log after a save. It may be this object, modified. */
    public Log after(Effect.Save save) {
        if (save.from() <= lastIndex()) {
            truncate(save.from());
        }
        Snapshot newer = save.snapshot();
        Log log = this;
        if (newer != null) {
            log = of(new Stored(0, null, newer, from(Math.min(newer.index(), lastIndex()) + 1, Integer.MAX_VALUE)));
        }
        save.entries().forEach(log::append);
        return log;
    }

    /** Returns the snapshot, which replaces the entries up to {@link Snapshot#index}. */
    public Snapshot snapshot() {
        return snapshot;
    }

    /** Returns the index of the last entry, or the snapshot's index if there are no entries. */
    public long lastIndex() {
        return snapshot.index() + entries.size();
    }

    /** Returns the term at {@link #lastIndex}. */
    public long lastTerm() {
        return termAt(lastIndex());
    }

    /** Returns the term at an index, which must not be less than the snapshot's index. */
    public long termAt(long index) {
        return index == snapshot.index() ? snapshot.term() : get(index).term();
    }

    /** Returns the entry at an index after the snapshot. */
    public Entry get(long index) {
        return entries.get(position(index));
    }

    /** Returns up to {@code most} entries, starting at an index after the snapshot. */
    public List<Entry> from(long index, int most) {
        int position = position(index);
        return List.copyOf(entries.subList(position, (int) Math.min((long) position + most, entries.size())));
    }

    /**
     * Returns whether the log contains an entry with this index and term. Always true for an index in the snapshot,
     * because those entries are committed and thus identical on every leader.
     */
    public boolean has(long index, long term) {
        return index <= snapshot.index() || (index <= lastIndex() && termAt(index) == term);
    }

    /** Returns the latest membership configuration in the log, whether or not it is committed. */
    public Members members() {
        return membersAt(lastIndex());
    }

    /** Returns the index of the latest membership configuration. */
    public long membersIndex() {
        return members.lastKey();
    }

    /** Returns the membership configuration in effect at an index. */
    Members membersAt(long index) {
        return Objects.requireNonNull(members.floorEntry(index)).getValue();
    }

    void append(Entry entry) {
        changedFrom = Math.min(changedFrom, entry.index());
        entries.add(entry);
        if (entry.members() != null) {
            because.accept(Rule.LAST_MEMBERS); // takes effect immediately, before the entry is committed
            members.put(entry.index(), entry.members());
        }
    }

    /** Deletes the entry at an index and all later entries. */
    void truncate(long from) {
        changedFrom = Math.min(changedFrom, from);
        entries.subList(position(from), entries.size()).clear();
        // exercise week8/members
        members.tailMap(from).clear(); // a deleted entry's configuration no longer applies
        // exercise ends
    }

    /** Replaces the entries that a newer snapshot covers with that snapshot. */
    void replaceBeginning(Snapshot newer) {
        // exercise week8/snapshot
        if (has(newer.index(), newer.term())) {
            entries.subList(0, position(newer.index() + 1)).clear();
        } else {
            because.accept(Rule.ENTRIES_BEHIND);
            changedFrom = newer.index() + 1;
            entries.clear();
        }
        snapshot = newer;
        unsavedSnapshot = newer;
        members.keySet().removeIf(index -> index < newer.index() || index > lastIndex());
        members.put(newer.index(), newer.members());
        // exercise ends
    }

    boolean isChanged() {
        return changedFrom != NONE || unsavedSnapshot != null;
    }

    /** Returns the changes that are not yet persisted, and marks them as persisted. */
    Effect.Save changes(long term, @Nullable String vote) {
        long from = Math.max(Math.min(changedFrom, lastIndex() + 1), snapshot.index() + 1);
        Effect.Save save = new Effect.Save(term, vote, from, from(from, Integer.MAX_VALUE), unsavedSnapshot);
        changedFrom = NONE;
        unsavedSnapshot = null;
        return save;
    }

    private int position(long index) {
        return Math.toIntExact(index - snapshot.index() - 1);
    }
}
