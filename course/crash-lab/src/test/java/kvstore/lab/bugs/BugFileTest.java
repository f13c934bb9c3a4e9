package kvstore.lab.bugs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Optional;
import kvstore.lab.BrokenPromise;
import kvstore.lab.Promise;
import kvstore.lab.experiments.ExperimentResult;
import kvstore.lab.experiments.SmallExperiment;
import org.junit.jupiter.api.Test;

class BugFileTest {
    private static final String HEADER =
            "what: It forgets.\ncost: Data.\npromise: P1\nengines: map, lsm\nexperiment: model\n";

    @Test
    void headerAndChangesAreRead() {
        PlantedBug bug = ofEngine(HEADER + "--- a/A.java\nput();\nget();\n+++\nget();\n--- B.java\nx\n+++\n");

        assertThat(bug.name()).isEqualTo("forgetful");
        assertThat(bug.what()).isEqualTo("It forgets.");
        assertThat(bug.promise()).isEqualTo(Promise.P1);
        assertThat(bug.engines()).containsExactly("map", "lsm");
        assertThat(bug.experiment()).isEqualTo(SmallExperiment.MODEL);
        assertThat(bug.changes())
                .containsExactly(
                        new SourceChange("a/A.java", "put();\nget();", "get();"), new SourceChange("B.java", "x", ""));
    }

    @Test
    void aBugIsFoundByItsPromiseAndByWhatElseItsFileSaysAlone() {
        PlantedBug plain = ofEngine(HEADER + "--- A.java\nx\n+++\ny\n");
        PlantedBug more = ofEngine(HEADER + "seen as: P8, failure\n--- A.java\nx\n+++\ny\n");

        assertThat(plain.explains(seen(Promise.P1, false))).isTrue();
        assertThat(plain.explains(seen(Promise.P8, false))).isFalse();
        assertThat(plain.explains(seen(Promise.P1, true))).as("by a failure").isFalse();
        assertThat(plain.explains(new ExperimentResult(Optional.empty(), false, 1, Duration.ZERO)))
                .as("not at all")
                .isFalse();
        assertThat(more.explains(seen(Promise.P8, false))).isTrue();
        assertThat(more.explains(seen(Promise.P13, false))).isFalse();
        assertThat(more.explains(seen(Promise.P13, true))).as("by a failure").isTrue();
    }

    @Test
    void aBugThatATestFindsIsInTheModuleOfItsSource() {
        TestedBug bug = (TestedBug)
                BugFile.parse(
                        "forgetful",
                        "what: It forgets.\ncost: Data.\npromise: P1\ntest: a.BTest#c\nseen as: but was: 2\n--- store/client/src/A.java\nx\n+++\ny\n");

        assertThat(bug.places()).containsExactly("store/client");
        assertThat(bug.finder()).isEqualTo("BTest#c");
        assertThat(bug.explains("expected: 1\n but was:   2\n")).isTrue();
        assertThat(bug.explains("java.lang.NoClassDefFoundError: B")).isFalse();
    }

    private static PlantedBug ofEngine(String text) {
        return (PlantedBug) BugFile.parse("forgetful", text);
    }

    private static ExperimentResult seen(Promise promise, boolean failedByItself) {
        return new ExperimentResult(Optional.of(new BrokenPromise(promise, "seen")), failedByItself, 1, Duration.ZERO);
    }

    @Test
    void aFileWithoutAChangeIsRefused() {
        assertThatThrownBy(() -> BugFile.parse("forgetful", HEADER))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("forgetful");
    }

    @Test
    void aFileThatLacksAHeaderIsRefused() {
        assertThatThrownBy(() -> BugFile.parse("forgetful", "what: It forgets.\n--- A.java\nx\n+++\ny\n"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("header=cost");
    }
}
