package kvstore.twophase;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import kvstore.ConflictException;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.WriteBatch;
import org.jspecify.annotations.Nullable;

/**
 * One shard in two-phase commit. All of its state is in its store, so its locks survive a restart.
 *
 * <p><b>Format.</b> {@code data/KEY} holds a committed value. While a transaction is prepared, {@code lock/KEY} holds
 * its ID, and {@code intent/ID/KEY} the new value.
 */
public final class Participant {
    private static final String DATA = "data/";
    private static final String LOCK = "lock/";

    private final KeyValueStore store;

    /** @param store must fsync each write, and have no other writer */
    public Participant(KeyValueStore store) {
        this.store = store;
    }

    /**
     * Returns the committed value of a key, or {@code null} if it is absent.
     *
     * @throws ConflictException if the key is locked, because its transaction may have committed already
     */
    public synchronized @Nullable String get(String key) throws IOException {
        if (isLocked(key)) {
            throw new ConflictException(KeyRange.only(bytes(key)));
        }
        return committedValue(key);
    }

    /**
     * Votes on this shard's part of a transaction. A yes is a durable promise that the part can be committed later.
     *
     * @return false if a key is locked or lacks its expected value; nothing was written
     */
    public synchronized boolean prepare(UUID id, List<Change> part) throws IOException {
        // exercise week11/prepare
        WriteBatch batch = new WriteBatch();
        for (Change change : part) {
            if (isLocked(change.key()) || !Objects.equals(committedValue(change.key()), change.expected())) {
                return false;
            }
            addLockAndIntent(batch, id, change);
        }
        store.write(batch);
        return true;
        // exercise ends
    }

    private boolean isLocked(String key) throws IOException {
        return store.get(bytes(LOCK + key)) != null;
    }

    private @Nullable String committedValue(String key) throws IOException {
        byte[] value = store.get(bytes(DATA + key));
        return value == null ? null : text(value);
    }

    private static void addLockAndIntent(WriteBatch batch, UUID id, Change change) {
        batch.put(bytes(LOCK + change.key()), bytes(id.toString()));
        batch.put(bytes(intentPrefix(id) + change.key()), bytes(change.value()));
    }

    /** Applies or discards a prepared part and unlocks its keys, atomically. Does nothing if it is not prepared. */
    public synchronized void resolve(UUID id, boolean commit) throws IOException {
        String prefix = intentPrefix(id);
        WriteBatch batch = new WriteBatch();
        try (Cursor intents = store.scan(KeyRange.prefix(bytes(prefix)))) {
            while (intents.next()) {
                String key = text(intents.key()).substring(prefix.length());
                if (commit) {
                    batch.put(bytes(DATA + key), intents.value());
                }
                batch.delete(intents.key()).delete(bytes(LOCK + key));
            }
        }
        if (batch.size() > 0) {
            store.write(batch);
        }
    }

    /** Returns the transactions that are prepared but not resolved. */
    public synchronized Set<UUID> inDoubt() throws IOException {
        Set<UUID> ids = new LinkedHashSet<>();
        try (Cursor locks = store.scan(KeyRange.prefix(bytes(LOCK)))) {
            while (locks.next()) {
                ids.add(UUID.fromString(text(locks.value())));
            }
        }
        return ids;
    }

    private static String intentPrefix(UUID id) {
        return "intent/" + id + "/";
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    private static String text(byte[] bytes) {
        return new String(bytes, UTF_8);
    }
}
