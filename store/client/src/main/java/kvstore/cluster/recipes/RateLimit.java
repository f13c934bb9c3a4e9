package kvstore.cluster.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.time.Duration;
import kvstore.net.ClusterEntry;
import kvstore.net.ClusterStore;
import kvstore.net.Update;
import kvstore.net.UpdateResult;

/** A fixed-window rate limiter shared by all servers. A user's window starts with their first request. */
public final class RateLimit {
    private final ClusterStore store;
    private final int most;
    private final Duration time;

    public RateLimit(ClusterStore store, int most, Duration time) {
        this.store = store;
        this.most = most;
        this.time = time;
    }

    /**
     * Returns whether a request is allowed, and counts it if so.
     *
     * @param key the counter's key, such as {@code rate/alice}
     */
    public boolean allows(byte[] key) throws IOException {
        UpdateResult counted = store.update(new Update().ifAbsent(key).put(key, text(1), time));
        ClusterEntry counter = counted.current();
        while (counter != null) {
            int count = count(counter);
            if (count >= most) {
                return false;
            }
            Update next = new Update().ifVersion(key, counter.version());
            counted = store.update(
                    counter.isPresent()
                            ? next.putKeepingTimeToLive(key, text(count + 1))
                            : next.put(key, text(1), time));
            counter = counted.current();
        }
        return true;
    }

    private static int count(ClusterEntry counter) {
        byte[] value = counter.value();
        return value == null ? 0 : Integer.parseInt(new String(value, UTF_8));
    }

    private static byte[] text(int count) {
        return Integer.toString(count).getBytes(UTF_8);
    }
}
