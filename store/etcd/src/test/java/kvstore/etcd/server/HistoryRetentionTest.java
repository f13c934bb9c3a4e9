package kvstore.etcd.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The automatic compaction. */
class HistoryRetentionTest {
    private static final Duration HOUR = Duration.ofHours(1);

    private final HistoryRetention retention = new HistoryRetention();

    @Test
    void revisionIsCompactedOnlyAfterTheRetentionTime() throws Exception {
        assertThat(retention.poll(0, 10, HOUR)).isEmpty();
        assertThat(retention.poll(HOUR.toNanos() - 1, 20, HOUR)).isEmpty();
        assertThat(retention.poll(HOUR.toNanos(), 30, HOUR)).hasValue(10);
    }

    @Test
    void retentionOfZeroNeverCompacts() throws Exception {
        assertThat(retention.poll(0, 10, Duration.ZERO)).isEmpty();
        assertThat(retention.poll(HOUR.toNanos(), 20, Duration.ZERO)).isEmpty();
    }
}
