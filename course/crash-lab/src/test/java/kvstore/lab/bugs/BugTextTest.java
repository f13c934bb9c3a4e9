package kvstore.lab.bugs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import kvstore.lab.Promise;
import kvstore.lab.experiments.SmallExperiment;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;

@LongTest
class BugTextTest {
    @Test
    void detectedBugIsReportedWithTheBrokenGuarantee() throws IOException {
        BugText.Hunt hunt =
                BugText.hunt(PlantedBug.named("close-does-not-force").in("map"), new BugInjector(SourceTree.find()), 1);

        assertThat(hunt.foundEverywhere()).isTrue();
        assertThat(hunt.lines()).anyMatch(line -> line.startsWith("  broken: P1 Durability: "));
    }

    @Test
    void harmlessChangeIsReportedAsNotFound() throws IOException {
        SourceChange harmless = new SourceChange(
                "store/wal/src/main/java/kvstore/map/LiveLog.java",
                "final class LiveLog {",
                "final class LiveLog { //");
        PlantedBug none = new PlantedBug(
                "none",
                "Nothing.",
                "Nothing.",
                Promise.P1,
                Symptoms.parse(Promise.P1, ""),
                List.of("map"),
                SmallExperiment.CLOSING,
                List.of(harmless));

        BugText.Hunt hunt = BugText.hunt(none, new BugInjector(SourceTree.find()), 1);

        assertThat(hunt.foundEverywhere()).isFalse();
        assertThat(hunt.lines()).anyMatch(line -> line.startsWith("  not found with seed 1, in "));
    }
}
