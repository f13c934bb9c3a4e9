package kvstore.simple.lsm;

import static kvstore.simple.check.Fixtures.bytes;
import static kvstore.simple.check.Fixtures.directory;
import static kvstore.simple.check.Fixtures.drain;
import static kvstore.simple.check.Fixtures.put;
import static kvstore.simple.check.Fixtures.tombstone;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import kvstore.CorruptionException;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.io.sim.SimulatedDisk;
import kvstore.simple.EntryIterator;
import org.junit.jupiter.api.Test;

class SimpleStackTest {
    private final SimulatedDisk disk = new SimulatedDisk();
    private final DataDirectory directory = directory(disk);
    private final TableStack stack = new TableStack(directory);

    @Test
    void newestEntryWinsEvenIfItIsATombstone() throws IOException {
        stack.add(EntryIterator.of(List.of(put("a", "old"), put("b", "old"), put("c", "old"))));
        stack.add(EntryIterator.of(List.of(put("a", "new"), tombstone("b"))));

        assertThat(stack.get(bytes("a"))).isEqualTo(put("a", "new"));
        assertThat(stack.get(bytes("b"))).isEqualTo(tombstone("b"));
        assertThat(stack.get(bytes("c"))).isEqualTo(put("c", "old"));
        assertThat(stack.get(bytes("d"))).isNull();
    }

    @Test
    void recoveryRestoresTheOrderOfTheTables() throws IOException {
        addTables(12);
        TableStack recovered = new TableStack(directory);
        recovered.recover();
        recovered.add(EntryIterator.of(List.of(put("k", "12"))));

        List<EntryIterator> scans = recovered.scans(bytes("k"));
        assertThat(scans).hasSize(13);
        assertThat(SSTable.numbersIn(directory)).hasSize(13).startsWith(0L).endsWith(12L);
        for (int age = 0; age <= 12; age++) {
            assertThat(drain(scans.get(age))).containsExactly(put("k", String.valueOf(12 - age)));
        }
    }

    @Test
    void gapInTheTableNumbersIsCorruption() throws IOException {
        addTables(3);
        directory.delete(FileNames.table(1));

        assertThatThrownBy(new TableStack(directory)::recover).isInstanceOf(CorruptionException.class);
    }

    @Test
    void closeLeavesNoTableOpen() throws IOException {
        addTables(2);
        TableStack recovered = new TableStack(directory);
        recovered.recover();

        recovered.close();

        assertThat(disk.openFiles()).as("files left open").isZero();
    }

    private void addTables(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            stack.add(EntryIterator.of(List.of(put("a", ""), put("k", String.valueOf(i)))));
        }
        stack.close();
    }
}
