package kvstore.cluster.peers;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import kvstore.cluster.ratis.TestGroup;
import kvstore.net.Moment;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@LongTest
@Timeout(300)
class StalenessBoundIT {
    @TempDir
    private Path directory;

    @Test
    void dataGrowOldWhileTheMachineIsSuspended() throws Exception {
        AtomicReference<Moment> clock = new AtomicReference<>(new Moment(0, 0));
        try (TestGroup group = new TestGroup(directory, 1)) {
            group.startAll();
            StalenessBound freshness = new StalenessBound(group.leader(), clock::get);
            var _ = freshness.ask();
            assertThat(Eventually.present(freshness::staleness)).isZero();

            clock.set(new Moment(0, Duration.ofHours(1).toMillis())); // the monotonic clock has stood still

            assertThat(freshness.staleness()).contains(Duration.ofHours(1));
        }
    }
}
