package kvstore.simple.operations;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static kvstore.simple.check.Fixtures.bytes;
import static kvstore.simple.check.Fixtures.flipped;
import static kvstore.simple.operations.Stores.send;
import static kvstore.simple.operations.Stores.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import kvstore.io.sim.CrashState;
import kvstore.io.sim.SimulatedDisk;
import kvstore.simple.server.Command;
import kvstore.simple.server.Commands;
import kvstore.simple.server.Handler;
import kvstore.simple.server.Reply;
import org.junit.jupiter.api.Test;

class SimpleBackupTest {
    private static final String SETS =
            "*3\r\n$3\r\nSET\r\n$1\r\na\r\n$1\r\n1\r\n*3\r\n$3\r\nSET\r\n$1\r\nb\r\n$1\r\n2\r\n";
    private static final byte[] FILE = withTrailer("simple backup 1\n" + SETS);
    private static final Map<String, String> PAIRS = Map.of("a", "1", "b", "2");

    private final SimulatedDisk disk = new SimulatedDisk();
    private final BackupFolder folder = new BackupFolder(disk, Path.of("/backups"));
    private final Backend store;
    private final Backups backups;

    SimpleBackupTest() throws IOException {
        store = Backend.of(Stores.open(new SimulatedDisk()));
        backups = new Backups(store.commands(), store.source(), folder);
    }

    @Test
    void fileHasTheHeaderASetForEachKeyAndTheTrailer() throws IOException {
        NavigableMap<byte[], byte[]> pairs = BackupFile.newPairs();
        PAIRS.forEach((key, value) -> pairs.put(bytes(key), bytes(value)));

        assertThat(new String(BackupFile.encode(pairs), ISO_8859_1)).isEqualTo(new String(FILE, ISO_8859_1));
    }

    @Test
    void intactFileIsDecoded() throws IOException {
        assertThat(text(BackupFile.decode(FILE))).isEqualTo(PAIRS);
    }

    @Test
    void backupOfAnEmptyStoreIsValid() throws IOException {
        assertThat(BackupFile.decode(BackupFile.encode(BackupFile.newPairs()))).isEmpty();
    }

    @Test
    void fileTruncatedAtAnyByteIsRefused() {
        for (int length = 0; length < FILE.length; length++) {
            assertRefused(Arrays.copyOf(FILE, length), "the first " + length + " bytes");
        }
    }

    @Test
    void fileWithAnyFlippedByteIsRefused() {
        for (int offset = 0; offset < FILE.length; offset++) {
            assertRefused(flipped(FILE, offset), "a flip at offset " + offset);
        }
    }

    @Test
    void fileOfAnotherFormatIsRefused() {
        assertRefused(withTrailer("simple backup 2\n" + SETS), "format 2");
    }

    @Test
    void copyHasEveryKeyOfEveryPage() throws IOException {
        for (int key = 1; key <= 2 * Commands.MAX_RANGE_KEYS + 1; key++) {
            send(backups, "SET", "key" + key, key);

            assertThat(text(store.source().copy())).hasSize(key).containsEntry("key" + key, "" + key);
        }
    }

    @Test
    void copyContinuesAfterAKeyOfTheLargestSize() throws IOException {
        for (int key = 1; key < Commands.MAX_RANGE_KEYS; key++) {
            send(backups, "SET", "a" + key, key);
        }
        send(backups, "SET", "b".repeat(Command.MAX_WORD_BYTES), "the last of its page");
        send(backups, "SET", "c", "the first of the next page");

        assertThat(store.source().copy().size()).isEqualTo(Commands.MAX_RANGE_KEYS + 1);
    }

    @Test
    void binaryPairsAreRestoredAfterAPowerCut() throws IOException {
        byte[] key = {(byte) 0xff, '\r', '\n', 0};
        byte[] value = {(byte) 0x80, '\n'};
        send(backups, "SET", key, value);
        send(backups, "SET", "empty", "");
        assertThat(send(backups, "BACKUP", "monday")).isEqualTo(new Reply.Int(2));

        for (CrashState state : disk.history().statesAfter(disk.operationCount(), 2)) {
            Backend empty = Backend.of(Stores.open(new SimulatedDisk()));
            Handler restored =
                    new Backups(empty.commands(), empty.source(), new BackupFolder(state.disk(), folder.directory()));

            assertThat(send(restored, "RESTORE", "monday")).isEqualTo(new Reply.Int(2));
            assertThat(send(restored, "GET", key)).isEqualTo(new Reply.Bulk(value));
            assertThat(send(restored, "GET", "empty")).isEqualTo(new Reply.Bulk(new byte[0]));
        }
    }

    @Test
    void truncatedBackupChangesNothing() throws IOException {
        folder.write("cut", Arrays.copyOf(FILE, FILE.length - 1));

        assertThatThrownBy(() -> send(backups, "RESTORE", "cut")).isInstanceOf(IOException.class);

        assertThat(store.source().copy()).isEmpty();
    }

    @Test
    void storeWithAnotherValueIsRefusedAndUnchanged() throws IOException {
        assertRestoreRefusesAStoreWith("b", "newer");
    }

    @Test
    void storeWithAnotherKeyIsRefusedAndUnchanged() throws IOException {
        assertRestoreRefusesAStoreWith("c", "3");
    }

    @Test
    void interruptedRestoreIsReportedAndCanBeRepeated() throws IOException {
        folder.write("monday", FILE);
        Handler failsAtB =
                command -> command.text(1).equals("b") ? new Reply.Failure("TRYAGAIN") : backups.handle(command);
        assertThatThrownBy(() -> send(new Backups(failsAtB, store.source(), folder), "RESTORE", "monday"))
                .isInstanceOf(IOException.class);

        assertThat(send(backups, "RESTORE", "monday")).isEqualTo(new Reply.Int(2));

        assertThat(text(store.source().copy())).isEqualTo(PAIRS);
    }

    @Test
    void backupNeitherOverwritesAnotherNorLeavesItsDirectory() throws IOException {
        folder.write("monday", FILE);

        assertThatThrownBy(() -> send(backups, "BACKUP", "monday")).hasMessageContaining("exists already");
        assertThatThrownBy(() -> send(backups, "BACKUP", "../monday")).hasMessageContaining("the name of a backup");

        assertThat(folder.read("monday")).isEqualTo(FILE);
    }

    private void assertRestoreRefusesAStoreWith(String key, String value) throws IOException {
        folder.write("monday", FILE);
        send(backups, "SET", key, value);

        assertThatThrownBy(() -> send(backups, "RESTORE", "monday")).isInstanceOf(IllegalArgumentException.class);

        assertThat(text(store.source().copy())).isEqualTo(Map.of(key, value));
    }

    private static void assertRefused(byte[] file, String description) {
        assertThatThrownBy(() -> BackupFile.decode(file), "decoding %s", description)
                .isInstanceOf(IOException.class);
    }

    private static byte[] withTrailer(String text) {
        return bytes(text + new String(BackupFile.trailer(bytes(text), text.length()), ISO_8859_1));
    }
}
