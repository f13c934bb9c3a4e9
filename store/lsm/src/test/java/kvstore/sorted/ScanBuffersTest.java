package kvstore.sorted;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.ref.Reference;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ScanBuffersTest {
    private final Object pool = ScanBuffers.pool();

    @AfterEach
    @SuppressWarnings("ReachabilityFenceUsage") // JUnit runs this like a finally block
    void keepThePoolFromBeingCollected() {
        Reference.reachabilityFence(pool);
    }

    private static final int MORE_THAN_ARE_KEPT = 20;

    @BeforeEach
    void drainPool() {
        for (int i = 0; i < MORE_THAN_ARE_KEPT; i++) {
            ScanBuffers.take(1);
        }
    }

    @Test
    void largeArrayIsReusedByTheNextScan() {
        byte[] large = ScanBuffers.take(200_000);
        ScanBuffers.putBack(large);

        assertThat(ScanBuffers.take(200_000)).isSameAs(large);
    }

    @Test
    void tooSmallArrayStaysInThePool() {
        byte[] small = ScanBuffers.take(1);
        ScanBuffers.putBack(small);

        assertThat(ScanBuffers.take(small.length + 1)).hasSizeGreaterThan(small.length);
        assertThat(ScanBuffers.take(small.length)).isSameAs(small);
    }

    @Test
    void largeArrayIsPooledDespiteManySmallOnes() {
        List<byte[]> small = new ArrayList<>();
        for (int i = 0; i < MORE_THAN_ARE_KEPT; i++) {
            small.add(ScanBuffers.take(1));
        }
        byte[] large = ScanBuffers.take(200_000);

        small.forEach(ScanBuffers::putBack);
        ScanBuffers.putBack(large);

        assertThat(ScanBuffers.take(200_000)).isSameAs(large);
    }

    @Test
    void arrayOfAMegabyteIsNotKept() {
        byte[] huge = ScanBuffers.take(1 << 20);
        ScanBuffers.putBack(huge);

        assertThat(ScanBuffers.take(1)).isNotSameAs(huge);
    }
}
