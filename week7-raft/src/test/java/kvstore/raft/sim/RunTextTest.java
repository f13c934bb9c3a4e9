package kvstore.raft.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import kvstore.debug.raft.BrokenNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RunTextTest {
    private static final String EVERYTHING = """
            nodes n1 n2 n3 n4
            members n1 n2 n3
            entries 1
            timeouts 17
            n1 timeout
            n1 tick 3
            n1 tick
            n1 > n2
            n1 > n2 #2 lost
            n1 > n2 twice
            c1 put x=1 at n1
            c1 get x at n1
            c1 delete x at n1
            c1 again at n2
            n1 crash
            n1 crash after 2
            n1 disk full
            n1 start
            n1 snapshot
            n1 members n1 n2 n4
            cut n1 | n2 n3
            cut n1 > n2
            heal
            calm without n3
            """;

    @Test
    void runNamesTheClassOfItsNodes() {
        String text = "nodes n1\nclass " + BrokenNode.Factory.class.getName() + "\nn1 repair\n";

        assertThat(RunText.of(RunText.parse(text))).isEqualTo(text);
        assertThatThrownBy(() -> RunText.parse("class java.lang.String")).hasMessageStartingWith("line 1 ");
    }

    @Test
    void everyStepIsReadAsItIsWritten() {
        assertThat(RunText.of(RunText.parse(EVERYTHING))).isEqualTo(EVERYTHING);
    }

    @Test
    void commentsAndEmptyLinesAreNoSteps() {
        Run run = RunText.parse("# one candidate\n\n  n1   timeout\n");

        assertThat(run.steps()).containsExactly(new Step.Timeout("n1"));
        assertThat(run.setup().members()).containsExactly("n1", "n2", "n3");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "n1 sleeps",
                "n1 > n2 #0 lost or not",
                "entries many",
                "nodes one two",
                "c1 put x at n1",
                "timeouts 99999999999999999999"
            })
    void lineThatIsNoStepIsNamed(String line) {
        assertThatThrownBy(() -> RunText.parse("n1 timeout\n" + line))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("line 2 of the run is no step: '" + line + "'");
    }
}
