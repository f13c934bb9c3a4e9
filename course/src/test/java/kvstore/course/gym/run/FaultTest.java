package kvstore.course.gym.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import kvstore.course.gym.SeededRandom;
import org.junit.jupiter.api.Test;

class FaultTest {
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final Duration TIME = Duration.ofSeconds(60);
    private static final List<String> NODES = List.of("n1", "n2", "n3", "n4", "n5");

    @Test
    void theSeedRepeatsTheFaults() {
        assertThat(draw(7, NODES)).isEqualTo(draw(7, NODES)).isNotEqualTo(draw(8, NODES));
    }

    @Test
    void faultsFollowEachOtherAndEndWithTheRequests() {
        for (long seed = 0; seed < 100; seed++) {
            long last = 0;
            for (Fault fault : draw(seed, NODES)) {
                assertThat(fault.beginMicros()).isGreaterThan(last);
                assertThat(fault.endMicros()).isBetween(fault.beginMicros(), TIME.toNanos() / 1000);
                last = fault.endMicros();
            }
            assertThat(last).isPositive();
        }
    }

    @Test
    void aPartitionLeavesAMajorityTogether() {
        for (long seed = 0; seed < 100; seed++) {
            assertThat(draw(seed, NODES))
                    .filteredOn(fault -> fault.kind() == Fault.Kind.PARTITION)
                    .allSatisfy(fault -> assertThat(fault.nodes()).hasSizeBetween(1, 2));
        }
    }

    @Test
    void oneNodeAloneCannotBeCutOff() {
        assertThat(Fault.draw(List.of(Fault.Kind.PARTITION), INTERVAL, TIME, List.of("n1"), new SeededRandom(1)))
                .isEmpty();
    }

    @Test
    void suspendedNodeResumesWhileItIsStillPartitioned() {
        Fault fault = new Fault(Fault.Kind.SUSPEND, 100, 400, Set.of("n1"));

        assertThat(fault.resumeMicros()).isEqualTo(300);
        assertThat(fault.cuts("n1", "n2")).isTrue();
        assertThat(fault.cuts("n2", "n3")).isFalse();
    }

    private static List<Fault> draw(long seed, List<String> nodes) {
        return Fault.draw(List.of(Fault.Kind.values()), INTERVAL, TIME, nodes, new SeededRandom(seed));
    }
}
