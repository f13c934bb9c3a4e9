package kvstore.production.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import kvstore.KeyRange;
import kvstore.cluster.node.FailingDisk;
import kvstore.cluster.node.TestCluster;

/** Applies random operator actions and faults to one backup location, and checks each outcome against a model. */
final class BackupModel {
    private static final int KEYS = 12;
    private static final int MAX_OPERATIONS_BEFORE_KILL = 60;

    private final BackupLocation place;
    private final List<SmallCluster> clusters;
    private final Path directory;
    private final Random random;
    private final Map<String, Integer> totals;
    private final List<String> history = new ArrayList<>();

    /** The backups that must exist, oldest first. */
    private final List<Expected> backups = new ArrayList<>();

    /** The original content of each file that is corrupt now, by its name in the location. */
    private final Map<String, byte[]> corrupt = new TreeMap<>();

    private record Expected(String name, SmallCluster cluster, Map<String, String> contents, Set<String> files) {}

    BackupModel(
            BackupLocation place,
            List<SmallCluster> clusters,
            Path directory,
            Random random,
            Map<String, Integer> totals) {
        this.place = place;
        this.clusters = clusters;
        this.directory = directory;
        this.random = random;
        this.totals = totals;
    }

    List<String> history() {
        return history;
    }

    void step() throws IOException {
        switch (backups.isEmpty() ? 0 : random.nextInt(14)) {
            case 0, 1, 2, 3 -> backUp(false);
            case 4 -> backUp(true);
            case 5, 6 -> rename(any(backups));
            case 7 -> corrupt(any(backups).name());
            case 8 -> corrupt("files/" + any(List.copyOf(any(backups).files())));
            case 9, 10 -> repair();
            case 11 -> restoreIntoNewCluster(any(backups));
            default -> restoreIntoRunningCluster(any(clusters));
        }
    }

    /** Repairs all corruption. Every backup must then restore, so no pruning can have deleted one of its files. */
    void finish() throws IOException {
        repair();
        for (Expected backup : backups) {
            restoreIntoNewCluster(backup);
        }
    }

    private void backUp(boolean interrupted) throws IOException {
        SmallCluster cluster = any(clusters);
        cluster.put("k" + random.nextInt(KEYS), cluster.id() + "/" + random.nextInt());
        int keep = any(List.of(1, 2, BackupRun.KEEP_ALL));
        note(interrupted ? "interrupted backups" : "backups", "of " + clusters.indexOf(cluster) + ", keep " + keep);
        boolean completed = true;
        try {
            cluster.backUp(
                    interrupted ? place.failingAfter(random.nextInt(MAX_OPERATIONS_BEFORE_KILL)) : place.target(),
                    keep);
        } catch (IOException e) {
            if (!interrupted) {
                throw e;
            }
            completed = false;
        }
        place.recover();
        reconcile(cluster, keep, completed);
    }

    /** An interrupted backup may or may not have written its manifest, and may have pruned only in part. */
    private void reconcile(SmallCluster cluster, int keep, boolean completed) throws IOException {
        List<String> present = place.list("");
        List<String> added = new ArrayList<>(place.target().names());
        backups.forEach(backup -> added.remove(backup.name()));
        assertThat(added).as("new manifests").hasSizeBetween(completed ? 1 : 0, 1);
        for (String name : added) {
            Set<String> files = new TreeMap<>(place.target().read(name).distinctFiles()).keySet();
            backups.add(new Expected(name, cluster, cluster.contents(), files));
        }

        List<Expected> own = backups.stream()
                .filter(backup -> backup.cluster().equals(cluster) && BackupTarget.isGenerated(backup.name()))
                .toList();
        List<Expected> prunable = own.subList(0, hasCorruptManifest() ? 0 : Math.max(0, own.size() - keep));
        List<Expected> gone = backups.stream()
                .filter(backup -> !present.contains(backup.name()))
                .toList();
        assertThat(prunable).as("backups that may be pruned").containsAll(gone);
        if (completed) {
            assertThat(gone).as("pruned backups").containsAll(prunable);
        }
        backups.removeAll(gone);
        totals.merge("backups pruned", gone.size(), Integer::sum);

        List<String> files = place.list("files/");
        for (String name : List.copyOf(corrupt.keySet())) {
            boolean pruned = name.startsWith("files/") && !files.contains(name.substring("files/".length()));
            if (pruned || Arrays.equals(place.read(name), corrupt.get(name))) {
                corrupt.remove(name);
            }
        }
    }

