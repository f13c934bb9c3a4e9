package kvstore.net.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import kvstore.ForwardingStore;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.TimeSource;
import kvstore.WriteBatch;
import kvstore.io.sim.SimulatedDisk;
import kvstore.net.KvClient;
import kvstore.net.KvServer;
import kvstore.net.ServedStore;
import kvstore.net.Update;
import kvstore.net.Watch;
import kvstore.net.WatchEvent;
import kvstore.net.WatchNews;
import kvstore.net.WatchQuery;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Watches of a store on one machine. */
@Timeout(300)
@SuppressWarnings("NullAway.Init")
class ServedWatchesTest {
    private final SimulatedDisk disk = new SimulatedDisk();
    private final AtomicBoolean standbyIsAway = new AtomicBoolean();
    private final LaterTime time = new LaterTime();
    private KeyValueStore store;
    private ServedStore service;
    private KvServer server;
    private KvClient client;

    /** The system clocks plus an offset. */
    private static final class LaterTime implements TimeSource {
        private final AtomicLong aheadMillis = new AtomicLong();

        void pass(Duration time) {
            aheadMillis.addAndGet(time.toMillis());
        }

        @Override
        public long wallMillis() {
            return SYSTEM.wallMillis() + aheadMillis.get();
        }

        @Override
        public long steadyNanos() {
            return SYSTEM.steadyNanos() + TimeUnit.MILLISECONDS.toNanos(aheadMillis.get());
        }

        @Override
        public void sleep(long millis) {
            pass(Duration.ofMillis(millis));
        }
    }

    @BeforeEach
    void start() throws IOException {
        KeyValueStore opened = StorageEngine.named("map")
                .open(Path.of("/data"), StoreOptions.defaults().withDisk(disk).withTimeSource(time));
        store = new ForwardingStore(opened) {
            @Override
            public void write(WriteBatch batch) throws IOException {
                super.write(batch);
                if (standbyIsAway.get()) {
                    throw new IOException("written here, but no standby has it");
                }
            }
        };
        service = new ServedStore(store, "map");
        server = KvServer.start(service, "127.0.0.1", 0);
        client = KvClient.connect(server.address());
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        server.close();
        service.close();
        store.close();
    }

    @Test
    void watchDeliversCurrentEntriesThenEachChange() throws Exception {
        client.put(bytes("a/1"), bytes("x"));
        client.put(bytes("b/1"), bytes("x"));

        try (Watch watch = client.watch(WatchQuery.prefix(bytes("a/")))) {
            assertThat(texts(watch, 1)).containsExactly("PUT a/1=x");
            client.put(bytes("b/1"), bytes("y"));
            client.put(bytes("a/2"), bytes("y"));
            client.delete(bytes("a/1"));
            assertThat(texts(watch, 2)).containsExactly("PUT a/2=y", "DELETE a/1");
        }
    }

    @Test
    void expiryOfAPreexistingKeyIsDelivered() throws Exception {
        Duration hour = Duration.ofHours(1);
        client.put(bytes("before"), bytes("x"), hour);

        try (Watch watch = client.watch(WatchQuery.prefix(new byte[0]).onlyNew())) {
            client.put(bytes("since"), bytes("x"), hour);
            client.put(bytes("stays"), bytes("x"), hour);
            client.put(bytes("stays"), bytes("y"));
            time.pass(hour.multipliedBy(2));

            assertThat(texts(watch, 5))
                    .startsWith("PUT since=x", "PUT stays=x", "PUT stays=y")
                    .contains("EXPIRE before", "EXPIRE since");
            assertThat(client.get(bytes("since"))).isNull();
        }
    }

    @Test
    void watchResumesAtItsCursor() throws Exception {
        WatchQuery query = WatchQuery.prefix(new byte[0]);
        String cursor;
        try (Watch watch = client.watch(query)) {
            client.put(bytes("a"), bytes("1"));
            assertThat(texts(watch, 1)).containsExactly("PUT a=1");
            cursor = watch.cursor().orElseThrow();
        }
        client.put(bytes("b"), bytes("1"));

        try (Watch watch = client.watch(query.after(cursor))) {
            assertThat(texts(watch, 1)).containsExactly("PUT b=1");
        }
    }

    @Test
    void afterARestartAWatchBeginsAgainAndVersionsAreNew() throws Exception {
        client.put(bytes("k"), bytes("1"));
        long version = client.getEntry(bytes("k")).version();
        String cursor;
        try (Watch watch = client.watch(WatchQuery.key(bytes("k")))) {
            assertThat(watch.next()).hasToString("reset [PUT k, version " + version + "] ready");
            cursor = watch.cursor().orElseThrow();
        }
        stop();
        time.pass(Duration.ofSeconds(1));
        start();

        try (Watch watch = client.watch(WatchQuery.key(bytes("k")).after(cursor))) {
            WatchNews notification = watch.next();
            assertThat(notification.isReset() && notification.isReady()).isTrue();
            assertThat(notification.events().get(0).version()).isGreaterThan(version);
        }
        assertThat(client.update(new Update().ifVersion(bytes("k"), version).delete(bytes("k")))
                        .isDone())
                .as("nobody knows whether the entry has changed since")
                .isFalse();
    }

    @Test
    void watcherIsNotifiedOfAPartlyFailedWrite() throws Exception {
        client.put(bytes("k"), bytes("1"));
        long version = client.getEntry(bytes("k")).version();
        try (Watch watch = client.watch(WatchQuery.key(bytes("k")))) {
            assertThat(texts(watch, 1)).containsExactly("PUT k=1");
            standbyIsAway.set(true);
            assertThatThrownBy(() -> client.put(bytes("k"), bytes("2"))).hasMessageContaining("no standby");
            standbyIsAway.set(false);

            assertThat(texts(watch, 1)).containsExactly("PUT k=2");
            assertThat(client.update(new Update().ifVersion(bytes("k"), version).delete(bytes("k")))
                            .isDone())
                    .isFalse();
        }
    }

    private static List<String> texts(Watch watch, int count) throws Exception {
        List<String> texts = new ArrayList<>();
        while (texts.size() < count) {
            for (WatchEvent event : watch.next().events()) {
                byte[] value = event.value();
                texts.add(event.kind() + " " + new String(event.key(), UTF_8)
                        + (value == null ? "" : "=" + new String(value, UTF_8)));
            }
        }
        return texts;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
