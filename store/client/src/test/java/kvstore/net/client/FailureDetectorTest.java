package kvstore.net.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import kvstore.net.client.FailureDetector.Finding;
import org.junit.jupiter.api.Test;

class FailureDetectorTest {
    private final FailureDetector detector = new FailureDetector();

    @Test
    void aServerThatGivesNoSignOfLifeHasVanishedWithinTwoSeconds() {
        List<Finding> findings = looks(2_000);

        assertThat(findings).containsSubsequence(Finding.ASK_FOR_SIGN, Finding.VANISHED);
        assertThat(findings).containsOnlyOnce(Finding.VANISHED);
        assertThat(detector.hasVanished()).isTrue();
    }

    @Test
    void aServerThatIsOnlySlowKeepsItsRequests() {
        for (long millis = 0; millis < 60_000; millis += FailureDetector.LOOK_MILLIS) {
            Finding finding = detector.look(true, false);
            assertThat(finding).isNotEqualTo(Finding.VANISHED);
            if (finding == Finding.ASK_FOR_SIGN) {
                detector.heard();
            }
        }
    }

    @Test
    void aServerThatOwesNoAnswerIsLeftInPeace() {
        for (int i = 0; i < 100; i++) {
            assertThat(detector.look(false, false)).isEqualTo(Finding.NOTHING);
        }
    }

    @Test
    void afterAFalseAlarmTheNextOneTakesLonger() {
        looks(2_000);

        detector.heard();

        assertThat(detector.hasVanished()).isFalse();
        assertThat(looks(2_000)).doesNotContain(Finding.VANISHED);
        assertThat(looks(2_000)).contains(Finding.VANISHED);
    }

    @Test
    void separateHangsAreAllDetectedWithinTwoSeconds() {
        for (int hang = 1; hang <= 4; hang++) {
            assertThat(looks(2_000)).as("hang %d", hang).contains(Finding.VANISHED);
            for (int second = 0; second < 6; second++) {
                for (int tick = 0; tick < 1_000 / FailureDetector.LOOK_MILLIS; tick++) {
                    detector.heard();
                    detector.look(true, false);
                }
            }
        }
    }

    private List<Finding> looks(long millis) {
        List<Finding> findings = new ArrayList<>();
        for (long passed = 0; passed < millis; passed += FailureDetector.LOOK_MILLIS) {
            findings.add(detector.look(true, false));
        }
        return findings;
    }
}
