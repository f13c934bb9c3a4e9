package kvstore.net.redis;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import kvstore.net.store.ChangeStamps;
import org.jspecify.annotations.Nullable;

/**
 * The per-connection state that persists between commands. Confined to the client's network thread, except for {@link
 * #describe}.
 */
final class Session {
    private static final int NO_TRANSACTION = -1;
    private static final int MAX_WATCHED_BYTES = ChangeStamps.MAX_BYTES / 2;

    private final long id;
    private final String address;
    private final AuthState access;
    private final long connectedNanos = System.nanoTime();

    // Other connections read these for CLIENT LIST.
    private volatile ByteString name = ByteString.EMPTY;
    private volatile int protocol = 2;
    private volatile long activeNanos = connectedNanos;
    private volatile int queuedCommands = NO_TRANSACTION;

    private boolean ending;
    private @Nullable Transaction transaction;

    /** The keys of {@code WATCH}, with their stamps at that time. */
    private Map<ByteString, KeyStamp> watched = new HashMap<>();

    private int watchedBytes;

    Session(long id, String address, AuthState access) {
        this.access = access;
        this.id = id;
        this.address = address;
    }

    long id() {
        return id;
    }

    String address() {
        return address;
    }

    AuthState access() {
        return access;
    }

    ByteString name() {
        return name;
    }

    void rename(ByteString to) {
        name = to;
    }

    /** Switches the connection to a version of RESP, starting with the reply that is being written. */
    void switchProtocol(int version, RespWriter out) {
        protocol = version;
        out.speak(version);
    }

    /** Records that commands have been executed. */
    void markActive() {
        activeNanos = System.nanoTime();
        queuedCommands =
                transaction == null ? NO_TRANSACTION : transaction.commands().size();
    }

    /**
     * Returns the connection's line of {@code CLIENT LIST}. The sizes of Redis' buffers have no equivalent, but redis-py
     * requires the fields.
     */
    String describe() {
        long now = System.nanoTime();
        int queued = queuedCommands;
        return "id=" + id + " addr=" + address + " name=" + name.toStringUtf8()
                + " age=" + TimeUnit.NANOSECONDS.toSeconds(now - connectedNanos)
                + " idle=" + TimeUnit.NANOSECONDS.toSeconds(now - activeNanos)
                + " flags=" + (queued == NO_TRANSACTION ? "N" : "x") + " db=0 sub=0 psub=0 ssub=0 multi=" + queued
                + " qbuf=0 qbuf-free=0 argv-mem=0 multi-mem=0 obl=0 oll=0 omem=0 tot-mem=0 resp=" + protocol + "\n";
    }

    /** Whether the connection is closed after the last answer. */
    boolean isEnding() {
        return ending;
    }

    void end() {
        ending = true;
    }

    /** The open transaction, if any. */
    @Nullable
    Transaction transaction() {
        return transaction;
    }

    void begin() {
        transaction = new Transaction();
    }

    long heldBytes() {
        return transaction == null ? 0 : transaction.bytes();
    }

    /**
     * Marks the keys that are not watched yet as changed, so that {@code EXEC} aborts if their stamps cannot be read.
     *
     * @return those keys
     * @throws CommandException if the server could not remember so many stamps
     */
    List<ByteString> beginWatching(List<ByteString> keys) {
        List<ByteString> added = new ArrayList<>();
        for (ByteString key : keys) {
            if (watchedBytes <= MAX_WATCHED_BYTES && watched.putIfAbsent(key, KeyStamp.CHANGED) == null) {
                watchedBytes += ChangeStamps.bytes(key);
                added.add(key);
            }
        }
        if (watchedBytes > MAX_WATCHED_BYTES) {
            throw new CommandException("ERR too many keys are watched; send UNWATCH, and use smaller transactions");
        }
        return added;
    }

    void watch(ByteString key, KeyStamp stamp) {
        watched.put(key, stamp);
    }

    void unwatch() {
        watched = new HashMap<>();
        watchedBytes = 0;
    }

    /** Ends the transaction, and returns the watched stamps on which its success depends. */
    Map<ByteString, KeyStamp> finish() {
        Map<ByteString, KeyStamp> conditions = watched;
        transaction = null;
        unwatch();
        return conditions;
    }
}
