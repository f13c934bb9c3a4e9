package kvstore.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TrendsTest {
    private final Trends trends = new Trends(Duration.ofSeconds(10));

    @BeforeEach
    void addSamples() {
        for (int i = 0; i < 90; i++) {
            trends.addCost("leak", 100 + i);
            trends.addCost("warm-up", Math.min(i, 30));
            trends.addCost("sawtooth", 10 + i % 7);
            trends.addRate("throughput", i);
        }
    }

    @Test
    void reportsOnlyTheCostsThatGrowAfterTheWarmUp() {
        assertThat(trends.growing()).containsExactly("leak");
    }

    @Test
    void tableHasTheMedianOfEachThirdAndTheMaximum() {
        assertThat(trends.markdown("")).contains("| warm-up | 15 | 30 | 30 | 30 |");
    }

    @Test
    void plotsEverySeries() {
        assertThat(trends.svg().lines().filter(line -> line.startsWith("<polyline")))
                .hasSize(4);
    }
}