    private boolean hasCorruptManifest() {
        return backups.stream().anyMatch(backup -> corrupt.containsKey(backup.name()));
    }

    private void rename(Expected backup) throws IOException {
        String name = "saved-" + history.size() + any(List.of("", ".backup", ".backup.keep", ".txt"));
        note("renames", backup.name() + " to " + name);
        place.rename(backup.name(), name);
        backups.set(backups.indexOf(backup), new Expected(name, backup.cluster(), backup.contents(), backup.files()));
        byte[] original = corrupt.remove(backup.name());
        if (original != null) {
            corrupt.put(name, original);
        }
    }

    private void corrupt(String name) throws IOException {
        if (name.startsWith("files/")) {
            assertThat(place.list("files/")).as("stored files").contains(name.substring("files/".length()));
        }
        byte[] original = place.read(name);
        if (original.length < 2 || corrupt.containsKey(name)) {
            return;
        }
        int offset = 1 + random.nextInt(original.length - 1);
        boolean truncates = random.nextBoolean();
        note("corruptions", (truncates ? "truncate " : "flip a bit of ") + name + " at " + offset);
        byte[] changed = Arrays.copyOf(original, truncates ? offset : original.length);
        if (!truncates) {
            changed[offset - 1] ^= 1;
        }
        corrupt.put(name, original);
        place.write(name, changed);
    }

    private void repair() throws IOException {
        for (Map.Entry<String, byte[]> file : corrupt.entrySet()) {
            note("repairs", file.getKey());
            place.write(file.getKey(), file.getValue());
        }
        corrupt.clear();
    }

    private void restoreIntoNewCluster(Expected backup) throws IOException {
        note("restores into a new cluster", backup.name());
        Path data = directory.resolve("restored-" + history.size());
        Map<String, String> restored;
        try {
            StoredBackup stored = place.select(backup.name()).only();
            restored = random.nextInt(3) == 0
                    ? interruptAndRerun(stored, data)
                    : SmallCluster.restore(stored, data, TestCluster.options());
        } catch (IOException e) {
            requireExplained(e, isCorrupt(backup));
            return;
        }
        assertThat(restored).as("data of %s", backup.name()).isEqualTo(backup.contents());
    }

    private Map<String, String> interruptAndRerun(StoredBackup backup, Path data) throws IOException {
        FailingDisk disk = new FailingDisk();
        disk.allow(random.nextInt(12));
        try {
            return SmallCluster.restore(backup, data, TestCluster.options().withDisk(disk.disk()));
        } catch (IOException killed) {
            note("interrupted restores", "and its rerun");
            return SmallCluster.restore(backup, data, TestCluster.options());
        }
    }

    private void restoreIntoRunningCluster(SmallCluster cluster) throws IOException {
        note("restores into a running cluster", "" + clusters.indexOf(cluster));
        for (int i = 0; i < KEYS / 2; i++) {
            cluster.delete("k" + random.nextInt(KEYS));
        }
        Map<String, String> before = cluster.contents();
        List<Expected> own = backups.stream()
                .filter(backup -> backup.cluster().equals(cluster))
                .toList();
        try {
            place.select("")
                    .forCluster(cluster.id())
                    .restore(cluster.client(), KeyRange.all(), directory.resolve("scratch"), TestCluster.options());
        } catch (IllegalArgumentException e) {
            assertThat(own)
                    .as("backups of a cluster that was refused with: %s", e)
                    .isEmpty();
            return;
        } catch (IOException e) {
            requireExplained(e, hasCorruptManifest() || (!own.isEmpty() && isCorrupt(own.getLast())));
            return;
        }
        assertThat(own).as("backups of the cluster that was restored into").isNotEmpty();
        Map<String, String> expected = new HashMap<>(own.getLast().contents());
        expected.putAll(before);
        assertThat(cluster.contents()).as("data after the restore").isEqualTo(expected);
    }

    private boolean isCorrupt(Expected backup) {
        return corrupt.containsKey(backup.name())
                || backup.files().stream().anyMatch(file -> corrupt.containsKey("files/" + file));
    }

    private void requireExplained(IOException failure, boolean expected) {
        if (!expected) {
            throw new AssertionError("an intact backup did not restore: " + failure.getMessage(), failure);
        }
        assertThat(failure.getMessage()).as("the cause").containsAnyOf("damaged", "another size", "format");
        totals.merge("restores refused for corruption", 1, Integer::sum);
    }

    private void note(String kind, String detail) {
        history.add(kind + ": " + detail);
        totals.merge(kind, 1, Integer::sum);
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
