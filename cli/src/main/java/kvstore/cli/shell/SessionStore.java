package kvstore.cli.shell;

import java.io.Closeable;
import java.io.IOException;
import kvstore.KeyValueStore;
import org.jspecify.annotations.Nullable;

/**
 * The store of a shell session, which may be opened lazily. A script creates a missing store only by a put or a
 * transaction, because a successful {@code DELETE} or {@code COUNT} in a new store would hide a mistyped path.
 */
final class SessionStore implements Closeable {
    /** Opens the store; throws if it is missing and must not be created. */
    @FunctionalInterface
    interface Opener {
        KeyValueStore open(boolean create) throws IOException;
    }

    private final Opener opener;

    /** Set by the shell's thread. */
    private @Nullable KeyValueStore store;

    SessionStore(Opener opener) {
        this.opener = opener;
    }

    /** Wraps an open store. */
    static SessionStore of(KeyValueStore store) {
        SessionStore open = new SessionStore(_ -> store);
        open.store = store;
        return open;
    }

    KeyValueStore existing() throws IOException {
        return open(false);
    }

    KeyValueStore createIfMissing() throws IOException {
        return open(true);
    }

    private KeyValueStore open(boolean create) throws IOException {
        if (store == null) {
            store = opener.open(create);
        }
        return store;
    }

    @Override
    public void close() throws IOException {
        if (store != null) {
            store.close();
        }
    }
}
