package kvstore.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.testing.ConcurrentNavigableMapTestSuiteBuilder;
import com.google.common.collect.testing.TestStringSortedMapGenerator;
import com.google.common.collect.testing.features.CollectionFeature;
import com.google.common.collect.testing.features.CollectionSize;
import com.google.common.collect.testing.features.MapFeature;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Stream;
import junit.framework.TestResult;
import kvstore.Durability;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.repeat.LongTest;
import kvstore.view.Codec;
import kvstore.view.KeySpace;
import kvstore.view.StoreMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs guava-testlib's JUnit 3 suite as a single test, because a report of each case would take megabytes. */
@LongTest
class StoreMapContractTest {
    private static final int REPORTED_FAILURES = 20;

    @Test
    void passesGuavasConcurrentNavigableMapSuite(@TempDir Path directory) throws IOException {
        TestResult result = new TestResult();
        StoreOptions options = StoreOptions.defaults().withDurability(Durability.NONE);
        try (KeyValueStore store = StorageEngine.named("leveled").open(directory, options)) {
            ConcurrentNavigableMapTestSuiteBuilder.using(new Maps(store))
                    .named("StoreMap")
                    .withFeatures(
                            MapFeature.GENERAL_PURPOSE,
                            CollectionFeature.SUPPORTS_ITERATOR_REMOVE,
                            CollectionFeature.KNOWN_ORDER,
                            CollectionSize.ANY)
                    .createTestSuite()
                    .run(result);
        }

        System.out.println("guava-testlib: " + result.runCount() + " tests, "
                + (result.failureCount() + result.errorCount()) + " failed");
        assertThat(Stream.concat(
                                Collections.list(result.errors()).stream(),
                                Collections.list(result.failures()).stream())
                        .limit(REPORTED_FAILURES)
                        .map(failure -> failure.failedTest() + ": " + failure.thrownException()))
                .isEmpty();
        assertThat(result.runCount()).isGreaterThan(30_000);
    }

    /** Creates each map in a new key space, next to those of the earlier maps. */
    private static final class Maps extends TestStringSortedMapGenerator {
        private final KeyValueStore store;
        private int created;

        Maps(KeyValueStore store) {
            this.store = store;
        }

        @Override
        protected SortedMap<String, String> create(Map.Entry<String, String>[] entries) {
            KeySpace space = KeySpace.named(Integer.toString(created++));
            SortedMap<String, String> map = StoreMap.of(store, space, Codec.strings(), Codec.strings());
            for (Map.Entry<String, String> entry : entries) {
                map.put(entry.getKey(), entry.getValue());
            }
            return map;
        }
    }
}
