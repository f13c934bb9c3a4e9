package kvstore.admin;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import kvstore.StoreOptions;
import kvstore.cli.Run;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.v1.LogEntry;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.io.RealDisk;
import kvstore.net.Slots;
import kvstore.net.v1.Change;
import kvstore.net.v1.Write;
import kvstore.production.backup.BackupDirectory;
import kvstore.production.backup.OfflineBackup;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How {@code kv backup check} and {@code kv restore} report a backup with a corrupt table, or without a shard. */
class CorruptBackupTest {
    private static final String VALUE = "q7Xk2-vR9mZ4";

    private static final UUID CLUSTER = UUID.randomUUID();

    @TempDir
    private Path directory;

    @BeforeEach
    void backUpOneKey() throws IOException {
        backUp(Optional.empty());
    }

    /** Returns the path of the manifest. */
    private String backUp(Optional<PlacedGroup> onlyShard) throws IOException {
        Change.Builder put =
                Change.newBuilder().setKey(ByteString.copyFromUtf8("key")).setValue(ByteString.copyFromUtf8(VALUE));
        LogEntry entry = LogEntry.newBuilder()
                .addWrites(Write.newBuilder().addChanges(put))
                .build();
        String group = UUID.randomUUID().toString();
        StoreOptions options = StoreOptions.defaults();
        try (GroupStore store = GroupStore.open(directory.resolve(group), options);
                OfflineBackup backup =
                        new OfflineBackup(new BackupDirectory(backups(), RealDisk.instance()), directory, options)) {
            var _ = store.apply(1, 1, entry);
            store.flush();
            backup.add(group, store, onlyShard);
            return backup.finish(CLUSTER, group, false);
        }
    }

    @Test
    void checkReportsAFlippedBitAsCorruption() throws IOException {
        Path table = corruptTable();

        assertCorrupt(table + " is damaged", "backup", "check", backups().toString());
    }

    @Test
    void checkReportsAMissingFileAsCorruption() throws IOException {
        Path table = table();
        Files.delete(table);

        assertCorrupt(table + " is missing", "backup", "check", backups().toString());
    }

    @Test
    void restoreNamesTheBackupsOwnFile() throws IOException {
        Path table = corruptTable();

        assertCorrupt(
                table + " is damaged at offset",
                "restore",
                backups().toString(),
                "--data",
                directory.resolve("restored").toString());
    }

    @Test
    void partialBackupNeverPassesAsComplete() throws IOException {
        String partial = backUp(
                Optional.of(PlacedGroup.newBuilder().setSlots(Slots.COUNT / 2).build()));
        String data = directory.resolve("restored").toString();
        Path named = Files.move(Path.of(partial), backups().resolve("29990101T000000Z.backup")); // as 0.7.0 named it
        Run run = new Run(directory.resolve("unused"));

        assertThat(partial).endsWith("-partial.backup");
        assertThat(run.kv("backup", "list", backups().toString())).isZero();
        assertThat(run.output()).contains("complete", "partial: it lacks about 50 % of all keys");
        assertThat(run.kv("backup", "check", backups().toString())).isZero();
        assertThat(run.errors()).contains(named + " is partial");
        assertThat(run.output()).doesNotContain("29990101T000000Z.backup is intact");
        assertThat(run.kv("backup", "check", named.toString())).isNotZero();
        assertThat(run.kv("restore", named.toString(), "--data", data)).isEqualTo(ExitStatus.USAGE);
        assertThat(run.kv("restore", named.toString(), "--data", data, "--accept-loss"))
                .as(run::errors)
                .isZero();
    }

    private void assertCorrupt(String message, String... arguments) {
        Run run = new Run(directory.resolve("unused"));

        assertThat(run.kv(arguments)).as(run::errors).isEqualTo(ExitStatus.DAMAGED);
        // The temporary directory is shared, and any command first removes what a killed one has left there.
        String errors = run.errors().replaceAll("kv: removed \\S+, which a command that was killed had left", "");
        assertThat(errors).contains(message, "make a new one").doesNotContain("kv-scratch-");
    }

    private Path corruptTable() throws IOException {
        Path table = table();
        String flipped = Files.readString(table, ISO_8859_1).replace(VALUE, "p" + VALUE.substring(1));
        return Files.writeString(table, flipped, ISO_8859_1);
    }

    private Path table() throws IOException {
        Path files = backups().resolve("files");
        for (String name : RealDisk.instance().list(files)) {
            if (Files.readString(files.resolve(name), ISO_8859_1).contains(VALUE)) {
                return files.resolve(name);
            }
        }
        throw new AssertionError("no file of the backup has the value");
    }

    private Path backups() {
        return directory.resolve("backups");
    }
}
