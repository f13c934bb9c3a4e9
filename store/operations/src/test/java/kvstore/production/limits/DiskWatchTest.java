package kvstore.production.limits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import kvstore.cluster.peers.DiskFullState;
import kvstore.io.DiskSpace;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DiskWatchTest {
    private static final long GB = 1L << 30;

    private final DiskFullState room = new DiskFullState();

    @Test
    void writesStopAtFivePercentAndResumeAtSix() throws IOException {
        assertThat(isFull(5.1, 100 * GB)).isFalse();
        assertThat(isFull(4.9, 100 * GB)).isTrue();
        assertThat(isFull(5.9, 100 * GB)).isTrue();
        assertThat(isFull(6.1, 100 * GB)).isFalse();
    }

    @Test
    void aLargeDiskNeedsNoMoreThanFiveGigabytes() throws IOException {
        assertThat(isFull(0.06, 10_000 * GB)).isFalse();
    }

    @Test
    void aDiskOfUnknownSizeIsNeverFull() throws IOException {
        new DiskWatch(Optional::empty, room).look(Map.of());

        assertThat(room.isFull()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "3%, 3221225472",
        "0.5 %, 536870912",
        "2gb, 2147483648",
        "10MB, 10485760",
        "10MiB, 10485760",
        "default, 5368709120"
    })
    void aLimitIsAShareOrASize(String typed, long bytes) {
        DiskLimit limit = DiskLimit.REFUSE;

        assertThat(limit.bytes(Map.of(limit.setting(), limit.toSetting(typed)), 100 * GB))
                .isEqualTo(bytes);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "3", "95%", "-1%", "much"})
    void anythingElseIsRefusedWithExamples(String typed) {
        assertThatThrownBy(() -> DiskLimit.WARN.toSetting(typed)).hasMessageContaining("such as 2GB");
    }

    private boolean isFull(double freePercent, long sizeBytes) throws IOException {
        new DiskWatch(() -> Optional.of(new DiskSpace((long) (sizeBytes * freePercent / 100), sizeBytes)), room)
                .look(Map.of());
        return room.isFull();
    }
}
