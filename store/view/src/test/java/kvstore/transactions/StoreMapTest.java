package kvstore.transactions;

import static kvstore.transactions.Stores.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.IntStream;
import kvstore.Cursor;
import kvstore.ForwardingStore;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Limits;
import kvstore.TransactionTimeoutException;
import kvstore.view.Codec;
import kvstore.view.KeySpace;
import kvstore.view.StoreMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What {@link StoreMapContractTest} does not cover: pages, codecs, errors and interleaved writes. */
class StoreMapTest {
    private static final KeySpace SPACE = KeySpace.named("map");

    private final KeyValueStore store;
    private final ConcurrentNavigableMap<Integer, Integer> map;

    StoreMapTest() throws IOException {
        store = Stores.inMemory("map");
        map = StoreMap.of(store, SPACE, Codec.integers(), Codec.integers());
    }

    @AfterEach
    void close() throws IOException {
        store.close();
    }

    @Test
    void iteratorsCrossPagesInBothDirections() {
        List<Integer> keys = fill(-60, 60);

        assertThat(new ArrayList<>(map.keySet())).isEqualTo(keys);
        assertThat(new ArrayList<>(map.descendingMap().subMap(55, -55).values()))
                .isEqualTo(IntStream.range(-55, 55).mapToObj(key -> -key).toList());
    }

    @Test
    void abandonedIteratorRetainsNoCursorOrSnapshot() {
        fill(0, 100);

        Iterator<Integer> iterator = map.keySet().iterator();
        assertThat(iterator.next()).isZero();
        assertThat(map.values().stream().findFirst()).contains(0);

        assertThat(store.stats().value("open_views")).hasValue(0);
    }

    @Test
    void removeIfNeedsNoEqualsMethod() {
        Map<Integer, StringBuilder> texts = textsWithoutEquals();

        assertThat(texts.values().removeIf(text -> text.charAt(0) == 'a')).isTrue();
        assertThat(texts.keySet()).containsExactly(2);
        assertThat(texts.entrySet().removeIf(entry -> true)).isTrue();
        assertThat(texts).isEmpty();
    }

    @Test
    @SuppressWarnings("CollectionIncompatibleType") // the missing equals is the point
    void valueWithoutEqualsMatchesByItsEncoding() {
        Map<Integer, StringBuilder> texts = textsWithoutEquals();
        StringBuilder read = texts.get(1);

        assertThat(texts.containsValue(read)).isTrue();
        assertThat(texts.remove(2, read)).isFalse();
        assertThat(texts.replace(1, read, new StringBuilder("c"))).isTrue();
        assertThat(texts.values().remove(texts.get(2))).isTrue();
        assertThat(texts).hasToString("{1=c}");
    }

    private Map<Integer, StringBuilder> textsWithoutEquals() {
        Codec<StringBuilder> codec = Codec.of(
                text -> bytes(text.toString()),
                stored -> new StringBuilder(Codec.strings().decode(stored)));
        Map<Integer, StringBuilder> texts = StoreMap.of(store, SPACE, Codec.integers(), codec);
        texts.putAll(Map.of(1, new StringBuilder("a"), 2, new StringBuilder("b")));
        return texts;
    }

    @Test
    void errorForAnUndecodableValueExplainsHowToRemoveIt() {
        textsWithoutEquals();

        assertThatIllegalStateException().isThrownBy(() -> map.remove(1)).withMessageContaining("keySet().remove");
    }

    @Test
    void starvingFunctionFailsAtTheTimeoutOfTheMap() {
        Map<Integer, Integer> limited = StoreMap.of(store, SPACE, Codec.integers(), Codec.integers())
                .withTimeout(Duration.ofMillis(5))
                .tailMap(0);

        assertThatThrownBy(() -> limited.compute(1, (key, value) -> map.merge(key, 1, Integer::sum)))
                .hasCauseInstanceOf(TransactionTimeoutException.class)
                .hasMessageContaining("timeoutMillis=5");
    }

    @Test
    void streamToleratesConcurrentWrites() {
        fill(0, 100);

        List<Integer> seen =
                map.keySet().stream().peek(key -> map.tailMap(50).clear()).toList();

        assertThat(seen).isEqualTo(IntStream.range(0, 50).boxed().toList());
    }

    @Test
    void iteratorResumesAfterAFailure() {
        List<Integer> keys = fill(0, 40);
        AtomicBoolean failing = new AtomicBoolean();
        KeyValueStore unreliable = new ForwardingStore(store) {
            @Override
            public Cursor scan(KeyRange range) throws IOException {
                if (failing.getAndSet(false)) {
                    throw new IOException("the disk failed");
                }
                return super.scan(range);
            }
        };
        Iterator<Integer> iterator = StoreMap.of(unreliable, SPACE, Codec.integers(), Codec.integers())
                .keySet()
                .iterator();
        List<Integer> seen = new ArrayList<>(List.of(iterator.next()));

        failing.set(true);
        assertThatThrownBy(() -> iterator.forEachRemaining(seen::add))
                .isInstanceOf(UncheckedIOException.class)
                .hasMessage("the disk failed");
        iterator.forEachRemaining(seen::add);

        assertThat(seen).isEqualTo(keys);
    }

