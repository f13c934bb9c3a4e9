package kvstore.waiting;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OverloadTest {
    @Test
    void missedBoundFailsOnAMachineThatIsMerelyBusy() {
        assertThat(new Overload(() -> 3).allowsRetry()).isFalse();
    }

    @Test
    void overloadedMachineGetsALimitedNumberOfRetries() {
        Overload overload = new Overload(() -> 10);

        assertThat(Stream.generate(overload::allowsRetry).limit(5)).containsExactly(true, true, true, false, false);
        assertThat(overload).hasToString("a thread gets 10 % of a processor, retries: 3");
    }
}
