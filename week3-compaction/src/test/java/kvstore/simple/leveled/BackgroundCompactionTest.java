package kvstore.simple.leveled;

import static kvstore.simple.check.Fixtures.DATA;
import static kvstore.simple.check.Fixtures.bytes;
import static kvstore.simple.check.Fixtures.directory;
import static kvstore.simple.check.Fixtures.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.io.ForwardingDisk;
import kvstore.io.ReadFile;
import kvstore.io.sim.CrashState;
import kvstore.io.sim.Fault;
import kvstore.io.sim.OperationKind;
import kvstore.io.sim.SimulatedDisk;
import kvstore.simple.Bytes;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import kvstore.simple.lsm.MergeIterator;
import kvstore.simple.lsm.SSTable;
import kvstore.simple.lsm.Tables;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** There are no threads: background work runs when the test says so, and so every failure repeats. */
class BackgroundCompactionTest {
    private static final List<KeyValue> FOUR = List.of(put("a", "1"), put("b", "2"), put("c", "3"), put("d", "4"));

    private final SimulatedDisk disk = new SimulatedDisk();
    private final Deque<Runnable> pending = new ArrayDeque<>();
    private DataDirectory directory;
    private LeveledTables tables;

    /** An entry to flush as soon as the merge has written table 4, its first output. */
    private @Nullable KeyValue flushedDuringMerge;

    private int flushedAt;

    @BeforeEach
    void open() throws IOException {
        ForwardingDisk hooked = new ForwardingDisk(disk) {
            @Override
            public ReadFile openRead(Path file) throws IOException {
                KeyValue entry = flushedDuringMerge;
                if (entry != null && file.endsWith(FileNames.table(4))) {
                    flushedDuringMerge = null;
                    flush(List.of(entry));
                    flushedAt = BackgroundCompactionTest.this.disk.operationCount();
                }
                return super.openRead(file);
            }
        };
        directory = DataDirectory.open(DATA, "test", hooked, _ -> {});
        tables = new LeveledTables(directory, 1000, Settings.DEFAULTS, pending::add);
    }

    @Test
    void flushDuringAMergeIsKeptThroughAnyPowerCut() throws IOException {
        flush(FOUR);
        flushedDuringMerge = put("a", "new");
        runBackgroundWork();
        List<KeyValue> expected = List.of(put("a", "new"), FOUR.get(1), FOUR.get(2), FOUR.get(3));

        assertThat(tables.version().tables()).extracting(Table::number).containsExactly(5L, 4L);
        for (int cut = flushedAt; cut <= disk.operationCount(); cut++) {
            for (CrashState crash : disk.history().statesAfter(cut, 2)) {
                try (Tables recovered =
                        new LeveledTables(directory(crash.disk()), 1000, Settings.DEFAULTS, Runnable::run)) {
                    recovered.recover();

                    assertThat(new MergeIterator(recovered.scans(Bytes.EMPTY)).toList())
                            .as(crash.describe())
                            .isEqualTo(expected);
                }
            }
        }
    }

    @Test
    void tableIsDeletedOnlyAfterItsLastReader() throws IOException {
        flush(FOUR);
        Tables.Pinned first = tables.pin();
        try (Tables.Pinned last = tables.pin()) {
            runBackgroundWork();
            first.close();
            runBackgroundWork();

            assertThat(SSTable.numbersIn(directory)).containsExactly(0L, 1L, 2L, 3L, 4L);
            assertThat(new MergeIterator(last.scans(Bytes.EMPTY)).toList()).isEqualTo(FOUR);
        }
        runBackgroundWork();

        assertThat(SSTable.numbersIn(directory)).containsExactly(4L);
    }

    @Test
    void flushWaitsOnlyWhenCompactionFallsFarBehind() throws IOException {
        for (int count = 1; count <= LeveledTables.MAX_LEVEL_0_TABLES; count++) {
            flush(List.of(put("a", "old")));

            assertThat(tables.version().level(0)).hasSize(count);
        }
        flush(List.of(put("a", "new")));

        assertThat(tables.version().level(0)).hasSize(1);
    }

    @Test
    void failedMergeLosesNothingAndFailsTheNextFlush() throws IOException {
        flush(FOUR);
        disk.inject(Fault.at(1).on(OperationKind.APPEND));
        runBackgroundWork();

        assertThat(tables.get(bytes("a"))).isEqualTo(put("a", "1"));
        assertThatThrownBy(() -> flush(List.of(put("e", "5")))).hasMessageContaining("the compaction failed");
    }

    /** Adds a table for each entry. */
    private void flush(List<KeyValue> entries) throws IOException {
        for (KeyValue entry : entries) {
            tables.add(EntryIterator.of(List.of(entry)));
        }
    }

    private void runBackgroundWork() {
        while (!pending.isEmpty()) {
            pending.remove().run();
        }
    }
}
