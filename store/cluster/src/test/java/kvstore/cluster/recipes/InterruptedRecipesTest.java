package kvstore.cluster.recipes;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.InterruptedIOException;
import java.lang.reflect.Proxy;
import java.net.SocketTimeoutException;
import java.time.Duration;
import kvstore.net.ClusterStore;
import org.junit.jupiter.api.Test;

/** A request that is abandoned inside a blocking recipe. */
class InterruptedRecipesTest {
    private static final byte[] NAME = {1};
    private static final Duration TTL = Duration.ofSeconds(10);

    @Test
    void anInterruptWhileAcquiringALockThrowsInterruptedException() {
        assertThatThrownBy(() -> new Lock(failing(true), NAME).take(NAME, TTL))
                .isInstanceOf(InterruptedException.class);
    }

    @Test
    void anInterruptWhileClaimingATaskThrowsInterruptedException() {
        assertThatThrownBy(() -> new WorkQueue(failing(true), "mails").take(TTL))
                .isInstanceOf(InterruptedException.class);
    }

    @Test
    void aTimeoutIsNotReportedAsAnInterrupt() {
        assertThatThrownBy(() -> new Lock(failing(false), NAME).take(NAME, TTL))
                .isInstanceOf(SocketTimeoutException.class);
    }

    /** Returns a store whose calls fail as those of {@code KvClient} do after an interrupt or a timeout. */
    private static ClusterStore failing(boolean interrupted) {
        return (ClusterStore) Proxy.newProxyInstance(
                ClusterStore.class.getClassLoader(),
                new Class<?>[] {ClusterStore.class},
                (proxy, method, arguments) -> {
                    if (!interrupted) {
                        throw new SocketTimeoutException();
                    }
                    Thread.currentThread().interrupt();
                    throw new InterruptedIOException();
                });
    }
}
