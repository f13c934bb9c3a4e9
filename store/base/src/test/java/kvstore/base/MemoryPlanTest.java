package kvstore.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import kvstore.base.MemoryPlan.Share;
import org.junit.jupiter.api.Test;

class MemoryPlanTest {
    private static final long MIB = 1 << 20;

    @Test
    void sharesOfAServerAndOfANodeFitIntoEveryHeap() {
        for (long heap = 64 * MIB; heap < 512_000 * MIB; heap += heap / 50) {
            MemoryPlan plan = MemoryPlan.ofHeap(heap);

            assertThat(sum(plan.ofServer())).isLessThanOrEqualTo(heap);
            assertThat(sum(plan.ofNode())).isLessThanOrEqualTo(heap);
            assertThat(sum(plan.ofDirectMemory())).isLessThanOrEqualTo(heap);
        }
    }

    @Test
    void lowerLimitOfDirectMemoryShrinksThePoolsThatUseIt() {
        for (long direct = 32 * MIB; direct < 8_000 * MIB; direct += direct / 50) {
            assertThat(sum(new MemoryPlan(8_000 * MIB, direct).ofDirectMemory()))
                    .isLessThanOrEqualTo(direct);
        }
    }

    private static long sum(List<Share> shares) {
        return shares.stream().mapToLong(Share::bytes).sum();
    }
}
