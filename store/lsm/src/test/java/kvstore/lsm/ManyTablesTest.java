package kvstore.lsm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import kvstore.CorruptionException;
import kvstore.Durability;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.directory.DataDirectory;
import kvstore.directory.FileNames;
import kvstore.files.Inventory;
import kvstore.io.sim.SimulatedDisk;
import kvstore.waiting.Eventually;
import kvstore.wal.LogWriter;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Tests a store with so many small tables that the inventory is not rewritten for each new one. */
class ManyTablesTest {
    private static final Path DIRECTORY = Path.of("/data");
    private static final int TABLES = 70;

    private final SimulatedDisk disk = new SimulatedDisk();

    @Test
    @DisplayName("P1: tables that the inventory does not list yet survive a crash")
    void tablesNotYetInTheInventoryAreFound() throws Exception {
        SimulatedDisk killed = killedWithTables();
        assertThat(Inventory.read(killed, DIRECTORY).tables()).hasSizeBetween(1, TABLES - 1);

        try (KeyValueStore store = open(killed)) {
            for (int i = 0; i < TABLES; i++) {
                assertThat(store.get(key(i))).as("key %d", i).isNotNull();
            }
            assertThat(Inventory.read(killed, DIRECTORY).tables()).hasSize(TABLES);
        }
    }

    @Test
    @DisplayName("P5.2: the loss of the newest table is detected, although the inventory does not list it")
    void missingNewestTableIsCorruption() throws Exception {
        SimulatedDisk killed = killedWithTables();

        killed.delete(DIRECTORY.resolve(FileNames.table(TABLES - 1)));

        assertThatThrownBy(() -> open(killed)).isInstanceOf(CorruptionException.class);
    }

    @Test
    void upgradeIsAdvisedAtAThousandTables() throws IOException {
        makeStore(999);

        try (KeyValueStore store = open(disk)) {
            assertThat(store.stats().value("upgrade_advised")).hasValue(0);
            store.put(key(0), new byte[1]);
            store.flush();
            assertThat(store.stats().value("upgrade_advised")).hasValue(1);
        }
    }

    private SimulatedDisk killedWithTables() throws Exception {
        try (KeyValueStore store = open(disk)) {
            for (int i = 0; i < TABLES; i++) {
                store.put(key(i), new byte[1]);
                store.flush();
            }
            // flush() returns before the last log is deleted, and recovery would rebuild a missing table from that log.
            Eventually.isTrue(() -> !disk.exists(DIRECTORY.resolve(FileNames.sealedLog(TABLES - 1))));
            return disk.killed();
        }
    }

    /** Creates a store by copying one table, which is faster than flushing each table. */
    private void makeStore(int tables) throws IOException {
        try (KeyValueStore store = open(disk)) {
            store.put(key(0), new byte[1]);
            store.flush();
        }
        for (int i = 1; i < tables; i++) {
            disk.copy(DIRECTORY.resolve(FileNames.table(0)), DIRECTORY.resolve(FileNames.table(i)));
        }
        DataDirectory.publish(
                DIRECTORY,
                disk,
                FileNames.LOG,
                file -> LogWriter.begin(file, tables, 2, 1).mark());
    }

    private static byte[] key(int number) {
        return ("key" + number).getBytes(UTF_8);
    }

    private static KeyValueStore open(SimulatedDisk disk) throws IOException {
        StoreOptions options = StoreOptions.defaults().withDisk(disk).withDurability(Durability.SYNC);
        return StorageEngine.named("lsm").open(DIRECTORY, options);
    }
}
