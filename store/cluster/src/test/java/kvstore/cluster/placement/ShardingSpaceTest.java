package kvstore.cluster.placement;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNoException;

import kvstore.cluster.v1.NodeStatus;
import org.junit.jupiter.api.Test;

class ShardingSpaceTest {
    private static final long DATA_BYTES = 200 << 20;

    @Test
    void refusalNamesTheNodeAndTheMissingSpace() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Balancer.requireCanShard(node(110 << 20, 310 << 20)))
                .withMessageContaining("90 MiB on node n2");
    }

    @Test
    void spaceForASecondCopyIsEnough() {
        assertThatNoException().isThrownBy(() -> Balancer.requireCanShard(node(DATA_BYTES, 2 * DATA_BYTES)));
    }

    @Test
    void nodeThatDoesNotReportItsSpaceIsAccepted() {
        assertThatNoException().isThrownBy(() -> Balancer.requireCanShard(node(0, 0)));
    }

    private static NodeStatus node(long freeBytes, long sizeBytes) {
        return NodeStatus.newBuilder()
                .setNode("n2-0750d3")
                .setLogVersion(2)
                .setDiskBytes(DATA_BYTES)
                .setDiskFreeBytes(freeBytes)
                .setDiskSizeBytes(sizeBytes)
                .build();
    }
}
