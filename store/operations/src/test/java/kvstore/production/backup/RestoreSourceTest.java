package kvstore.production.backup;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import kvstore.StoreOptions;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.v1.LogEntry;
import kvstore.cluster.v1.NodeStatus;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.cluster.v1.Placement;
import kvstore.io.RealDisk;
import kvstore.net.Slots;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The checks before a restore, on a backup of about 1 MB. */
class RestoreSourceTest {
    private static final StoreOptions OPTIONS = StoreOptions.defaults();
    private static final Placement UNSHARDED = Placement.getDefaultInstance();

    @TempDir
    private Path directory;

    private StoredBackup backup;

    @BeforeEach
    void backUp() throws IOException {
        Random random = new Random(1);
        LogEntry.Builder entry = LogEntry.newBuilder();
        for (int key = 0; key < 1_000; key++) {
            byte[] value = new byte[1_000];
            random.nextBytes(value);
            entry.addWritesBuilder()
                    .addChangesBuilder()
                    .setKey(ByteString.copyFromUtf8("k" + key))
                    .setValue(ByteString.copyFrom(value));
        }
        String group = UUID.randomUUID().toString();
        BackupDirectory target = new BackupDirectory(directory.resolve("backups"), RealDisk.instance());
        try (GroupStore store = GroupStore.open(directory.resolve("store"), OPTIONS);
                OfflineBackup offline = new OfflineBackup(target, directory, OPTIONS)) {
            var _ = store.apply(1, 1, entry.build());
            store.flush();
            offline.add(group, store, Optional.empty());
            backup = StoredBackup.find(Path.of(offline.finish(UUID.randomUUID(), group, false)), RealDisk.instance());
        }
    }

    @Test
    void nodeNeedsSpaceOnlyForItsShardsAndThePrefix() throws IOException {
        List<NodeStatus> nodes = List.of(NodeStatus.newBuilder()
                .setNode("n1-000001")
                .setDiskSizeBytes(2_000_000)
                .setDiskFreeBytes(1_200_000)
                .setDiskWarnBytes(500_000)
                .build());
        Placement half = Placement.newBuilder()
                .addGroups(PlacedGroup.newBuilder().setSlots(Slots.COUNT / 2).addNodes("n1-000001"))
                .build();

        assertThatThrownBy(() -> read("").requireSpace(nodes, UNSHARDED))
                .hasMessageContainingAll("nothing was restored", "node n1", "free up space");
        read("").requireSpace(nodes, half);
        read("k1").requireSpace(nodes, UNSHARDED);
    }

    @Test
    void flippedBitInATableIsFound() throws IOException {
        Backup.StoredFile table = backup.groups().get(0).files().stream()
                .filter(Backup.StoredFile::isTable)
                .findFirst()
                .orElseThrow();
        Path file = directory.resolve("backups/files").resolve(table.sha256());
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= 1;
        Files.write(file, bytes);

        assertThatThrownBy(() -> read("")).hasMessageContaining(file + " is damaged");
    }

    private RestoreSource read(String prefix) throws IOException {
        return RestoreSource.read(backup, ByteString.copyFromUtf8(prefix), true, directory, OPTIONS);
    }
}
