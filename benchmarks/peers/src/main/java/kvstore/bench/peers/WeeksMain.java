package kvstore.bench.peers;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAccumulator;
import kvstore.Compression;
import kvstore.bench.process.ChildJvm;
import kvstore.bench.process.LargePages;
import kvstore.bench.process.MachineInfo;
import kvstore.bench.process.Measurements;
import kvstore.bench.process.ScratchDirectory;
import kvstore.bench.process.StoreRound;
import kvstore.bench.report.RatioTable;
import kvstore.bench.report.RatioTable.Ratio;
import kvstore.bench.sidebyside.Worker;
import kvstore.bench.store.Subject;
import kvstore.bench.store.SubjectProvider;
import kvstore.bench.workload.Keys;
import kvstore.bench.workload.Plan;
import kvstore.bench.workload.Values;
import kvstore.bench.workload.Workload;
import kvstore.simple.leveled.SimpleLeveledEngine;
import kvstore.simple.lsm.SimpleLsmEngine;
import org.jspecify.annotations.Nullable;

/** {@code benchmarks/run weeks [ROUNDS]}: compares the engines of weeks 2 and 3 with RocksDB. Prints a Markdown table. */
public final class WeeksMain {
    private static final String WEEK2 = "week2";
    private static final String WEEK3 = "week3";
    private static final String PEER = "RocksDB";
    private static final List<String> STORES = List.of(WEEK2, WEEK3, PEER);
    private static final long TIMEOUT_SECONDS = 600;
    private static final String LONGEST_PUT = "longestPut";
    private static final String SHORT_SEEKS = "shortSeeks";
    private static final int SEEKS = 100_000;

    private static final List<Workload> WORKLOADS = Workload.named(
            List.of("fillrandom", "overwrite", "readrandom", "readmissing", "seekrandom", "readwhilewriting"));
    private static final Plan PLAN =
            new Plan(WORKLOADS, 1_000_000, 100, 1, 64 << 20, 256 << 20, 2, 1).with(Compression.LZ4, 50, 0);

    /** Each row's label, and the name of its metric. */
    private static final List<Map.Entry<String, String>> ROWS = List.of(
            Map.entry("random puts/s", "fillrandom"),
            Map.entry("overwrites/s", "overwrite"),
            Map.entry("gets/s", "readrandom"),
            Map.entry("gets/s of missing keys", "readmissing"),
            Map.entry("seeks/s, to read one entry", SHORT_SEEKS),
            Map.entry("seeks/s, to read 51 entries", "seekrandom"),
            Map.entry("gets/s beside a writer", "readwhilewriting.reader"),
            Map.entry("puts/s of that writer", "readwhilewriting.writer"),
            Map.entry("longest put, ms (lower is better)", LONGEST_PUT));

    private WeeksMain() {}

    public static void main(String[] arguments) throws IOException {
        if (arguments.length > 1 || (arguments.length == 1 && !arguments[0].matches("[1-9][0-9]{0,2}"))) {
            System.err.println("usage: benchmarks/run weeks [ROUNDS], with 1 to 999 rounds");
            System.exit(2);
        }
        int rounds = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 3;
        Path parent = Path.of(System.getProperty("kvstore.bench.directory"));
        MachineInfo machine = MachineInfo.look(parent);
        RatioTable table =
                new RatioTable(STORES, List.of(Ratio.of(WEEK2, PEER), Ratio.of(WEEK3, PEER), Ratio.of(WEEK3, WEEK2)));
        for (int round = 0; round < rounds; round++) {
            for (String store : StoreRound.order(STORES, round)) {
                System.err.println("round " + (round + 1) + ": " + store);
                Measurements measured = Measurements.empty();
                try (ScratchDirectory scratch = ScratchDirectory.in(parent, store)) {
                    List<String> java = LargePages.with("-Xmx1g", "-Djava.io.tmpdir=" + scratch.path());
                    new ChildJvm(
                                    java,
                                    Child.class,
                                    List.of(store, scratch.path().toString()))
                            .run(measured, TIMEOUT_SECONDS);
                }
                for (Map.Entry<String, String> row : ROWS) {
                    Double value = measured.metrics().get(row.getValue());
                    table.add(row.getKey(), store, requireNonNull(value, row.getValue()));
                }
            }
        }
        System.out.print(table.markdown(RatioTable.caption(rounds, machine, "benchmarks/run weeks " + rounds)));
    }

