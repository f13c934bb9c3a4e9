package kvstore.bench.peers;

import static kvstore.bench.survey.Survey.require;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import kvstore.Compression;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.bench.store.Subject;
import kvstore.bench.store.SubjectProvider.Settings;
import kvstore.bench.store.Subjects;
import kvstore.bench.survey.Survey;
import kvstore.bench.survey.Survey.Job;
import kvstore.bench.survey.Survey.Row;
import kvstore.bench.workload.Keys;
import kvstore.view.Codec;
import kvstore.view.StoreMap;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;

/** The first part of {@code benchmarks/run survey}: the interfaces that run in the application's process. */
public final class EmbeddedSurveyMain {
    private static final Settings SETTINGS = new Settings(false, 64 << 20, 256 << 20, Compression.NONE);
    private static final int RANGE_KEYS = 50;
    private static final int BATCH_KEYS = 100;
    private static final int ACCOUNTS = 10;

    private static final List<Row<Subject>> JAVA_API = List.of(
            new Row<>("put", 1, each((store, i) -> store.put(key(i), value(100)))),
            new Row<>("get", 1, each((store, i) -> require(store.get(key(i)) != null, "a key is missing"))),
            new Row<>("multi-get of 100 keys, per key", 1, EmbeddedSurveyMain::getInBatches),
            new Row<>("scan, per key", 1, (store, count) -> require(scan(store, 0, count) == count, "too few keys")),
            new Row<>("scan of 50 keys", 10, each((store, i) -> scan(store, i, RANGE_KEYS))),
            new Row<>("put of 32 KB", 100, each((store, i) -> store.put(key(i), value(32 << 10)))),
            new Row<>("delete", 1, each((store, i) -> store.delete(key(i)))));

    private static final List<Row<TypedMap>> TYPED_MAPS = List.of(
            new Row<>(
                    "`put`",
                    1,
                    each((typed, i) -> typed.map.put(2 * i, HexFormat.of().formatHex(value(50))))),
            new Row<>("`get`", 1, each((typed, i) -> require(typed.map.get(2 * i) != null, "a key is missing"))),
            new Row<>("`floorKey`", 1, each((typed, i) -> require(typed.floor.apply(2 * i + 1) == 2 * i, "wrong key"))),
            new Row<>("iteration, per key", 1, (typed, count) -> require(iterate(typed.map) == count, "too few keys")),
            new Row<>("`merge`", 10, each((typed, i) -> typed.map.merge(2 * i, "x", String::concat))),
            new Row<>("`remove`", 1, each((typed, i) -> typed.map.remove(2 * i))));

    private static final List<Row<Accounts>> TUPLE_KEYS = List.of(
            new Row<>("typed transaction", 1, each((bank, i) -> bank.deposit(i / ACCOUNTS, i % ACCOUNTS))),
            new Row<>("stream of 10 keys", ACCOUNTS, each((bank, i) -> require(bank.total(i) > 0, "no accounts"))));

    private static final List<Row<StateStore>> STATE_STORES = List.of(
            new Row<>("`put`", 1, each((state, i) -> state.store.put(Bytes.wrap(key(i)), value(100)))),
            new Row<>("`get`", 1, each((state, i) -> require(state.store.get(Bytes.wrap(key(i))) != null, "no key"))),
            new Row<>("`all`, per key", 1, (state, count) -> require(drain(state.store.all()) == count, "too few")),
            new Row<>(
                    "`range` of 50 keys",
                    10,
                    each((state, i) ->
                            drain(state.store.range(Bytes.wrap(key(i)), Bytes.wrap(key(i + RANGE_KEYS - 1)))))),
            new Row<>("`delete`", 1, each((state, i) -> state.store.delete(Bytes.wrap(key(i))))));

    /** MVStore's map has {@code floorKey}, but is no {@code NavigableMap}. */
    private record TypedMap(Map<Long, String> map, UnaryOperator<Long> floor, Closeable store) implements Closeable {
        @Override
        public void close() throws IOException {
            store.close();
        }
    }

