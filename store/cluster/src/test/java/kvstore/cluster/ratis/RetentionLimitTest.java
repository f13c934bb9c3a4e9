package kvstore.cluster.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import kvstore.io.DiskSpace;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetentionLimitTest {
    @ParameterizedTest
    @CsvSource({"200, 200", "5000, 1024"})
    void limitIsTheSmallerOfTheSnapshotAndOneGigabyte(long snapshotMegabytes, long limitMegabytes) {
        RetentionLimit limit = RetentionLimit.forLaggingMember(snapshotMegabytes << 20, Optional.empty(), 1_000);

        assertThat(limit.allows(limitMegabytes << 20, 1_000)).isTrue();
        assertThat(limit.allows((limitMegabytes << 20) + 1, 1_000)).isFalse();
        assertThat(limit.allows(limitMegabytes << 20, 1_001)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"99, 1000, false", "100, 1000, true", "10239, 1000000, false", "10240, 1000000, true"})
    void laggingMemberLeavesATenthOfTheDiskOrTenGigabytesFree(long free, long size, boolean retained) {
        RetentionLimit limit = RetentionLimit.forLaggingMember(1 << 20, disk(free, size), 1_000);

        assertThat(limit.allows(1, 1)).isEqualTo(retained);
    }

    @Test
    void logForASnapshotReceiverIsNoLargerThanTheFreeSpace() {
        assertThat(RetentionLimit.forSnapshotReceiver(disk(70, 1_000), 1 << 30, 1))
                .isEqualTo(new RetentionLimit(70 << 20, 209_715));
    }

    @Test
    void groupsWithSnapshotReceiversShareTheFreeSpaceAndTheHeap() {
        RetentionLimit limit = RetentionLimit.forSnapshotReceiver(disk(50_000, 200_000), 1 << 30, 2);

        assertThat(limit).isEqualTo(new RetentionLimit(25_000L << 20, 104_857));
        assertThat(limit.forAbsentMember().bytes()).isEqualTo(1 << 30);
    }

    @Test
    void groupsShareASixteenthOfTheHeap() {
        assertThat(RetentionLimit.entriesPerGroup(1 << 30, 1)).isEqualTo(209_715);
        assertThat(RetentionLimit.entriesPerGroup(1 << 30, 8)).isEqualTo(26_214);
    }

    private static Optional<DiskSpace> disk(long freeMegabytes, long sizeMegabytes) {
        return Optional.of(new DiskSpace(freeMegabytes << 20, sizeMegabytes << 20));
    }
}
