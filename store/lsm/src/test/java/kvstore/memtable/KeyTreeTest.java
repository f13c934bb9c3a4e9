package kvstore.memtable;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import kvstore.KeyRange;
import kvstore.repeat.Setting;
import kvstore.sorted.EntryCursor;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests trees of three levels, with the kinds of keys that slices and common prefixes treat differently. */
class KeyTreeTest {
    private static final int KEYS = 8_000;
    private static final long NOW = Long.MAX_VALUE;

    private final long seed = Setting.seed();
    private final Memtable memtable = new Memtable();
    private long sequence;

    enum Shape {
        COUNTER(i -> "user:" + (1_000_000 + i)),
        SEVERAL_PREFIXES(i -> "orders/2027/" + i % 5 + "/a long part that many keys have/" + i),
        EQUAL_SLICES(i -> i / 20 + "-".repeat(9) + i % 20),
        TRAILING_ZEROS(i -> i / 100 + "\0".repeat(i % 100)),
        HIGHEST_BYTES(i -> i / 100 + "\u00ff".repeat(i % 100)),
        ONLY_HIGHEST_BYTES(i -> "\u00ff".repeat(4 + i % 50) + i);

        @SuppressWarnings("ImmutableEnumChecker") // a pure function
        private final IntFunction<String> key;

        Shape(IntFunction<String> key) {
            this.key = key;
        }
    }

    @ParameterizedTest
    @EnumSource
    void searchesMatchASortedSetInAnyInsertOrder(Shape shape) throws IOException {
        List<String> keys =
                new ArrayList<>(IntStream.range(0, KEYS).mapToObj(shape.key).toList());
        Random random = new Random(seed);
        Collections.shuffle(keys, random);
        TreeSet<String> model = new TreeSet<>(keys.subList(0, KEYS * 3 / 4));
        List<String> sorted = List.copyOf(model);
        int third = sorted.size() / 3;
        List<String> middle = new ArrayList<>(sorted.subList(third, 2 * third));
        Collections.shuffle(middle, random);

        middle.forEach(this::put);
        sorted.subList(2 * third, sorted.size()).forEach(this::put);
        sorted.subList(0, third).reversed().forEach(this::put);

        TreeCheck.run(memtable);
        assertThat(memtable.tree().height()).isEqualTo(3);
        keys.addAll(List.of("\0", "\u00ff".repeat(60), shape.key.apply(0).substring(0, 1)));
        for (String key : keys) {
            assertThat(memtable.get(bytes(key), NOW) != null)
                    .as("seed %d", seed)
                    .isEqualTo(model.contains(key));
            assertThat(next(memtable.ascending(KeyRange.of(bytes(key), null), NOW)))
                    .as("seed %d", seed)
                    .isEqualTo(model.ceiling(key));
            assertThat(next(memtable.descending(KeyRange.of(null, bytes(key)), NOW)))
                    .as("seed %d", seed)
                    .isEqualTo(model.lower(key));
        }
    }

    @Test
    void aReplacedLeafKeepsItsKeysAndSeesTheirNewVersions() {
        IntStream.range(0, Page.SLOTS - 1).forEach(i -> put("b" + i));
        Page replaced = memtable.tree().root();

        put("a");
        put("b7");

        assertThat(memtable.tree().root()).isNotSameAs(replaced);
        int newest = memtable.entries().newest(replaced.find(bytes("b7")));
        assertThat(memtable.entries().versions().sequence(newest)).isEqualTo(sequence);
    }

    @Test
    void aCursorReturnsEachKeyOnceWhileItsLeavesAreSplit() throws IOException {
        List<String> keys =
                IntStream.range(1000, 1500).mapToObj(Integer::toString).toList();
        keys.forEach(this::put);
        EntryCursor ascending = memtable.ascending(KeyRange.all(), sequence);
        EntryCursor descending = memtable.descending(KeyRange.all(), sequence);

        for (int i = 0; i < keys.size(); i++) {
            assertThat(next(ascending)).isEqualTo(keys.get(i));
            assertThat(next(descending)).isEqualTo(keys.reversed().get(i));
            for (int j = 0; j < 5; j++) {
                put(keys.get(i) + "+" + j);
                put(keys.reversed().get(i) + "-" + j);
            }
        }

        assertThat(next(ascending)).isNull();
        assertThat(next(descending)).isNull();
    }

    @Test
    void ascendingKeysFillTheirLeaves() {
        IntStream.range(0, KEYS).mapToObj(Shape.COUNTER.key).forEach(this::put);

        assertThat(memtable.tree().grownBytes() / KEYS).isLessThan(10);
    }

    /** Each pair ends at the end of the same leaf, where an uneven split would leave two keys in a page. */
    @Test
    void ascendingFieldsOfDescendingRecordsFillAtLeastHalfOfTheirLeaves() {
        IntStream.range(0, Page.SLOTS - 2).forEach(i -> put("a" + i));
        for (int record = KEYS / 2; record > 0; record--) {
            put(Shape.COUNTER.key.apply(record) + ":age");
            put(Shape.COUNTER.key.apply(record) + ":name");
        }

        assertThat(memtable.tree().grownBytes() / KEYS).isLessThan(20);
    }

    private void put(String key) {
        memtable.put(++sequence, bytes(key), 0, key.length(), new byte[1], 0, 1);
    }

    private static @Nullable String next(EntryCursor cursor) throws IOException {
        return cursor.next() ? new String(cursor.keyArray(), cursor.keyOffset(), cursor.keyLength(), ISO_8859_1) : null;
    }

    private static byte[] bytes(String key) {
        return key.getBytes(ISO_8859_1);
    }
}
