package kvstore.cluster.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class AppliedIndexTest {
    @Test
    void timeoutRemovesOnlyItsOwnWaiter() {
        AppliedIndex applied = new AppliedIndex();
        CompletableFuture<Void> later = applied.reach(6);
        CompletableFuture<Void> same = applied.reach(5);

        applied.reach(5).completeExceptionally(new TimeoutException());

        assertThat(applied.waiterCount()).isEqualTo(2);
        applied.advance(5);
        assertThat(same).isCompleted();
        assertThat(later).isNotDone();
    }
}
