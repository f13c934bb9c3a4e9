package kvstore.cluster.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.Reader;
import kvstore.Snapshot;
import kvstore.net.ClusterStore;
import kvstore.net.Slots;
import kvstore.net.Watch;
import kvstore.net.WatchNews;
import kvstore.net.WatchQuery;
import kvstore.net.link.Callbacks;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Distributed configuration: a local cache of all keys with a prefix, kept current by a watch.
 *
 * <p><b>Shards.</b> A watch reports a batch across shards in parts. If the prefix spans shards, an event therefore only
 * triggers a read of all settings at one instant, and changes in quick succession may be reported as one.
 *
 * <p><b>Threads.</b> Thread-safe. A background thread applies the changes.
 */
public final class Configuration implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(Configuration.class);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private final ClusterStore store;
    private final String prefix;
    private final Watch watch;
    private final Consumer<Map<String, String>> onChange;

    /** The settings according to the watch. Confined to the thread that reads the watch, like the next field. */
    private final Map<String, String> watched = new HashMap<>();

    private boolean spansShards;

    /** Replaced atomically, so a reader never sees a partial change. */
    private volatile Map<String, String> settings = Map.of();

    private Configuration(ClusterStore store, String prefix, Watch watch, Consumer<Map<String, String>> onChange) {
        this.store = store;
        this.prefix = prefix;
        this.watch = watch;
        this.onChange = onChange;
    }

    /**
     * Loads all settings and starts watching them. A write made just before the call may arrive as the first change.
     *
     * @param prefix such as {@code config/}; it is stripped from the names
     * @param onChange receives all settings after each change, in order. An exception from it goes to the thread's
     *     handler ({@link Thread#setDefaultUncaughtExceptionHandler}), and later changes are still delivered
     */
    public static Configuration follow(ClusterStore store, String prefix, Consumer<Map<String, String>> onChange)
            throws IOException, InterruptedException {
        Watch watch = store.watch(WatchQuery.prefix(prefix.getBytes(UTF_8)));
        Configuration configuration = new Configuration(store, prefix, watch, onChange);
        try {
            configuration.apply(watch.next());
            configuration.publish();
        } catch (IOException | InterruptedException | RuntimeException e) {
            watch.close();
            throw e;
        }
        Thread thread = new Thread(configuration::follow, "kvstore-configuration");
        thread.setDaemon(true);
        thread.start();
        return configuration;
    }

    /** Returns all settings by name. */
    public Map<String, String> all() {
        return settings;
    }

    private void follow() {
        try {
            while (true) {
                apply(watch.next());
                if (publishWithRetries()) {
                    Callbacks.run(() -> onChange.accept(settings));
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            throw new UncheckedIOException("stopped tracking the group's configuration", e);
        } catch (IllegalStateException closed) {
            return;
        }
    }

    /** Applies a change to {@link #watched} or, after a reset, loads all current keys. */
    private void apply(WatchNews first) throws IOException, InterruptedException {
        WatchNews notification = first;
        boolean complete = true;
        while (true) {
            if (notification.isReset()) {
                watched.clear();
                complete = false;
            }
            notification.events().forEach(event -> set(event.key(), event.value(), watched));
            if (complete || notification.isReady()) {
                spansShards =
                        notification.spansShards() && Slots.ofRange(range()).isEmpty();
                return;
            }
            notification = watch.next();
        }
    }

    /** Like {@link #publish}, but retries while a shard is unavailable. */
    private boolean publishWithRetries() throws IOException, InterruptedException {
        while (true) {
            try {
                return publish();
            } catch (IOException e) {
                LOG.warn("cannot read the settings under {}; keeping the previous ones and retrying", prefix, e);
            }
            Optional<WatchNews> more = watch.next(RETRY_DELAY); // throws once the watch is closed or denied
            if (more.isPresent()) {
                apply(more.get());
            }
        }
    }

    /** Updates {@link #settings}, and returns whether the listener must be notified. */
    private boolean publish() throws IOException {
        Map<String, String> before = settings;
        if (!watched.equals(before)) {
            settings = Map.copyOf(spansShards ? readAtOneInstant() : watched);
        }
        return !spansShards || !settings.equals(before);
    }

    /** Prefers a transaction, because a snapshot of a busy cluster pauses its writes. */
    private Map<String, String> readAtOneInstant() throws IOException {
        try {
            return store.transact(this::read);
        } catch (IllegalArgumentException | UnsupportedOperationException e) {
            LOG.debug("the settings under {} do not fit one transaction; reading a snapshot", prefix, e);
            try (Snapshot snapshot = store.snapshot()) {
                return read(snapshot);
            }
        }
    }

    private Map<String, String> read(Reader reader) throws IOException {
        Map<String, String> all = new HashMap<>();
        try (Cursor cursor = reader.scan(range())) {
            while (cursor.next()) {
                set(cursor.key(), cursor.value(), all);
            }
        }
        return all;
    }

    private KeyRange range() {
        return KeyRange.prefix(prefix.getBytes(UTF_8));
    }

    private void set(byte[] key, byte @Nullable [] value, Map<String, String> target) {
        String name = new String(key, UTF_8).substring(prefix.length());
        if (value == null) {
            target.remove(name);
        } else {
            target.put(name, new String(value, UTF_8));
        }
    }

    @Override
    public void close() {
        watch.close();
    }
}
