package kvstore.raft.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.WriteBatch;
import kvstore.raft.Effect;
import kvstore.raft.Entry;
import kvstore.raft.Snapshot;
import kvstore.raft.Stored;
import org.jspecify.annotations.Nullable;

/**
 * Persists a node's term, vote, log and snapshot in a dedicated key-value store, which must be opened with {@link
 * kvstore.Durability#SYNC}. Each save is one batch, so it is durable on return (the store's promise P1) and atomic
 * (P3). The keys are:
 *
 * <pre>
 * entry 00000000000000000017    a log entry
 * snapshot
 * term                          the current term, as text
 * vote                          a node's name; absent if the node has not voted
 * </pre>
 */
public final class LogStore implements Storage {
    private static final byte[] TERM = "term".getBytes(UTF_8);
    private static final byte[] VOTE = "vote".getBytes(UTF_8);
    private static final byte[] SNAPSHOT = "snapshot".getBytes(UTF_8);
    private static final String ENTRY = "entry ";

    private final KeyValueStore store;

    // The indexes of the stored entries, which save needs in order to delete them.
    private long firstIndex;
    private long lastIndex;

    /**
     * Opens the log in a store, initializing it if the store is empty.
     *
     * @param members the members of a new cluster, or empty if the node will join a cluster; used only if the store is
     *     empty
     */
    public LogStore(KeyValueStore store, Collection<String> members) throws IOException {
        this.store = store;
        if (store.get(SNAPSHOT) == null) {
            store.write(new WriteBatch()
                    .put(TERM, "0".getBytes(UTF_8))
                    .put(SNAPSHOT, Encoding.encode(Snapshot.first(members))));
        }
    }

    @Override
    public Stored load() throws IOException {
        // exercise week7/persist
        List<Entry> entries = new ArrayList<>();
        try (Cursor cursor = store.scan(KeyRange.prefix(ENTRY.getBytes(UTF_8)))) {
            while (cursor.next()) {
                entries.add(Encoding.entry(cursor.value()));
            }
        }
        long term = Long.parseLong(new String(required(TERM), UTF_8));
        byte[] vote = store.get(VOTE);
        return finishLoading(term, vote == null ? null : new String(vote, UTF_8), entries);
        // exercise ends
    }

    /** Sets {@code firstIndex} and {@code lastIndex}, and adds the snapshot (week 8) that precedes the entries. */
    private Stored finishLoading(long term, @Nullable String vote, List<Entry> entries) throws IOException {
        Snapshot snapshot = Encoding.snapshot(required(SNAPSHOT));
        firstIndex = snapshot.index() + 1;
        lastIndex = snapshot.index() + entries.size();
        return new Stored(term, vote, snapshot, entries);
    }

    private byte[] required(byte[] key) throws IOException {
        byte @Nullable [] value = store.get(key);
        if (value == null) {
            throw new IOException("this store has no Raft log: missing key=" + new String(key, UTF_8));
        }
        return value;
    }

    @Override
    public void save(Effect.Save save) throws IOException {
        // exercise week7/persist
        WriteBatch batch = new WriteBatch().put(TERM, Long.toString(save.term()).getBytes(UTF_8));
        if (save.vote() == null) {
            batch.delete(VOTE);
        } else {
            batch.put(VOTE, save.vote().getBytes(UTF_8));
        }
        for (long index = save.from(); index <= lastIndex; index++) {
            batch.delete(key(index));
        }
        for (Entry entry : save.entries()) {
            batch.put(key(entry.index()), Encoding.encode(entry));
        }
        lastIndex = save.from() + save.entries().size() - 1;
        includeSnapshot(save, batch);
        store.write(batch);
        // exercise ends
    }

    /** If the save has a snapshot (week 8), adds it to the batch, and deletes the entries that it replaces. */
    private void includeSnapshot(Effect.Save save, WriteBatch batch) {
        if (save.snapshot() != null) {
            batch.put(SNAPSHOT, Encoding.encode(save.snapshot()));
            for (; firstIndex <= save.snapshot().index(); firstIndex++) {
                batch.delete(key(firstIndex));
            }
        }
    }

    private static byte[] key(long index) {
        return String.format(Locale.ROOT, "%s%020d", ENTRY, index).getBytes(UTF_8);
    }
}
