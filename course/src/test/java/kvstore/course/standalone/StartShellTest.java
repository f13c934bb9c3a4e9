package kvstore.course.standalone;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kvstore.simple.check.Fixtures.DATA;
import static kvstore.simple.check.Fixtures.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kvstore.Durability;
import kvstore.KeyValueStore;
import kvstore.Limits;
import kvstore.StoreLockedException;
import kvstore.StoreOptions;
import kvstore.io.Disk;
import kvstore.io.sim.Fault;
import kvstore.io.sim.OperationKind;
import kvstore.io.sim.SimulatedDisk;
import kvstore.own.lsm.OwnLsmEngine;
import kvstore.simple.adapter.ManagedStore;
import kvstore.simple.lsm.SimpleLsmEngine;
import kvstore.simple.lsm.SimpleLsmFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StartShellTest {
    private final SimulatedDisk disk = new SimulatedDisk();

    @Test
    void statsShowAnExplicitAndAnAutomaticFlush() throws IOException {
        try (ManagedStore store = open(DATA, disk)) {
            assertThat(type(store, true, "PUT user:1 {\"name\":\"Alice\"}", "STATS", "flush", "STATS", "GET user:1"))
                    .containsSubsequence(
                            "num_sstables: 0", "memtable_size: 0", "num_sstables: 1", "{\"name\":\"Alice\"}");
            assertThat(type(store, true, "PUT large " + "x".repeat(5000), "DELETE user:1", "STATS", "GET user:1"))
                    .containsSubsequence("num_sstables: 2", "(not found)");
        }
    }

    @Test
    void statsOfADesignThatDescribesNothingAreDashes() throws IOException {
        try (ManagedStore store = ManagedStore.open(new OwnLsmEngine(), DATA, disk, 4096, Durability.SYNC)) {
            assertThat(type(store, true, "PUT a 1", "STATS", "GET a"))
                    .containsExactly("OK", "memtable_size: -", "num_sstables: -", "log_size: -", "1");
        }
    }

    @Test
    void trailingSpacesMatterOnlyInAValue() throws IOException {
        try (ManagedStore store = open(DATA, disk)) {
            assertThat(type(store, true, "PUT a 1", "PUT b 2 ", "DELETE a ", "flush  ", "GET a ", "GET b "))
                    .containsExactly("OK", "OK", "OK", "OK", "(not found)", "2 ");
        }
    }

    @Test
    void failedWriteStopsWritesButNotReads() throws IOException {
        try (ManagedStore store = open(DATA, disk)) {
            type(store, true, "PUT a 1");
            disk.inject(Fault.at(1).on(OperationKind.FORCE));

            assertThat(type(store, false, "PUT a 2")).singleElement().asString().startsWith("Error: ");
            assertThat(type(store, false, "PUT b 3", "FLUSH"))
                    .hasSize(2)
                    .allMatch(line -> line.contains("writes are stopped"));
            assertThat(type(store, true, "SCAN")).containsExactly("a 1");
        }
    }

    @Test
    void invalidKeyIsRejectedWithoutStoppingWrites() throws IOException {
        String longest = "k".repeat(Limits.MAX_KEY_BYTES);
        String error = "Error: a key has 1 to 65536 bytes";
        try (ManagedStore store = open(DATA, disk)) {
            assertThat(type(store, false, "DELETE ", "PUT k" + longest + " 1", "PUT " + longest + " 1"))
                    .containsExactly(error, error, "OK");
        }
    }

    @Test
    void plainDiskLocksTheDirectoryAndSharesItsFilesWithTheEngine(@TempDir Path parent) throws IOException {
        Path data = parent.resolve("new/data");
        try (ManagedStore store = open(data, new PlainDisk())) {
            type(store, true, "PUT a 1", "FLUSH", "PUT b 2");

            assertThatThrownBy(() -> open(data.resolve("."), new PlainDisk())).isInstanceOf(StoreLockedException.class);
        }
        try (KeyValueStore store = new SimpleLsmEngine().open(data, StoreOptions.defaults())) {
            store.put(bytes("c"), bytes("3"));
        }
        try (ManagedStore store = open(data, new PlainDisk())) {
            assertThat(type(store, true, "SCAN")).containsExactly("a 1", "b 2", "c 3");
        }
    }

    @Test
    void fileInPlaceOfTheDirectoryIsRefused(@TempDir Path parent) throws IOException {
        Path file = Files.createFile(parent.resolve("data"));

        assertThatThrownBy(() -> open(file, new PlainDisk())).hasMessage(file + " is a file, not a directory");
    }

    private static ManagedStore open(Path path, Disk disk) throws IOException {
        return ManagedStore.open(new SimpleLsmFactory(), path, disk, 4096, Durability.SYNC);
    }

    /** Returns the output after the greeting. */
    private static List<String> type(ManagedStore store, boolean succeeds, String... lines) throws IOException {
        ByteArrayInputStream in = new ByteArrayInputStream(bytes(String.join("\n", lines)));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        assertThat(StartShell.run(store, in, new PrintStream(out, true, UTF_8))).isEqualTo(succeeds);
        return out.toString(UTF_8).lines().skip(1).toList();
    }
}
