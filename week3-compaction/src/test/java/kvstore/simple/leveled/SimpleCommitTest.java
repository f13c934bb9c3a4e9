package kvstore.simple.leveled;

import static kvstore.simple.check.Fixtures.directory;
import static kvstore.simple.check.Fixtures.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import kvstore.CorruptionException;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.io.sim.Fault;
import kvstore.io.sim.OperationKind;
import kvstore.io.sim.SimulatedDisk;
import kvstore.simple.EntryIterator;
import kvstore.simple.lsm.SSTable;
import org.junit.jupiter.api.Test;

class SimpleCommitTest {
    private final SimulatedDisk disk = new SimulatedDisk();
    private final DataDirectory directory = directory(disk);
    private final LeveledTables tables = new LeveledTables(directory, 4096, Settings.DEFAULTS, Runnable::run);

    @Test
    void flushedTablesAreListedOnLevel0() throws IOException {
        tables.addToLevel0(oneEntry());
        tables.addToLevel0(oneEntry());

        assertThat(ManifestFile.read(directory)).isEqualTo(Map.of(0L, 0, 1L, 0));
        assertThat(tables.version().level(0)).hasSize(2);
    }

    @Test
    void recoveryOpensListedTablesAndDeletesTheOthers() throws IOException {
        for (long number : List.of(3L, 500L, 501L)) {
            SSTable.create(directory, number, oneEntry()).close();
        }
        ManifestFile.write(directory, Map.of(500L, 2));
        tables.recover();

        assertThat(tables.version().level(2)).extracting(Table::number).containsExactly(500L);
        assertThat(SSTable.numbersIn(directory)).containsExactly(500L);
    }

    @Test
    void missingTableIsCorruptionAndNothingIsDeleted() throws IOException {
        SSTable.create(directory, 1, oneEntry()).close();
        ManifestFile.write(directory, Map.of(2L, 0));

        assertThatThrownBy(tables::recover).isInstanceOf(CorruptionException.class);
        assertThat(SSTable.numbersIn(directory)).containsExactly(1L);
    }

    @Test
    void nothingChangesUntilTheManifestIsDurable() throws IOException {
        SSTable.create(directory, 9, oneEntry()).close();
        disk.inject(Fault.at(1).on(OperationKind.FORCE).onFile(FileNames.temporary(FileNames.MANIFEST)));

        assertThatThrownBy(() -> tables.addToLevel0(oneEntry())).isInstanceOf(IOException.class);
        assertThat(tables.version().tables()).isEmpty();
        assertThat(SSTable.numbersIn(directory)).contains(9L);
    }

    @Test
    void deletedTableIsClosed() throws IOException {
        tables.addToLevel0(oneEntry());
        ManifestFile.write(directory, Map.of());

        tables.recover(); // commits a version without the open table, as a compaction will

        assertThat(disk.openFiles()).as("files left open").isZero();
    }

    private static EntryIterator oneEntry() {
        return EntryIterator.of(List.of(put("a", "1")));
    }
}
