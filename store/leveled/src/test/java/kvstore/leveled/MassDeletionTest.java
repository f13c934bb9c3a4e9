package kvstore.leveled;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import kvstore.Durability;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a store which is never idle still frees the space of deleted keys. */
class MassDeletionTest {
    private static final int KEYS = 3_000;
    private static final int VALUE_BYTES = 4_000;

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path directory;

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void deletedKeysFreeTheirSpaceWhileWritesContinue(int putsPerDelete) throws Exception {
        StoreOptions options = StoreOptions.defaults().withDurability(Durability.NONE);
        try (KeyValueStore store = StorageEngine.named("leveled").open(directory, options)) {
            load(store);
            for (int i = 0; i < KEYS; i++) {
                store.delete(key("data", i));
                for (int put = 0; put < putsPerDelete; put++) {
                    store.put(key("new" + put, i), new byte[1]);
                }
            }
            store.flush();

            Eventually.isTrue(() -> {
                store.put(key("busy", 0), new byte[VALUE_BYTES]);
                return store.stats().value("table_size").orElseThrow() < KEYS * VALUE_BYTES / 10;
            });
        }
    }

    private static void load(KeyValueStore store) throws IOException {
        Random incompressible = new Random(1);
        byte[] value = new byte[VALUE_BYTES];
        for (int i = 0; i < KEYS; i++) {
            incompressible.nextBytes(value);
            store.put(key("data", i), value);
        }
        store.flush();
        store.compact(KeyRange.all());
    }

    private static byte[] key(String prefix, int number) {
        return (prefix + (100_000 + number)).getBytes(UTF_8);
    }
}
