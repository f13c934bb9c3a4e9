package kvstore.net.redis;

import com.google.protobuf.ByteString;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The per-connection state that persists between commands. Confined to the client's network thread. */
final class Session {
    private final long id;
    private final String address;
    private final AuthState access;
    private ByteString name = ByteString.EMPTY;
    private boolean ending;
    private @Nullable Transaction transaction;

    /** The keys of {@code WATCH}, with their stamps at that time. */
    private Map<ByteString, KeyStamp> watched = new HashMap<>();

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

    void watch(ByteString key, KeyStamp stamp) {
        watched.putIfAbsent(key, stamp);
    }

    void unwatch() {
        watched = new HashMap<>();
    }

    /** Ends the transaction, and returns the watched stamps on which its success depends. */
    Map<ByteString, KeyStamp> finish() {
        Map<ByteString, KeyStamp> conditions = watched;
        transaction = null;
        unwatch();
        return conditions;
    }
}
