package kvstore.net.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import kvstore.base.LargeBuffers;
import org.junit.jupiter.api.Test;

class CursorMemoryTest {
    private static final int MIB = 1 << 20;

    @Test
    void scanThatOftenFindsThePoolFullDoesNotWaitForEverMore() {
        MemoryBudget budget = new MemoryBudget(64 * MIB);
        Leases leases = new Leases(budget);
        try (Lease others = leases.forWork();
                CursorMemory scan = new CursorMemory(leases.forWork(), budget)) {
            others.hold(budget.limit());

            for (int page = 0; page < 10; page++) {
                assertThatThrownBy(() -> scan.read(true, () -> LargeBuffers.allocate(MIB)))
                        .isInstanceOf(CursorMemory.Shortage.class);
                scan.cursorClosed();
            }

            assertThat(scan.retryBytes()).isBetween(2L * MIB, 4L * MIB);
        }
    }
}
