package kvstore.net.listen;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import java.util.stream.IntStream;
import kvstore.net.memory.Allowance;
import org.junit.jupiter.api.Test;

class CallQuotaTest {
    private static final int SHARED = 5;

    private final CallQuota quota = new CallQuota(new Allowance((long) SHARED * CallQuota.CALL_BYTES));
    private final Channel busy = new EmbeddedChannel();
    private final Channel other = new EmbeddedChannel();

    private long acquireAll(Channel connection) {
        return IntStream.range(0, 1_000)
                .filter(call -> quota.tryAcquire(connection))
                .count();
    }

    @Test
    void connectionKeepsItsGuaranteeWhenAnotherHasTheWholePool() {
        assertThat(acquireAll(busy)).isEqualTo(CallQuota.GUARANTEED_CALLS + SHARED);
        assertThat(acquireAll(other)).isEqualTo(CallQuota.GUARANTEED_CALLS);
    }

    @Test
    void onlyBorrowedCallsReturnToThePool() {
        for (long open = acquireAll(busy); open > 0; open--) {
            quota.release(busy);
        }

        assertThat(acquireAll(other)).isEqualTo(CallQuota.GUARANTEED_CALLS + SHARED);
    }
}
