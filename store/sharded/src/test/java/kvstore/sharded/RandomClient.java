package kvstore.sharded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.NavigableMap;
import java.util.Random;
import kvstore.KeyRange;
import kvstore.Snapshot;
import kvstore.WriteBatch;
import org.jspecify.annotations.Nullable;

/** Client that runs random operations on a store and checks each result against a reference map. */
final class RandomClient {
    private static final int KEYS = 16;

    private final ShardedStore store;
    private final NavigableMap<String, String> expected;
    private final Random random;
    private int writes;

    /** @param expected the store's current contents; clients that take turns may share the map */
    RandomClient(ShardedStore store, NavigableMap<String, String> expected, long seed) {
        this.store = store;
        this.expected = expected;
        this.random = new Random(seed);
    }

    void act(int times) throws IOException {
        for (int i = 0; i < times; i++) {
            act();
        }
    }

    private void act() throws IOException {
        String key = key();
        String value = "value " + writes++;
        switch (random.nextInt(8)) {
            case 0, 1, 2 -> {
                store.put(bytes(key), bytes(value));
                expected.put(key, value);
            }
            case 3 -> {
                store.delete(bytes(key));
                expected.remove(key);
            }
            case 4 -> {
                String tag = "{" + key + "}";
                store.write(new WriteBatch().put(bytes(tag), bytes(value)).delete(bytes(key)));
                expected.put(tag, value);
                expected.remove(key);
            }
            case 5 -> assertThat(LocalServers.entries(store)).isEqualTo(expected);
            case 6 -> {
                try (Snapshot snapshot = store.snapshot()) {
                    assertThat(text(snapshot.get(bytes(key)))).isEqualTo(expected.get(key));
                    assertThat(LocalServers.entries(snapshot)).isEqualTo(expected);
                }
            }
            default ->
                assertThat(text(store.get(bytes(key)))).as("value of %s", key).isEqualTo(expected.get(key));
        }
    }

    /** Verifies the contents with a get of each key and with full scans in both directions. */
    void check() throws IOException {
        assertThat(LocalServers.entries(store)).isEqualTo(expected);
        for (int i = 0; i < KEYS; i++) {
            assertThat(text(store.get(bytes("k" + i)))).as("value of k%s", i).isEqualTo(expected.get("k" + i));
        }
        try (var descending = store.scanReverse(KeyRange.all())) {
            for (String key : expected.descendingKeySet()) {
                assertThat(descending.next()).isTrue();
                assertThat(text(descending.key())).isEqualTo(key);
            }
            assertThat(descending.next()).isFalse();
        }
    }

    private String key() {
        return "k" + random.nextInt(KEYS);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    private static @Nullable String text(byte @Nullable [] bytes) {
        return bytes == null ? null : new String(bytes, UTF_8);
    }
}
