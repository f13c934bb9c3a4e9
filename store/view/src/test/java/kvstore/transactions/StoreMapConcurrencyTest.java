package kvstore.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Phaser;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import kvstore.KeyValueStore;
import kvstore.repeat.LongTest;
import kvstore.view.Codec;
import kvstore.view.StoreMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Races the atomic methods of a map. Each test requires that every number is returned to exactly one thread. */
@LongTest
class StoreMapConcurrencyTest {
    private static final String ENGINES = "kvstore.transactions.Stores#engines";
    private static final int THREADS = 4;
    private static final int ROUNDS = 500;

    @ParameterizedTest
    @MethodSource(ENGINES)
    void mergeLosesNoIncrement(String engine) throws Exception {
        assertThat(race(engine, 0, (map, round) -> map.merge(0, 1, Integer::sum)))
                .isEqualTo(numbers(1, THREADS * ROUNDS + 1));
    }

    @ParameterizedTest
    @MethodSource(ENGINES)
    void putIfAbsentHasOneWinner(String engine) throws Exception {
        assertThat(race(engine, 0, (map, round) -> map.putIfAbsent(round, round) == null ? round : null))
                .isEqualTo(numbers(0, ROUNDS));
    }

    @ParameterizedTest
    @MethodSource(ENGINES)
    void pollingReturnsEachEntryOnce(String engine) throws Exception {
        List<Integer> polled = race(engine, THREADS * ROUNDS, (map, round) -> {
            Map.Entry<Integer, Integer> entry = round % 2 == 0 ? map.pollFirstEntry() : map.pollLastEntry();
            return entry == null ? null : entry.getValue();
        });

        assertThat(polled).isEqualTo(numbers(0, THREADS * ROUNDS));
    }

    /** Runs each round on all threads at once, on a map of the given size. Returns the non-null results, sorted. */
    private static List<Integer> race(
            String engine,
            int size,
            BiFunction<ConcurrentNavigableMap<Integer, Integer>, Integer, @Nullable Integer> operation)
            throws Exception {
        List<Integer> results = Collections.synchronizedList(new ArrayList<>());
        ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        try (KeyValueStore store = Stores.inMemory(engine)) {
            StoreMap<Integer, Integer> map = StoreMap.of(store, Codec.integers(), Codec.integers());
            numbers(0, size).forEach(key -> map.put(key, key));
            Phaser rounds = new Phaser(THREADS);
            Callable<Object> worker = Executors.callable(() -> {
                try {
                    for (int round = 0; round < ROUNDS; round++) {
                        rounds.arriveAndAwaitAdvance();
                        Optional.ofNullable(operation.apply(map, round)).ifPresent(results::add);
                    }
                } finally {
                    rounds.arriveAndDeregister(); // a failure must not block the other threads
                }
            });
            for (Future<Object> each : threads.invokeAll(Collections.nCopies(THREADS, worker))) {
                each.get();
            }
        } finally {
            threads.shutdown();
        }
        return results.stream().sorted().toList();
    }

    private static List<Integer> numbers(int from, int to) {
        return IntStream.range(from, to).boxed().toList();
    }
}
