package kvstore.cluster.hosting;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import kvstore.cluster.v1.Checksum;
import org.junit.jupiter.api.Test;

class ConsistencyCheckTest {
    @Test
    void theNodeThatDiffersFromMostIsNamed() {
        assertThat(ConsistencyCheck.difference(Map.of("n1", checksum(1), "n2", checksum(2), "n3", checksum(1))))
                .isEqualTo(
                        "the data of n2 differ from those of n1 and n3; 'kv cluster replace n2' rebuilds its replica from theirs");
    }

    /** A blamed replica gets deleted, and without a majority it might be the correct one. */
    @Test
    void noReplicaIsBlamedWithoutAMajority() {
        assertThat(ConsistencyCheck.difference(Map.of("n1", checksum(1), "n2", checksum(2))))
                .isEqualTo("the data of n1 differ from those of n2, and no majority says which are right;"
                        + " replace none of these nodes, and keep a copy of their directories");
        assertThat(ConsistencyCheck.difference(
                        Map.of("n1", checksum(1), "n2", checksum(2), "n3", checksum(2), "n4", checksum(1))))
                .startsWith("the data of n1 and n4 differ from those of n2 and n3, and no majority");
        assertThat(ConsistencyCheck.difference(Map.of("n1", checksum(1), "n2", checksum(2), "n3", checksum(3))))
                .startsWith("the data of n1 differ from those of n2, and from those of n3, and no majority");
    }

    @Test
    void nothingIsWrongIfAllAreEqual() {
        assertThat(ConsistencyCheck.difference(Map.of("n1", checksum(1), "n2", checksum(1))))
                .isEmpty();
    }

    private static Checksum checksum(int crc) {
        return Checksum.newBuilder().setIndex(7).setCrc32C(crc).build();
    }
}