    private record StateStore(org.apache.kafka.streams.state.KeyValueStore<Bytes, byte[]> store) implements Closeable {
        @Override
        public void close() {
            store.close();
        }
    }

    private interface Step<T> {
        void run(T target, long index) throws IOException;
    }

    private EmbeddedSurveyMain() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Survey survey = new Survey(arguments);
        survey.printHeader();
        survey.compare(
                "Java API; RocksDB",
                directory -> Subjects.named(TransactionsMain.OURS).open(directory, SETTINGS),
                directory -> Subjects.named(Subjects.ROCKSDB_FILTERED).open(directory, SETTINGS),
                JAVA_API);
        survey.compare("typed maps; MVStore", EmbeddedSurveyMain::storeMap, EmbeddedSurveyMain::mvMap, TYPED_MAPS);
        survey.compare(
                "tuple keys; MVStore's transactions",
                directory -> new Accounts.InStoreMap(ourStore(directory)),
                directory -> new Accounts.InMvStore(mvStore(directory)),
                TUPLE_KEYS);
        survey.compare(
                "Kafka Streams; its RocksDB store",
                directory -> new StateStore(new StateStoreLoad(true, directory).open(directory)),
                directory -> new StateStore(new StateStoreLoad(false, directory).open(directory)),
                STATE_STORES);
    }

    private static KeyValueStore ourStore(Path directory) throws IOException {
        return StorageEngine.named(TransactionsMain.OURS).open(directory, SETTINGS.storeOptions());
    }

    private static TypedMap storeMap(Path directory) throws IOException {
        KeyValueStore store = ourStore(directory);
        StoreMap<Long, String> map = StoreMap.of(store, Codec.longs(), Codec.strings());
        return new TypedMap(map, key -> Objects.requireNonNull(map.floorKey(key)), store);
    }

    private static MVStore mvStore(Path directory) {
        return new MVStore.Builder()
                .fileName(directory.resolve("store.mv").toString())
                .cacheSize((int) (SETTINGS.cacheBytes() >> 20))
                .open();
    }

    private static TypedMap mvMap(Path directory) {
        MVStore store = mvStore(directory);
        MVMap<Long, String> map = store.openMap("entries");
        return new TypedMap(map, map::floorKey, store::close);
    }

    /** Returns a job that visits the indexes below its count in random order. */
    private static <T> Job<T> each(Step<T> step) {
        return (target, count) -> {
            Keys order = new Keys(count, ThreadLocalRandom.current().nextLong());
            for (int i = 0; i < count; i++) {
                step.run(target, order.permuted(i));
            }
        };
    }

    private static void getInBatches(Subject store, int count) throws IOException {
        Keys order = new Keys(count, ThreadLocalRandom.current().nextLong());
        for (int first = 0; first < count; first += BATCH_KEYS) {
            List<byte[]> keys = IntStream.range(first, Math.min(count, first + BATCH_KEYS))
                    .mapToObj(i -> key(order.permuted(i)))
                    .toList();
            require(!store.getAll(keys).contains(null), "a key is missing");
        }
    }

    private static long scan(Subject store, long first, int limit) throws IOException {
        return store.scan(key(first), limit, (key, value) -> {});
    }

    private static long iterate(Map<Long, String> map) {
        long entries = 0;
        for (Map.Entry<Long, String> entry : map.entrySet()) {
            entries += entry.getValue().isEmpty() ? 0 : 1;
        }
        return entries;
    }

    private static long drain(KeyValueIterator<Bytes, byte[]> range) {
        try (range) {
            long entries = 0;
            for (; range.hasNext(); range.next()) {
                entries++;
            }
            return entries;
        }
    }

    private static byte[] key(long index) {
        return Keys.inOrder(index);
    }

    private static byte[] value(int bytes) {
        byte[] value = new byte[bytes];
        ThreadLocalRandom.current().nextBytes(value);
        return value;
    }
}
