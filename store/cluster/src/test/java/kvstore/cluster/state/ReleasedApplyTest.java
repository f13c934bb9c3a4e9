package kvstore.cluster.state;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import java.util.zip.CRC32C;
import kvstore.cluster.v1.LogEntry;
import kvstore.net.v1.Change;
import kvstore.net.v1.Found;
import kvstore.net.v1.Write;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * During a rolling upgrade, old and new nodes apply the same log. They must produce the same outcomes and the same
 * stored bytes.
 */
class ReleasedApplyTest {
    /**
     * Computed by the released version. If {@link RandomLog} changes, compute it again with that version, not with this
     * one.
     */
    private static final long RELEASED_CHECKSUM = 343_281_761L;

    private static final long FIXED_LOG = 1;

    @Test
    void aRandomLogHasTheSameResultsAsOnAReleasedNode(@TempDir Path directory) throws IOException {
        RandomLog log = new RandomLog(new Random(FIXED_LOG));
        CRC32C checksum = new CRC32C();
        try (TestStore store = TestStore.open(directory)) {
            for (int i = 0; i < 2_000; i++) {
                LogEntry entry = log.next(store.revision());
                for (Outcome outcome : store.apply(entry).outcomes()) {
                    String text = outcome.kind() + " " + outcome.version() + " " + outcome.refusedCondition();
                    checksum.update(text.getBytes(UTF_8));
                    Found current = outcome.current();
                    checksum.update(current == null ? new byte[1] : current.toByteArray());
                }
                if (i % 20 == 0) {
                    checksum.update(store.records().toString().getBytes(UTF_8));
                }
            }
        }

        assertThat(checksum.getValue()).isEqualTo(RELEASED_CHECKSUM);
    }

    @Test
    void anAbsoluteDeadlineInTheLogIsIgnored(@TempDir Path directory) throws IOException {
        Change put = TestStore.put("k", "v").getChanges(0);
        try (TestStore store = TestStore.open(directory)) {
            store.at(
                    10,
                    Write.newBuilder()
                            .addChanges(put.toBuilder().setDeadlineMillis(20))
                            .build());

            store.at(30);

            assertThat(store.value("k")).isEqualTo("v");
        }
    }
}
