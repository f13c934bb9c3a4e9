package kvstore.cluster.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import kvstore.cluster.v1.LogEntry;
import kvstore.net.v1.Write;
import kvstore.repeat.Sample;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Applies the same random writes, including retries, to two replicas: in one log entry, and in one entry each. */
class MergedEntryTest {
    private static final int KEYS = 3;

    @Test
    void sharingALogEntryChangesNoOutcomeAndNoState(@TempDir Path directory) throws IOException {
        RandomLog log = new RandomLog(new Random(Setting.seed()), KEYS);
        try (TestStore merged = TestStore.open(directory.resolve("merged"));
                TestStore separate = TestStore.open(directory.resolve("separate"))) {
            for (int round = 0; round < Sample.of(600, 20_000); round++) {
                LogEntry entry = log.next(merged.revision());
                List<Outcome> expected = new ArrayList<>();
                for (Write write : entry.getWritesList()) {
                    expected.add(separate.once(entry.getClockMillis(), write));
                }
                separate.apply(entry.toBuilder().clearWrites().build()); // new clients follow the writes

                assertThat(merged.apply(entry).outcomes())
                        .as("the outcomes of %s", entry)
                        .isEqualTo(expected);
                for (int key = 0; key < KEYS; key++) {
                    assertThat(merged.get("k" + key))
                            .as("k%d after %s", key, entry)
                            .isEqualTo(separate.get("k" + key));
                }
            }
        }
    }
}
