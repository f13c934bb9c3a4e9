package kvstore.cli.observe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.cli.command.Engines;
import kvstore.cli.explain.ExplainedOperation;
import kvstore.cli.explain.StepTable;
import kvstore.cli.stats.StatsJson;
import kvstore.cli.stats.StatsText;
import kvstore.explain.Action;
import kvstore.explain.Figure;
import kvstore.io.sim.SimulatedDisk;
import kvstore.own.lsm.OwnLsmEngine;
import kvstore.waiting.Eventually;
import kvstore.watch.StorePicture.TablePart;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ObservedEngineTest {
    private static final int TABLES = 12;
    private static final int KEYS = 20;

    private final List<String> events = new CopyOnWriteArrayList<>();

    @Test
    void getNamesTheTableThatItRead() throws Exception {
        try (KeyValueStore store = filled(Engines.named("week2"))) {
            List<String> lines = StepTable.of(ExplainedOperation.get(store, key(0, 3)));

            assertThat(lines.get(1)).matches("sstable_3.db +block +done .* 1 block read, 4,096 bytes");
            assertThat(String.join("\n", lines))
                    .contains("read 1 of 12 tables; a get searches at most 12", "(4,096 bytes), - from the cache");
        }
    }

    @Test
    void getWithoutIoSaysWhereTheValueWas() throws Exception {
        try (KeyValueStore store = filled(Engines.named("week2"))) {
            store.get(key(0, 3));

            assertThat(String.join("\n", StepTable.of(ExplainedOperation.get(store, key(0, 3)))))
                    .contains("read 0 of 12 tables (the value was in memory)");
        }
    }

    @Test
    void getSearchesFewerTablesInWeek3() throws Exception {
        try (KeyValueStore store = filled(Engines.named("week3"))) {
            assertThat(String.join("\n", StepTable.of(ExplainedOperation.get(store, key(0, 3)))))
                    .containsPattern("a get searches at most [1-6]\n");
        }
    }

    @Test
    void seekReadsEveryTableInWeek2AndFewerInWeek3() throws Exception {
        assertThat(filesOfASeek("week1")).isZero();
        assertThat(filesOfASeek("week2")).isEqualTo(TABLES);
        assertThat(filesOfASeek("week3")).isBetween(1L, TABLES / 2L);
    }

    private long filesOfASeek(String engine) throws Exception {
        try (KeyValueStore store = filled(Engines.named(engine))) {
            try (Cursor cursor = store.scan(KeyRange.all())) {
                assertThat(cursor.next()).isTrue();
                assertThat(cursor.next()).isTrue();
            }
            assertThat(store.stats().value("seeks")).hasValue(1);
            return store.stats().value("seek_files_read").orElseThrow();
        }
    }

    @Test
    void tracedScanCountsAllOfItsReads() throws Exception {
        try (KeyValueStore store = filled(Engines.named("week2"))) {
            long before = store.stats().value("bytes_read").orElseThrow();

            ExplainedOperation scan = ExplainedOperation.scan(store, KeyRange.all(), false, Long.MAX_VALUE);

            assertThat(scan.explanation().sum(Figure.BYTES_READ))
                    .isGreaterThan(TABLES * KEYS * 1000)
                    .isEqualTo(store.stats().value("bytes_read").orElseThrow() - before);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"week1", "week2", "week3"})
    void putAppendsToTheLogAndFsyncsIt(String engine) throws IOException {
        try (KeyValueStore store = open(Engines.named(engine))) {
            ExplainedOperation put = ExplainedOperation.put(store, key(0, 0), new byte[10]);

            assertThat(put.explanation().steps())
                    .map(step -> step.place().name() + " " + step.action())
                    .containsExactly("wal.log " + Action.APPEND, "wal.log " + Action.FORCE, "engine " + Action.APPLY);
            assertThat(store.stats().value("fsyncs")).hasValue(1);
            assertThat(store.stats().value("bytes_written"))
                    .hasValue(put.explanation().sum(Figure.LOG_BYTES));
            assertThat(events).isEmpty();
        }
    }

    @Test
    void flushAndCompactionReportTheirFiles() throws IOException {
        try (KeyValueStore store = open(Engines.named("week3"))) {
            store.put(key(0, 0), new byte[10]);

            store.flush();
            store.compact(KeyRange.all());

            assertThat(events).hasSize(2);
            assertThat(events.get(0))
                    .startsWith(
                            "flush: created sstable_0.db; created and deleted wal_2.log; replaced wal.log, STORE, MANIFEST; read ");
            assertThat(events.get(1))
                    .startsWith("compaction: created sstable_1.db; replaced MANIFEST; deleted sstable_0.db; read ");
        }
    }

    @Test
    void backgroundFlushReportsItsFiles() throws Exception {
        StoreOptions options =
                StoreOptions.defaults().withDisk(new SimulatedDisk()).withMemtableBytes(4096);
        try (KeyValueStore store =
                Engines.observed(Engines.named("week2"), events::add).open(Path.of("/store"), options)) {
            store.put(key(0, 0), new byte[5000]);
            store.put(key(1, 0), new byte[10]);
            Eventually.isTrue(() -> store.stats().value("background_work").orElseThrow() == 0);

            assertThat(events).contains("background: created sstable_0.db", "background: deleted wal_2.log");
        }
    }

    @Test
    void designThatDescribesNothingHasDashesAndFiles() throws Exception {
        try (KeyValueStore store = filled(new OwnLsmEngine())) {
            List<String> get = StepTable.of(ExplainedOperation.get(store, key(0, 3)));

            assertThat(get.get(1)).startsWith("files/sstable_3.db ");
            assertThat(StatsText.main(store.stats()))
                    .startsWith("memtable_size: -", "num_sstables: -", "files_per_get: 1.00", "files_per_seek: -");
            assertThat(StatsJson.of(store.stats()))
                    .startsWith("{\"memtable_size\":null,")
                    .doesNotContain("read_amplification");
            assertThat(store.picture().tables()).map(TablePart::name).contains("files/sstable_3.db");
        }
    }

    @Test
    void productionEngineIsNotWrapped() {
        StorageEngine leveled = Engines.named("leveled");

        assertThat(Engines.observed(leveled, events::add)).isSameAs(leveled);
    }

    @Test
    void transactionIsStillRefusedWhenItBegins() throws IOException {
        try (KeyValueStore store = open(Engines.named("week2"))) {
            assertThatThrownBy(store::beginTransaction).hasMessageContaining("does not support transactions");
        }
    }

    /** Flushes tables whose key ranges overlap. */
    private KeyValueStore filled(StorageEngine engine) throws Exception {
        KeyValueStore store = open(engine);
        for (int table = 0; table < TABLES; table++) {
            for (int number = 0; number < KEYS; number++) {
                store.put(key(number, table), new byte[1000]);
            }
            store.flush();
            Eventually.isTrue(() -> store.stats().value("background_work").orElse(0) == 0);
        }
        return store;
    }

    private KeyValueStore open(StorageEngine engine) throws IOException {
        return Engines.observed(engine, events::add)
                .open(Path.of("/store"), StoreOptions.defaults().withDisk(new SimulatedDisk()));
    }

    private static byte[] key(int number, int table) {
        return ((100 + number) + "-" + table).getBytes(UTF_8);
    }
}
