package kvstore.course.crashlab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import kvstore.cli.Run;
import kvstore.cli.command.Engines;
import kvstore.lab.CrashLaboratory;
import kvstore.lab.Experiment;
import kvstore.lab.Results;
import kvstore.lab.SamplingRates;
import kvstore.lab.Scenario;
import kvstore.repeat.LongTest;
import kvstore.repeat.Sample;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class SimpleEnginesCrashTest {
    static Stream<Arguments> supported() {
        return Engines.simple().stream()
                .flatMap(engine -> Scenario.all().stream()
                        .filter(scenario -> scenario.checkpointPercent() == 0)
                        .map(scenario -> Arguments.of(engine.name(), scenario.name())));
    }

    @ParameterizedTest
    @MethodSource("supported")
    @LongTest
    void simpleEngineSurvivesPowerCuts(String engine, String scenario) throws IOException {
        Experiment experiment = Experiment.on(Engines.named(engine), Scenario.named(scenario), 1);

        Results results = new CrashLaboratory(2)
                .explore(experiment, new SamplingRates(Sample.of(10, 100), 10, 10), (moment, of, states) -> {});

        results.requireNoViolation();
        assertThat(results.totals().states()).isPositive();
    }

    @Test
    void unsupportedScenarioNamesTheEngineToUse() {
        Run run = new Run(Path.of("unused"));

        assertThat(run.kv("crash-lab", "-e", "simple-lsm", "--scenario", "checkpoint"))
                .isEqualTo(2);

        assertThat(run.errors()).contains("use --engine lsm");
    }
}
