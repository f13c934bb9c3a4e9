package kvstore.waiting;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OverloadTest {
    private final List<String> notices = new ArrayList<>();

    @Test
    void missedBoundFailsOnAMachineThatIsMerelyBusy() {
        assertThat(new Overload(() -> 3, notices::add).allowsRetry()).isFalse();
    }

    @Test
    void overloadedMachineGetsALimitedNumberOfRetries() {
        Overload overload = new Overload(() -> 10, notices::add);

        assertThat(Stream.generate(overload::allowsRetry).limit(5)).containsExactly(true, true, true, false, false);
        assertThat(overload).hasToString("a thread gets 10 % of a processor, retries: 3");
        assertThat(notices).hasSize(3);
    }
}
