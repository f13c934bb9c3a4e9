package kvstore.etcd.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import kvstore.net.RefusedException;
import kvstore.net.v1.Failure.Reason;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Which writes are retried, and what their errors promise. No leader is known throughout. */
class RetriesTest {
    @AutoClose
    private final Retries retries = new Retries(Duration.ofMillis(100), () -> false);

    private static CompletableFuture<String> refused() {
        return CompletableFuture.failedFuture(new RefusedException(Reason.UNAVAILABLE, "no leader"));
    }

    @Test
    void writeInFlightTimesOutWithAnUnknownOutcome() {
        CompletableFuture<String> write = retries.write(isAbandoned -> new CompletableFuture<>(), () -> false);

        assertThatThrownBy(write::join).hasMessageEndingWith("request timed out");
    }

    @Test
    void readInFlightFailsWithNoLeader() {
        CompletableFuture<String> read = retries.read(CompletableFuture::new);

        assertThatThrownBy(read::join).hasMessageEndingWith("etcdserver: no leader");
    }

    @Test
    void renewalThatAFrozenLeaderHoldsIsRepeatedInTheNextTerm() {
        AtomicInteger term = new AtomicInteger(1);
        Retries.Attempt<String> attempt = isAbandoned ->
                term.get() == 1 ? new CompletableFuture<>() : CompletableFuture.completedFuture("renewed");
        try (Retries unhurried = new Retries(Duration.ofMinutes(1), () -> false)) {
            CompletableFuture<String> renewal = unhurried.write(Retries.repeatable(attempt, term::get), () -> false);

            term.set(2);

            assertThat(renewal.join()).isEqualTo("renewed");
        }
    }

    @Test
    void refusedWriteIsRetriedUntilItIsCanceled() {
        AtomicInteger attempts = new AtomicInteger();
        try (Retries unhurried = new Retries(Duration.ofMinutes(1), () -> false)) {
            CompletableFuture<String> write = unhurried.write(
                    isAbandoned -> {
                        attempts.incrementAndGet();
                        return refused();
                    },
                    () -> attempts.get() == 2);

            assertThatThrownBy(write::join).hasMessageEndingWith("request canceled");
            assertThat(attempts).hasValue(2);
        }
    }

    @Test
    void appliedWriteThatIsNotVisibleYetNeverFailsWithNoLeader() {
        assertThatThrownBy(retries.await(() -> false, () -> false)::join).hasMessageEndingWith("request timed out");
    }
}
