package kvstore.cli.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RepeatedKeysTest {
    private static final long HEAP_FOR_FOUR_KEYS = 512;

    @Test
    void keysBeyondTheMemoryLimitAreReportedAsNotCounted() {
        assertThat(of(3, 1, 3, 2, 1, 3).remark())
                .contains("1 of the first 4 entries repeated a key; the others were not counted");
    }

    @Test
    void ascendingKeysHaveNoLimit() {
        assertThat(of(1, 2, 3, 4, 5, 6).remark()).isEmpty();
    }

    private static RepeatedKeys of(int... keys) {
        RepeatedKeys repeated = new RepeatedKeys(HEAP_FOR_FOUR_KEYS);
        for (int key : keys) {
            repeated.add(new byte[] {(byte) key});
        }
        return repeated;
    }
}
