package kvstore.production.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import kvstore.CorruptionException;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.io.Disk;
import kvstore.io.ForwardingDisk;
import kvstore.io.RealDisk;
import kvstore.io.sim.CrashState;
import kvstore.io.sim.DiskHistory;
import kvstore.io.sim.SimulatedDisk;
import kvstore.repeat.Sample;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Adding and deleting backups during other backups and power failures. */
class BackupDirectoryTest {
    private static final Path PLACE = Path.of("/backups");
    private static final UUID CLUSTER = UUID.randomUUID();
    private static final String GROUP = UUID.randomUUID().toString();

    @TempDir
    private Path directory;

    @Test
    void aBackupWhoseFilesWereRemovedMeanwhileIsNotComplete() throws IOException {
        BackupDirectory backups = new BackupDirectory(directory, RealDisk.instance());
        Backup first = add(backups, "table");
        try (StagingArea files = backups.begin()) {
            add(backups, "another table");
            assertThat(backups.keep(1, CLUSTER)).isEqualTo(1);

            assertThat(backups.add(first, files))
                    .as("it relies on a file that has gone")
                    .isEmpty();

            write("table", files);
            assertThat(backups.add(first, files)).isPresent();
        }
        assertThat(backups.names()).hasSize(2);
    }

    @Test
    void aBackupThatWasOvertakenDoesNotBecomeTheNewest() throws IOException {
        BackupDirectory backups = new BackupDirectory(directory, RealDisk.instance());
        try (StagingArea slow = backups.begin();
                StagingArea quick = backups.begin()) {
            assertThat(backups.add(backup(8, write("newer", quick)), quick)).isPresent();

            assertThat(backups.add(backup(7, write("older", slow)), slow)).isEmpty();
            assertThat(backups.add(backup(9, write("fetched again", slow)), slow))
                    .isPresent();
        }
    }

    @Test
    void aBackupWithAnotherNameKeepsItsFilesAndSoDoOtherPrograms() throws IOException {
        BackupDirectory backups = new BackupDirectory(directory, RealDisk.instance());
        Backup renamed = add(backups, "before the upgrade");
        Files.move(directory.resolve(backups.names().get(0)), directory.resolve("before-upgrade.backup"));
        Path foreign = Files.writeString(directory.resolve("files/invoice.pdf"), "not ours");
        Files.writeString(directory.resolve("database.backup"), "the dump of another program");
        add(backups, "after it");

        assertThat(backups.keep(1, CLUSTER)).isZero();

        assertThat(renamed.distinctFiles().keySet())
                .allSatisfy(sha256 -> assertThat(backups.file(sha256)).exists());
        assertThat(foreign).exists();
    }

    @Test
    void aTableThatWasDamagedOnItsNodeIsNotTaken() throws IOException {
        Path store = directory.resolve("store");
        try (KeyValueStore opened = StorageEngine.named("leveled").open(store, StoreOptions.defaults())) {
            opened.put("key".getBytes(UTF_8), "value".getBytes(UTF_8));
            opened.flush();
        }
        byte[] table = Files.readAllBytes(store.resolve("sstable_0.db"));
        table[new String(table, ISO_8859_1).indexOf("value")] ^= 1;

        try (StagingArea files = new BackupDirectory(directory.resolve("backups"), RealDisk.instance()).begin();
                IncomingFile file = files.begin("sstable_0.db")) {
            file.append(ByteString.copyFrom(table));

            assertThatThrownBy(() -> files.add(file)).isInstanceOf(CorruptionException.class);
        }
    }

    @Test
    void backupsOfAnotherClusterStay() throws IOException {
        BackupDirectory backups = new BackupDirectory(directory, RealDisk.instance());
        add(backups, "one");
        add(backups, "two");

        assertThat(backups.keep(1, UUID.randomUUID())).isZero();

        assertThat(backups.names()).hasSize(2);
    }

    @Test
    void nextBackupRemovesLeftoversOfAnInterruptedOne() throws IOException {
        BackupDirectory backups = new BackupDirectory(directory, RealDisk.instance());
        RealDisk.instance().createDirectories(directory.resolve("unfinished-1"));
        try (StagingArea runs = backups.begin();
                StagingArea next = backups.begin()) {
            assertThat(directory.resolve("unfinished-1")).doesNotExist();
            assertThat(runs.path()).exists();
            assertThat(next.path()).exists();
        }
        assertThat(backups.names()).isEmpty();
    }

    /** Windows cannot delete a directory that contains an open file. */
    @Test
    void stagingDirectoryIsUnlockedBeforeItIsDeleted() throws IOException {
        Disk deletingOnlyUnlockedFiles = new ForwardingDisk(RealDisk.instance()) {
            @Override
            public void delete(Path file) throws IOException {
                lock(file).close();
                super.delete(file);
            }

            @Override
            public void deleteDirectory(Path empty) throws IOException {
                RealDisk.instance().deleteDirectory(empty);
            }
        };
        StagingArea staging = new BackupDirectory(directory, deletingOnlyUnlockedFiles).begin();

        staging.close();

        assertThat(staging.path()).doesNotExist();
    }

    @Test
    void afterAPowerCutThereIsAWholeBackupOrNone() throws IOException {
        SimulatedDisk disk = new SimulatedDisk();
        disk.createDirectories(PLACE);
        BackupDirectory backups = new BackupDirectory(PLACE, disk);
        Backup backup = add(backups.begin(), backups, "table"); // a simulated disk removes no directories

        DiskHistory history = disk.history();
        int whole = 0;
        for (int moment = 0; moment <= history.operations().size(); moment++) {
            for (CrashState state : Sample.oneIn(3, history.statesAfter(moment, 1))) {
                BackupDirectory found = new BackupDirectory(PLACE, state.disk());
                for (String name : found.names()) {
                    assertThat(found.read(name)).as(state::describe).isEqualTo(backup);
                    for (String sha256 : backup.distinctFiles().keySet()) {
                        assertThat(Sha256.of(found.file(sha256), state.disk()))
                                .as(state::describe)
                                .isEqualTo(sha256);
                        whole++;
                    }
                }
            }
        }
        assertThat(whole).isPositive();
    }

    @Test
    void aDamagedListIsNotBelieved() throws IOException {
        BackupDirectory backups = new BackupDirectory(directory, RealDisk.instance());
        add(backups, "table");
        Path list = directory.resolve(backups.names().get(0));
        String text = Files.readString(list);
        Files.writeString(list, text.replace("file T 5", "file T 6"));

        assertThatThrownBy(() -> backups.read(backups.names().get(0))).isInstanceOf(CorruptionException.class);
        assertThatThrownBy(() -> backups.keep(1, CLUSTER)).isInstanceOf(CorruptionException.class);
    }

    private static Backup add(BackupDirectory backups, String content) throws IOException {
        try (StagingArea files = backups.begin()) {
            return add(files, backups, content);
        }
    }

    private static Backup add(StagingArea files, BackupDirectory backups, String content) throws IOException {
        Backup backup = backup(7, write(content, files));
        assertThat(backups.add(backup, files)).isPresent();
        return backup;
    }

    private static Backup backup(long revision, Backup.StoredFile file) {
        return new Backup(
                CLUSTER, "1", List.of(new Backup.Group(GROUP, 0, 16384, revision, 1000, "n1-5f3a21", List.of(file))));
    }

    private static Backup.StoredFile write(String content, StagingArea files) throws IOException {
        try (IncomingFile file = files.begin("T")) {
            file.append(ByteString.copyFrom(content, UTF_8));
            return files.add(file);
        }
    }
}