    @Test
    void comparatorHasTheStoredOrder() {
        StoreMap<String, Integer> strings = StoreMap.of(store, SPACE, Codec.strings(), Codec.integers());
        strings.putAll(Map.of("😀", 1, "\uFFFD", 2, "", 3));

        assertThat(new ArrayList<>(strings.keySet()))
                .containsExactly("", "\uFFFD", "😀")
                .isSortedAccordingTo(strings.comparator());
    }

    @Test
    void arraysAreComparedByContent() {
        StoreMap<byte[], byte[]> arrays = StoreMap.of(store, Codec.bytes(), Codec.bytes());
        arrays.put(bytes("k"), bytes("1"));

        assertThat(arrays.replace(bytes("k"), bytes("1"), bytes("2"))).isTrue();
        assertThat(arrays.containsValue(bytes("2"))).isTrue();
        assertThat(arrays.remove(bytes("k"), bytes("2"))).isTrue();
    }

    @Test
    void keyThatTheStoreRejectsIsAbsentAndCannotBeInserted() {
        StoreMap<String, String> whole = StoreMap.of(store, Codec.strings(), Codec.strings());
        whole.put("a", "1");

        for (String key : List.of("", "k".repeat(Limits.MAX_KEY_BYTES + 1))) {
            assertThat(whole.get(key)).isNull();
            assertThat(whole.remove(key)).isNull();
            assertThatIllegalArgumentException().isThrownBy(() -> whole.put(key, "1"));
        }
        assertThat(whole.ceilingKey("")).isEqualTo("a");
        assertThat(whole.headMap("", true)).isEmpty();
    }

    @Test
    void submapRejectsKeysAndBoundsOutsideIt() {
        ConcurrentNavigableMap<Integer, Integer> submap = map.subMap(1, false, 5, false);

        assertThatIllegalArgumentException().isThrownBy(() -> submap.put(5, 5));
        assertThatIllegalArgumentException().isThrownBy(() -> submap.tailMap(1, true));
        assertThatIllegalArgumentException().isThrownBy(() -> submap.headMap(6));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> submap.descendingMap().subMap(2, 3));
        assertThat(submap.subMap(1, false, 1, false)).isEmpty();
    }

    @Test
    void undecodableEntryIsNamedAndCanBeRemoved() throws IOException {
        StoreMap<String, Long> longs = StoreMap.of(store, SPACE, Codec.strings(), Codec.longs());
        SPACE.in(store).put(bytes("a"), bytes("abc"));

        assertThatIllegalStateException()
                .isThrownBy(longs::pollFirstEntry)
                .withMessageStartingWith("cannot decode the value of the key \"map:a\": expected 8 bytes, but found 3");
        assertThatIllegalStateException()
                .isThrownBy(map::firstKey)
                .withMessageStartingWith("cannot decode the key \"map:a\"");
        assertThat(longs.keySet().remove("a")).isTrue();
        assertThat(longs).isEmpty();
    }

    @Test
    void functionThatThrowsChangesNothing() {
        map.put(1, 1);

        assertThatThrownBy(() -> map.merge(1, 0, Math::floorDiv)).isInstanceOf(ArithmeticException.class);

        assertThat(map.get(1)).isEqualTo(1);
        assertThat(store.stats().value("open_views")).hasValue(0);
    }

    @Test
    void atomicMethodsSeeAWriteBetweenTheirReadAndTheirCommit() {
        assertThat(interleaved(racing -> racing.put(1, 3))).isEqualTo("2 {1=3}");
        assertThat(interleaved(racing -> racing.replace(1, 3))).isEqualTo("2 {1=3}");
        assertThat(interleaved(racing -> racing.replace(1, 1, 3))).isEqualTo("false {1=2}");
        assertThat(interleaved(racing -> racing.remove(1))).isEqualTo("2 {}");
        assertThat(interleaved(racing -> racing.remove(1, 1))).isEqualTo("false {1=2}");
        assertThat(interleaved(racing -> racing.merge(1, 10, Integer::sum))).isEqualTo("12 {1=12}");
        assertThat(interleaved(racing -> racing.computeIfPresent(1, Integer::sum)))
                .isEqualTo("3 {1=3}");
        assertThat(interleaved(racing -> racing.pollFirstEntry())).isEqualTo("1=2 {}");
        assertThat(interleaved(racing -> racing.values().removeIf(value -> value == 1)))
                .isEqualTo("false {1=2}");
    }

    /**
     * Runs an operation on the map <code>{1=1}</code>, and changes the value to 2 after the operation has read it.
     * Returns the operation's result and the final map.
     */
    private String interleaved(Function<ConcurrentNavigableMap<Integer, Integer>, @Nullable Object> operation) {
        map.put(1, 1);
        AtomicBoolean changed = new AtomicBoolean();
        Codec<Integer> interfering = Codec.of(Codec.integers()::encode, stored -> {
            if (!changed.getAndSet(true)) {
                map.put(1, 2);
            }
            return Codec.integers().decode(stored);
        });
        return operation.apply(StoreMap.of(store, SPACE, Codec.integers(), interfering)) + " " + map;
    }

    private List<Integer> fill(int from, int to) {
        List<Integer> keys = IntStream.range(from, to).boxed().toList();
        keys.forEach(key -> map.put(key, key));
        return keys;
    }
}
