package kvstore.course.learn;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ClusterTextTest {
    @Test
    void historyOfAStaleReadKeepsItsLines() {
        assertThat(ClusterText.violation("LIN", "stale read\n  c1 put x=1\n  c2 get x"))
                .containsExactly("LIN broken: stale read", "  c1 put x=1", "  c2 get x");
    }
}
