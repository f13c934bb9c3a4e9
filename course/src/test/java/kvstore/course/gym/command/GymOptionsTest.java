package kvstore.course.gym.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GymOptionsTest {
    @ParameterizedTest
    @ValueSource(strings = {"kill", "partition,pause", "partition,pause,kill", "partition,pause,kill,suspend"})
    void everyNamedFaultIsScheduledWithAnySeed(String nemesis) {
        GymOptions options = new GymOptions();
        options.faults = List.of(nemesis.split(",", -1));

        for (long seed = 0; seed < 200; seed++) {
            assertThat(options.setup("lin-kv", List.of("node"), seed).faults())
                    .as("seed %d", seed)
                    .extracting(fault -> fault.kind().name().toLowerCase(Locale.ROOT))
                    .hasSameElementsAs(options.faults);
        }
    }
}
