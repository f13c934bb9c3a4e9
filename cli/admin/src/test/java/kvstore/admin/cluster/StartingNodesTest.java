package kvstore.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StartingNodesTest {
    @ParameterizedTest
    @CsvSource({"1, 60", "3, 60", "4, 80", "7, 140"})
    void nodesThatStartTogetherGetMoreTimeButNeverLessThanOneMinute(int nodes, long seconds) {
        assertThat(StartingNodes.timeout(nodes)).hasSeconds(seconds);
    }
}
