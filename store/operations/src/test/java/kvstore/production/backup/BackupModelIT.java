package kvstore.production.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import kvstore.repeat.LongTest;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Random sequences of backup, rename, prune, corrupt, interrupt and restore, for two clusters in one location. */
@LongTest
@Timeout(900)
class BackupModelIT {
    private static final int SEQUENCES = 10;
    private static final int STEPS = 30;

    @TempDir
    private static Path nodes;

    @TempDir
    private Path directory;

    private static SmallCluster first;
    private static SmallCluster second;

    @BeforeAll
    static void start() throws Exception {
        first = SmallCluster.start(nodes.resolve("first"));
        second = SmallCluster.start(nodes.resolve("second"));
    }

    @AfterAll
    static void stop() throws IOException {
        first.close();
        second.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"directory", "bucket"})
    void everyKeptBackupRestoresExactlyOrNamesItsCorruption(String kind) throws IOException {
        Map<String, Integer> totals = new TreeMap<>();

        for (int sequence = 0; sequence < SEQUENCES; sequence++) {
            Path files = directory.resolve("sequence-" + sequence);
            long seed = Setting.seed() + sequence;
            try (BackupLocation place = BackupLocation.of(kind, files)) {
                run(new BackupModel(place, List.of(first, second), files, new Random(seed), totals), seed);
            }
        }
        System.out.println("backup model, " + kind + ", " + SEQUENCES + " sequences: " + totals);
    }

    private static void run(BackupModel model, long seed) {
        try {
            for (int step = 0; step < STEPS; step++) {
                model.step();
            }
            model.finish();
        } catch (AssertionError | IOException e) {
            throw new AssertionError(
                    e.getMessage() + "\nseed " + seed + ", after these steps:\n  "
                            + String.join("\n  ", model.history()),
                    e);
        }
    }
}
