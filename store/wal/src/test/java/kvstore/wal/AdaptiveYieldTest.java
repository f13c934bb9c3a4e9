package kvstore.wal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AdaptiveYieldTest {
    private static final long MICROSECOND = 1_000;
    private static final long MILLISECOND = 1_000_000;

    private long now = Long.MAX_VALUE - 1; // the clock has an arbitrary origin and may overflow
    private long turn;
    private int turns;
    private final AdaptiveYield yielder = new AdaptiveYield(() -> now, this::simulateYield);

    private void simulateYield() {
        turns++;
        now += turn;
    }

    @Test
    void keepsYieldingWhileYieldsAreFast() {
        turn = 20 * MICROSECOND;

        for (int i = 0; i < 1000; i++) {
            assertThat(yielder.tryYield()).isTrue();
        }

        assertThat(turns).isEqualTo(1000);
    }

    @Test
    void slowYieldDisablesYieldingForTenTimesAsLong() {
        turn = 3 * MILLISECOND;
        assertThat(yielder.tryYield()).isTrue();

        now += 29 * MILLISECOND;
        assertThat(yielder.tryYield()).isFalse();
        assertThat(turns).isEqualTo(1);

        now += MILLISECOND;
        assertThat(yielder.tryYield()).isTrue();
        assertThat(turns).isEqualTo(2);
    }
}
