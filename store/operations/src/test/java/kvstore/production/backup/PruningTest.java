package kvstore.production.backup;

import static kvstore.production.backup.SimulatedBackups.CLUSTER;
import static kvstore.production.backup.SimulatedBackups.OTHER_CLUSTER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What pruning deletes from a backup directory, and in which order. */
class PruningTest {
    private SimulatedBackups backups;

    @BeforeEach
    void create() throws IOException {
        backups = new SimulatedBackups();
    }

    @Test
    void newestBackupsAreKept() throws IOException {
        backups.add(CLUSTER, "AB");
        String second = backups.add(CLUSTER, "C");
        String third = backups.add(CLUSTER, "D");

        assertThat(backups.prune(2))
                .as("the number of deleted backups, of 3 with --keep 2")
                .isEqualTo(1);

        assertThat(backups.manifests()).as("the newest two backups").containsExactly(second, third);
        assertThat(backups.files()).as("the tables of the kept backups").containsExactly("C", "D");
    }

    @Test
    void fewerBackupsThanRequestedAreAllKept() throws IOException {
        String only = backups.add(CLUSTER, "A");

        backups.prune(3);

        assertThat(backups.manifests()).containsExactly(only);
    }

    @Test
    void tableSharedWithAKeptBackupIsKept() throws IOException {
        backups.add(CLUSTER, "AB");
        backups.add(CLUSTER, "BC");

        backups.prune(1);

        assertThat(backups.files())
                .as("the tables of the kept backup, which shares B with the deleted one")
                .containsExactly("B", "C");
    }

    @Test
    void renamedBackupIsKeptWithItsTablesAndIsNotCounted() throws IOException {
        String renamed = backups.add("before-upgrade.backup", CLUSTER, "A");
        backups.add(CLUSTER, "B");
        String newest = backups.add(CLUSTER, "C");

        backups.prune(1);

        assertThat(backups.manifests())
                .as("the renamed backup and the newest one")
                .containsExactly(newest, renamed);
        assertThat(backups.files()).as("the tables of both").containsExactly("A", "C");
    }

    @Test
    void backupOfAnotherClusterIsKeptWithItsTablesAndIsNotCounted() throws IOException {
        String older = backups.add(OTHER_CLUSTER, "A");
        String own = backups.add(CLUSTER, "B");
        String newer = backups.add(OTHER_CLUSTER, "C");

        backups.prune(1);

        assertThat(backups.manifests())
                .as("this cluster's only backup, and both of the other cluster")
                .containsExactly(older, own, newer);
        assertThat(backups.files()).as("the tables of all three").containsExactly("A", "B", "C");
    }

    @Test
    void tableLeftByAnInterruptedPruneIsDeleted() throws IOException {
        backups.add(CLUSTER, "A");
        backups.addFile(SimulatedBackups.fileOf("B"));

        backups.prune(1);

        assertThat(backups.files())
                .as("the tables, of which no manifest references B")
                .containsExactly("A");
    }

    @Test
    void fileOfAnotherProgramIsKept() throws IOException {
        backups.add(CLUSTER, "A");
        String copy = SimulatedBackups.fileOf("B") + ".bak";
        backups.addFile(copy);
        backups.addFile("invoice.pdf");

        backups.prune(1);

        assertThat(backups.files())
                .as("only files named by a SHA-256 may be deleted")
                .containsExactly("A", copy, "invoice.pdf");
    }

    @Test
    void unreadableManifestPreventsDeletingTables() throws IOException {
        backups.corrupt(backups.add(CLUSTER, "A"));
        backups.add(CLUSTER, "B");

        Throwable failure = catchThrowable(() -> backups.prune(1));

        assertThat(failure)
                .as("the failure of pruning beside a corrupt manifest, whose tables are unknown")
                .isInstanceOf(IOException.class);
        assertThat(backups.files())
                .as("the tables; the corrupt manifest references A")
                .containsExactly("A", "B");
    }

    @Test
    void unreadableRenamedManifestPreventsDeletingTables() throws IOException {
        backups.corrupt(backups.add("before-upgrade.backup", CLUSTER, "A"));

        assertThat(catchThrowable(() -> backups.prune(1)))
                .as("the failure of pruning beside a corrupt manifest that was renamed")
                .isInstanceOf(IOException.class);
        assertThat(backups.files())
                .as("the tables; the corrupt manifest references A")
                .containsExactly("A");
    }

    @Test
    void unreadableManifestPreventsDeletingBackups() throws IOException {
        backups.add(CLUSTER, "A");
        backups.add(CLUSTER, "A");
        backups.corrupt(backups.add(CLUSTER, "A"));

        Throwable failure = catchThrowable(() -> backups.prune(1));

        assertThat(failure)
                .as("the failure of pruning beside a corrupt manifest")
                .isInstanceOf(IOException.class);
        assertThat(backups.manifests()).as("the backups after the failure").hasSize(3);
    }

    @Test
    void failureNamesTheUnreadableManifest() throws IOException {
        String corrupt = backups.add(CLUSTER, "A");
        backups.corrupt(corrupt);

        assertThat(catchThrowable(() -> backups.prune(1)))
                .as("the failure of pruning, which must name the manifest to repair or remove")
                .hasMessageContaining(corrupt);
    }

    @Test
    void unreadableManifestIsNoErrorIfNothingIsObsolete() throws IOException {
        backups.corrupt(backups.add(CLUSTER, "A"));
        backups.add(CLUSTER, "A");

        assertThat(catchThrowable(() -> backups.prune(1)))
                .as("the failure of a prune that has nothing to delete")
                .isNull();
    }

    @Test
    void powerLossLeavesNoManifestWithoutItsTables() throws IOException {
        backups.add(CLUSTER, "AB");
        backups.add(CLUSTER, "BC");
        backups.add(CLUSTER, "D");

        assertThat(backups.pruneWithPowerLosses(1))
                .as("the number of deleted backups")
                .isEqualTo(2);
    }

    @Test
    void deletionByAKilledPruneIsMadeDurableBeforeItsTablesAreDeleted() throws IOException {
        String old = backups.add(CLUSTER, "A");
        backups.add(CLUSTER, "B");
        backups.deleteWithoutFsync(old);

        backups.pruneWithPowerLosses(1);

        assertThat(backups.files()).as("the tables of the remaining backup").containsExactly("B");
    }
}
