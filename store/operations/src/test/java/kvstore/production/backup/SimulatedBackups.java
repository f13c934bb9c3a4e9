package kvstore.production.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.Stream;
import kvstore.io.AppendFile;
import kvstore.io.sim.CrashState;
import kvstore.io.sim.DiskHistory;
import kvstore.io.sim.SimulatedDisk;

/** A backup directory on a simulated disk, filled without a cluster. Each table is named by one capital letter. */
final class SimulatedBackups {
    static final UUID CLUSTER = new UUID(0, 1);
    static final UUID OTHER_CLUSTER = new UUID(0, 2);

    private static final Path PATH = Path.of("/backups");
    private static final Path FILES = PATH.resolve(BackupTarget.FILES);
    private static final String SHARD = new UUID(0, 3).toString();
    private static final int SHA_256_BYTES = 32;

    private final SimulatedDisk disk = new SimulatedDisk();
    private final BackupDirectory directory = new BackupDirectory(PATH, disk);
    private int added;

    SimulatedBackups() throws IOException {
        disk.createDirectories(FILES);
    }

    /** Adds a backup that is newer than all others, and returns its generated name. */
    String add(UUID cluster, String tables) throws IOException {
        return add(String.format(Locale.ROOT, "2030%04dT000000Z.backup", 101 + added++), cluster, tables);
    }

    /** Adds a backup that an operator has renamed. */
    String add(String name, UUID cluster, String tables) throws IOException {
        List<Backup.StoredFile> files = Stream.of(tables.split("", -1))
                .filter(table -> !table.isEmpty())
                .map(table -> new Backup.StoredFile(table, 1, fileOf(table)))
                .toList();
        for (Backup.StoredFile file : files) {
            addFile(file.sha256());
        }
        Backup.Group shard = new Backup.Group(SHARD, 0, 1, added, 0, "n1", files);
        write(PATH.resolve(name), new Backup(cluster, "1", List.of(shard)).encode());
        return name;
    }

    void addFile(String name) throws IOException {
        if (!disk.exists(FILES.resolve(name))) {
            write(FILES.resolve(name), new byte[1]);
        }
    }

    void corrupt(String manifest) throws IOException {
        String text = new String(disk.bytesOf(PATH.resolve(manifest)), UTF_8);
        disk.delete(PATH.resolve(manifest));
        write(PATH.resolve(manifest), text.replace("software 1", "software 2").getBytes(UTF_8));
    }

    /** Deletes a manifest like a prune that is killed before its fsync. */
    void deleteWithoutFsync(String manifest) throws IOException {
        disk.delete(PATH.resolve(manifest));
    }

    private void write(Path path, byte[] bytes) throws IOException {
        try (AppendFile file = disk.create(path)) {
            file.append(bytes, 0, bytes.length);
            file.force();
        }
        disk.forceDirectory(PATH);
        disk.forceDirectory(FILES);
    }

    /** Returns a table's stand-in for a SHA-256. */
    static String fileOf(String table) {
        return HexFormat.of().formatHex(table.getBytes(UTF_8)).repeat(SHA_256_BYTES);
    }

    int prune(int keep) throws IOException {
        return directory.keep(keep, CLUSTER);
    }

    /** Prunes, and asserts that no power loss during that call leaves a manifest without its tables. */
    int pruneWithPowerLosses(int keep) throws IOException {
        int first = disk.operationCount();
        int deleted = prune(keep);
        DiskHistory history = disk.history();
        for (int operation = first; operation <= disk.operationCount(); operation++) {
            for (CrashState state : history.statesAfter(operation, 1)) {
                assertRestorable(state);
            }
        }
        return deleted;
    }

    private static void assertRestorable(CrashState state) throws IOException {
        BackupDirectory found = new BackupDirectory(PATH, state.disk());
        for (String name : manifests(found)) {
            for (Backup.StoredFile file : found.read(name).distinctFiles().values()) {
                assertThat(found.has(file))
                        .withFailMessage(() -> "after a power loss, " + name + " exists without its table "
                                + file.name() + "; a manifest must be durably deleted before its tables ("
                                + state.describe() + ")")
                        .isTrue();
            }
        }
    }

    List<String> manifests() throws IOException {
        return manifests(directory);
    }

    private static List<String> manifests(BackupDirectory directory) throws IOException {
        return directory.list().stream()
                .filter(name -> name.endsWith(BackupTarget.SUFFIX))
                .toList();
    }

    /** Returns the letters of the stored tables and the names of any other data files. */
    List<String> files() throws IOException {
        return disk.list(FILES).stream()
                .map(name -> name.length() == 2 * SHA_256_BYTES
                        ? Character.toString(HexFormat.fromHexDigits(name, 0, 2))
                        : name)
                .toList();
    }
}