    /** The process for one store in one round. Its arguments are the store's name and a directory. */
    public static final class Child {
        private Child() {}

        public static void main(String[] arguments) throws Exception {
            LongAccumulator longestPut = new LongAccumulator(Math::max, 0);
            Path directory = Path.of(arguments[1], "stores");
            Measurements measured = Worker.run(new Provider(arguments[0], longestPut), PLAN, directory);
            measured.add(LONGEST_PUT, longestPut.get() / 1e6);
            measured.add(SHORT_SEEKS, shortSeeksPerSecond(arguments[0], Path.of(arguments[1], "seeks")));
            measured.print();
        }

        /** Fills a new store, and seeks without reading on. The first of two passes warms up the cache. */
        private static double shortSeeksPerSecond(String name, Path directory) throws Exception {
            Keys keys = new Keys(PLAN.count(), 1);
            Values values = PLAN.values();
            byte[] key = new byte[Keys.BYTES];
            try (Subject store =
                    new Provider(name, new LongAccumulator(Math::max, 0)).open(directory, PLAN.settings(false))) {
                for (long i = 0; i < keys.count(); i++) {
                    keys.shuffled(i, key);
                    store.put(key, values.get(i));
                }
                long began = 0;
                for (int i = -SEEKS; i < SEEKS; i++) {
                    began = i == 0 ? System.nanoTime() : began;
                    byte[] from = Keys.inOrder(Math.floorMod(Keys.mix(i), keys.count()));
                    if (store.scan(from, 1, (_, _) -> {}) != 1) {
                        throw new IllegalStateException("a seek to a stored key found nothing: store=" + name);
                    }
                }
                return SEEKS * 1e9 / (System.nanoTime() - began);
            }
        }
    }

    /** Opens one of the stores. Opening resets the longest put, which therefore excludes the worker's warm-up. */
    private record Provider(String name, LongAccumulator longestPut) implements SubjectProvider {
        @Override
        public String version() {
            return name.equals(PEER) ? new RocksDbWithFilters().version() : "this project";
        }

        @Override
        public Subject open(Path directory, Settings settings) throws IOException {
            longestPut.reset();
            Subject store = switch (name) {
                case WEEK2 -> Subject.of(new SimpleLsmEngine().open(directory, settings.storeOptions()));
                case WEEK3 -> Subject.of(new SimpleLeveledEngine().open(directory, settings.storeOptions()));
                case PEER -> new RocksDbWithFilters().open(directory, settings);
                default -> throw new IllegalArgumentException("there is no store '" + name + "'; there are " + STORES);
            };
            return new TimedPuts(store, longestPut);
        }
    }

    /** Times every put. The workloads time only every eighth, and would miss most write stalls. */
    private record TimedPuts(Subject store, LongAccumulator longestNanos) implements Subject {
        @Override
        public void put(byte[] key, byte[] value) throws IOException {
            long started = System.nanoTime();
            store.put(key, value);
            longestNanos.accumulate(System.nanoTime() - started);
        }

        @Override
        public void delete(byte[] key) throws IOException {
            store.delete(key);
        }

        @Override
        public byte @Nullable [] get(byte[] key) throws IOException {
            return store.get(key);
        }

        @Override
        public long scan(byte @Nullable [] from, long limit, EntryConsumer consumer) throws IOException {
            return store.scan(from, limit, consumer);
        }

        @Override
        public Map<String, Long> stats() {
            return store.stats();
        }

        @Override
        public void close() throws IOException {
            store.close();
        }
    }
}
