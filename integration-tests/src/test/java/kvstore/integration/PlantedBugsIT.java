package kvstore.integration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kvstore.StorageEngine;
import kvstore.choice.CaseFilter;
import kvstore.lab.BrokenPromise;
import kvstore.lab.bugs.BugInjector;
import kvstore.lab.bugs.PlantedBug;
import kvstore.lab.bugs.SourceTree;
import kvstore.lab.experiments.ExperimentResult;
import kvstore.lab.experiments.SmallExperiment;
import kvstore.repeat.LongTest;
import kvstore.repeat.Sample;
import kvstore.repeat.Setting;
import kvstore.repeat.TestCommand;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the crash laboratory itself: it must find every planted bug, and none in the unmodified engines.
 *
 * <p>{@code -Dkvstore.lab.bug=tombstone-dropped} plants only that bug; a failure prints this option.
 */
@Timeout(1_200)
@LongTest
class PlantedBugsIT {
    @BeforeAll
    static void beQuiet() {
        SilencedWarnings.silence();
    }

    @AfterAll
    static void speakAgain() {
        SilencedWarnings.restore();
    }

    static Stream<Arguments> bugs() {
        return chosenBugs().map(bug -> Arguments.of(Named.of(bug.promise().name() + " " + bug.name(), bug)));
    }

    static Stream<Arguments> enginesAndExperiments() {
        List<PlantedBug> chosen = chosenBugs().toList();
        boolean all = Setting.BUG.text().isEmpty() && Sample.isLarge();
        return StorageEngine.all().stream()
                .flatMap(engine -> Stream.of(SmallExperiment.values())
                        .filter(experiment -> all
                                || chosen.stream()
                                        .anyMatch(bug -> bug.experiment() == experiment
                                                && bug.engines().contains(engine.name())))
                        .map(experiment -> Arguments.of(Named.of(engine.name(), engine), experiment)));
    }

    private static Stream<PlantedBug> chosenBugs() {
        Map<String, PlantedBug> bugs = new LinkedHashMap<>();
        PlantedBug.all().forEach(bug -> bugs.put(bug.name(), bug));
        String what = "it is one of " + String.join(", ", bugs.keySet());
        List<PlantedBug> chosen = CaseFilter.of(Setting.BUG, bugs, String::equals, what);
        return (Setting.BUG.text().isPresent() ? chosen : Sample.oneIn(28, chosen)).stream();
    }

    @ParameterizedTest
    @MethodSource("bugs")
    @DisplayName("each planted bug that violates this promise is detected by its experiment, in every affected engine:")
    void everyPlantedBugIsCaught(PlantedBug bug) throws IOException {
        for (StorageEngine engine : new BugInjector(SourceTree.find()).plant(bug)) {
            ExperimentResult verdict = bug.experiment().on(engine, Engines.seed());

            assertThat(verdict.broken())
                    .as(
                            "%s: %s in %s must be caught by %s, which looked at %d %s, seed %d; again: %s",
                            bug.promise().name(),
                            bug.name(),
                            engine.name(),
                            bug.experiment().title(),
                            verdict.tried(),
                            bug.experiment().unit(),
                            Engines.seed(),
                            TestCommand.of(getClass())
                                    .method("everyPlantedBugIsCaught")
                                    .with(Setting.BUG, bug.name()))
                    .isPresent();
            assertThat(bug.explains(verdict))
                    .as(
                            "%s in %s must be seen by what it breaks or, if that is right, by what else its file says; seed %d: %s",
                            bug.name(), engine.name(), Engines.seed(), verdict.broken())
                    .isTrue();
            System.out.println("%s in %s: caught by %s after %d %s in %d ms, broken is %s"
                    .formatted(
                            bug.name(),
                            engine.name(),
                            bug.experiment().title(),
                            verdict.tried(),
                            bug.experiment().unit(),
                            verdict.took().toMillis(),
                            verdict.broken()
                                    .map(BrokenPromise::promise)
                                    .orElseThrow()
                                    .name()));
        }
    }

    /** With these seeds, the log's fsyncs are at even positions among the file operations. */
    @ParameterizedTest
    @ValueSource(longs = {7062, 7589})
    void aRetriedFsyncIsCaughtRegardlessOfItsPosition(long seed) throws IOException {
        PlantedBug bug = PlantedBug.all().stream()
                .filter(each -> each.name().equals("failed-force-tried-again"))
                .findFirst()
                .orElseThrow();
        StorageEngine engine =
                new BugInjector(SourceTree.find()).plant(bug.in("map")).get(0);

        assertThat(bug.experiment().on(engine, seed).broken()).isPresent();
    }

    @ParameterizedTest
    @MethodSource("enginesAndExperiments")
    @DisplayName("the same experiments report no violation for the unmodified engines")
    void correctEngineRaisesNoAlarm(StorageEngine engine, SmallExperiment experiment) {
        ExperimentResult verdict = experiment.on(engine, Engines.seed());

        verdict.broken().ifPresent(broken -> {
            throw broken;
        });
        assertThat(verdict.tried()).isPositive();
        System.out.println("%s as it is: %d %s of %s in %d ms, no alarm"
                .formatted(
                        engine.name(),
                        verdict.tried(),
                        experiment.unit(),
                        experiment.title(),
                        verdict.took().toMillis()));
    }
}
