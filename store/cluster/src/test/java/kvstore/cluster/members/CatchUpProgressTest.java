package kvstore.cluster.members;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.NodeStatus;
import org.junit.jupiter.api.Test;

class CatchUpProgressTest {
    private long nanos;

    /** Verifying this snapshot may take ten seconds. */
    private final CatchUpProgress progress =
            new CatchUpProgress("group", 100 << 20, ClusterTiming.DEFAULT, () -> nanos);

    @Test
    void stalledDiskEndsTheWaitSoon() {
        assertThat(observe(0, 5, true)).isEmpty();
        assertThat(observe(20, 5, true)).isEmpty();
        assertThat(observe(21, 5, true).orElseThrow()).contains("disk");
    }

    @Test
    void slowTransferContinues() {
        for (int minute = 0; minute < 60; minute++) {
            assertThat(observe(60 * minute, minute, true)).isEmpty();
        }
    }

    @Test
    void transferThatKeepsRestartingEndsAfterTheTimeForVerification() {
        assertThat(observe(0, 9, false)).isEmpty();
        assertThat(observe(50, 0, false)).isEmpty();
        assertThat(observe(100, 9, false)).isEmpty();
        assertThat(observe(101, 3, false).orElseThrow()).contains("no data for 100 s");
    }

    private Optional<String> observe(int second, long diskBytes, boolean stalled) {
        nanos = TimeUnit.SECONDS.toNanos(second);
        return progress.observe(NodeStatus.newBuilder()
                .addGroups(GroupStatus.newBuilder()
                        .setGroup("group")
                        .setDiskBytes(diskBytes)
                        .setDiskStalled(stalled))
                .build());
    }
}
