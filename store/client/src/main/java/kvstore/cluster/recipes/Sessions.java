package kvstore.cluster.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import kvstore.net.ClusterEntry;
import kvstore.net.ClusterStore;
import kvstore.net.Update;

/** User sessions shared by all servers, with an idle timeout. */
public final class Sessions {
    private static final int ID_BYTES = 16;

    private final ClusterStore store;
    private final String prefix;
    private final Duration idle;
    private final SecureRandom random = new SecureRandom();

    /**
     * Creates a session store under a key prefix.
     *
     * @param idle the idle time after which a session expires
     */
    public Sessions(ClusterStore store, String prefix, Duration idle) {
        this.store = store;
        this.prefix = prefix;
        this.idle = idle;
    }

    /** Starts a session and returns its unguessable ID. */
    public String begin(byte[] data) throws IOException {
        byte[] bytes = new byte[ID_BYTES];
        random.nextBytes(bytes);
        String id = HexFormat.of().formatHex(bytes);
        store.update(new Update().put(key(id), data, idle));
        return id;
    }

    /** Returns a session's data and restarts its idle timeout; empty if the session has ended. */
    public Optional<byte[]> use(String id) throws IOException {
        byte[] key = key(id);
        ClusterEntry session = store.getEntry(key);
        boolean renewed = session.isPresent()
                && store.update(new Update().touch(key, idle)).isDone();
        return renewed ? Optional.ofNullable(session.value()) : Optional.empty();
    }

    /** Replaces the data of a session; {@code false} if it has ended. */
    public boolean replace(String id, byte[] data) throws IOException {
        byte[] key = key(id);
        return store.update(new Update().ifPresent(key).put(key, data, idle)).isDone();
    }

    public void end(String id) throws IOException {
        store.delete(key(id));
    }

    private byte[] key(String id) {
        return (prefix + id).getBytes(UTF_8);
    }
}
