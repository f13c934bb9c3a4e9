package kvstore.production.backup;

import static kvstore.production.backup.SimulatedBackups.CLUSTER;
import static kvstore.production.backup.SimulatedBackups.OTHER_CLUSTER;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Random sequences of backups and prunes with power losses, compared with a map from manifests to tables. */
class PruningModelTest {
    private static final int SEQUENCES = 10;
    private static final int STEPS = 12;
    private static final int TABLES = 12;

    @Test
    @DisplayName("P22: exactly the kept backups and their tables remain")
    void exactlyTheKeptBackupsAndTheirTablesRemain() throws IOException {
        for (int sequence = 0; sequence < SEQUENCES; sequence++) {
            Model model = new Model(Setting.seed() + sequence);
            for (int step = 0; step < STEPS; step++) {
                model.step();
            }
            model.prune();
        }
    }

    private static final class Model {
        private final SimulatedBackups backups = new SimulatedBackups();
        private final Map<String, String> tablesByManifest = new TreeMap<>();

        /** The cluster's backups with generated names, oldest first. */
        private final Deque<String> prunable = new ArrayDeque<>();

        private final List<String> history = new ArrayList<>();
        private final long seed;
        private final Random random;

        Model(long seed) throws IOException {
            this.seed = seed;
            this.random = new Random(seed);
        }

        void step() throws IOException {
            String tables = table() + table();
            switch (random.nextInt(8)) {
                case 0 ->
                    added("renamed backup", backups.add("kept-" + history.size() + ".backup", CLUSTER, tables), tables);
                case 1 -> added("backup of another cluster", backups.add(OTHER_CLUSTER, tables), tables);
                case 2, 3 -> prune();
                default -> {
                    prunable.addLast(backups.add(CLUSTER, tables));
                    added("backup", prunable.getLast(), tables);
                }
            }
        }

        private String table() {
            return Character.toString('A' + random.nextInt(TABLES));
        }

        private void added(String kind, String manifest, String tables) {
            tablesByManifest.put(manifest, tables);
            history.add(kind + " " + manifest + " with the tables " + tables);
        }

        void prune() throws IOException {
            int keep = 1 + random.nextInt(3);
            history.add("prune with --keep " + keep);
            while (prunable.size() > keep) {
                tablesByManifest.remove(prunable.removeFirst());
            }

            backups.pruneWithPowerLosses(keep);

            String steps = "seed " + seed + ", after:\n  " + String.join("\n  ", history);
            assertThat(backups.manifests())
                    .as("the manifests; %s", steps)
                    .containsExactlyElementsOf(tablesByManifest.keySet());
            assertThat(backups.files())
                    .as("the tables; %s", steps)
                    .containsExactlyElementsOf(String.join("", tablesByManifest.values())
                            .chars()
                            .distinct()
                            .sorted()
                            .mapToObj(Character::toString)
                            .toList());
        }
    }
}
