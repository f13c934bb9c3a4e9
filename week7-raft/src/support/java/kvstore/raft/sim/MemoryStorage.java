package kvstore.raft.sim;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import kvstore.raft.Effect;
import kvstore.raft.Entry;
import kvstore.raft.Members;
import kvstore.raft.Snapshot;
import kvstore.raft.Stored;
import kvstore.raft.store.Storage;
import org.jspecify.annotations.Nullable;

/** In-memory storage with atomic saves. Can simulate a full disk, which fails the next save. */
final class MemoryStorage implements Storage {
    private final List<Entry> entries = new ArrayList<>();
    private Snapshot snapshot;
    private long term;
    private @Nullable String vote;
    private boolean full;

    MemoryStorage(Snapshot first) {
        this.snapshot = first;
    }

    boolean isFull() {
        return full;
    }

    void setFull(boolean full) {
        this.full = full;
    }

    @Override
    public Stored load() {
        return Decoded.stored(new Stored(term, vote, snapshot, entries));
    }

    @Override
    public void save(Effect.Save save) throws IOException {
        if (full) {
            throw new IOException("the disk is full");
        }
        term = save.term();
        vote = save.vote();
        int from = Math.toIntExact(save.from() - snapshot.index() - 1);
        if (from < entries.size()) {
            entries.subList(from, entries.size()).clear();
        }
        entries.addAll(save.entries());
        if (save.snapshot() != null) {
            long replaced = Math.min(save.snapshot().index() - snapshot.index(), entries.size());
            entries.subList(0, Math.toIntExact(replaced)).clear();
            snapshot = save.snapshot();
        }
    }

    long lastIndex() {
        return snapshot.index() + entries.size();
    }

    /** Returns the latest persisted membership. */
    Members members() {
        for (int i = entries.size() - 1; i >= 0; i--) {
            Members members = entries.get(i).members();
            if (members != null) {
                return members;
            }
        }
        return snapshot.members();
    }

    /** Returns the term of an entry, or 0 if it precedes the snapshot's last entry. */
    long termAt(long index) {
        int place = Math.toIntExact(index - snapshot.index() - 1);
        return place >= 0 ? entries.get(place).term() : place == -1 ? snapshot.term() : 0;
    }

    /** Returns whether an entry is persisted, in either the log or the snapshot. */
    boolean has(long index, long entryTerm) {
        int place = Math.toIntExact(index - snapshot.index() - 1);
        return place < 0 || (place < entries.size() && entries.get(place).term() == entryTerm);
    }
}
