package kvstore.cluster.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@LongTest
class IdlePollingIT {
    @Test
    void signalBeforeTheWaitIsNotLost() throws Exception {
        IdlePolling.RetainedSignal signal = new IdlePolling.RetainedSignal();
        var _ = signal.await(1, TimeUnit.MILLISECONDS);

        signal.signal();

        assertThat(signal.await(1, TimeUnit.MILLISECONDS)).isTrue();
    }

    @Test
    void idleApplyThreadWaitsForTheRetainedSignal(@TempDir Path directory) throws Exception {
        try (TestGroup group = new TestGroup(directory, 1)) {
            group.startAll();
            group.write(TestGroup.put("a", "1"));

            Eventually.isTrue(() -> Thread.getAllStackTraces().entrySet().stream()
                    .filter(thread -> thread.getKey().getName().endsWith(group.id() + "-StateMachineUpdater"))
                    .flatMap(thread -> Stream.of(thread.getValue()))
                    .anyMatch(frame -> frame.getClassName().equals(IdlePolling.RetainedSignal.class.getName())));
        }
    }
}
