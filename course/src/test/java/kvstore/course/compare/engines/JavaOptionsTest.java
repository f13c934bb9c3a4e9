package kvstore.course.compare.engines;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kvstore.StoreOptions;
import kvstore.bench.workload.KeyChoice;
import kvstore.bench.workload.Workload;
import kvstore.cli.command.Engines;
import org.junit.jupiter.api.Test;

class JavaOptionsTest {
    @Test
    void onlyTheWeeksEnginesWithASmallStoreGetTheQuickCompiler() {
        assertThat(choose(4_000, Map.of(), "simple-map", "simple-lsm")).isEqualTo(JavaOptions.FOR_SHORT_RUNS);
        assertThat(choose(100_000, Map.of(), "simple-map", "simple-lsm")).isEmpty();
        assertThat(choose(4_000, Map.of(), "simple-lsm", "leveled")).isEmpty();
    }

    @Test
    void theUsersTuningReplacesTheDefaultSoThatNoTwoCollectorsAreSelected() {
        assertThat(choose(4_000, Map.of("KV_JAVA_OPTS", "-XX:+UseZGC -Dpassword=x"), "simple-lsm"))
                .containsExactly("-XX:+UseZGC");
        assertThat(choose(4_000, Map.of("JAVA_TOOL_OPTIONS", "-XX:+UseZGC"), "simple-lsm"))
                .isEmpty();
    }

    private static List<String> choose(int keys, Map<String, String> variables, String... engines) {
        LoadSettings load = new LoadSettings(
                List.of(Workload.FILLRANDOM),
                keys,
                100,
                1,
                50,
                KeyChoice.USUAL,
                1,
                List.of(keys),
                List.of(),
                List.of());
        List<Contender> contenders = Stream.of(engines)
                .map(name -> new Contender(name, new Target.Engine(Engines.named(name)), StoreOptions.defaults()))
                .toList();
        return JavaOptions.choose(load, contenders, variables::get);
    }
}
