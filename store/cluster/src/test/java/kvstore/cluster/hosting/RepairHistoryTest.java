package kvstore.cluster.hosting;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.directory.DataDirectory;
import org.junit.jupiter.api.Test;

class RepairHistoryTest {

    private long seconds;
    private final RepairHistory history =
            new RepairHistory("group", ClusterTiming.DEFAULT, () -> TimeUnit.SECONDS.toNanos(seconds));

    @Test
    void diskThatKeepsCorruptingFilesIsRepairedLessOftenAndReported() {
        assertThat(LongStream.generate(this::secondsAfterARepair).limit(5)).containsExactly(1L, 2L, 4L, 8L, 16L);
        assertThat(history.warning().orElseThrow()).contains("5 times", "sstable_7.db", "may be failing");
    }

    @Test
    void dayWithoutARepairEndsTheBackoffAndTheWarning() {
        assertThat(LongStream.generate(this::secondsAfterARepair).limit(20).max())
                .hasValue(4_096);
        seconds += TimeUnit.DAYS.toSeconds(1);

        assertThat(history.warning()).isEmpty();
        assertThat(secondsAfterARepair()).isEqualTo(1);
    }

    private long secondsAfterARepair() {
        history.repaired(DataDirectory.missing(Path.of("sstable_7.db")));
        long start = seconds;
        while (!history.isDue()) {
            seconds++;
        }
        return seconds - start;
    }
}
