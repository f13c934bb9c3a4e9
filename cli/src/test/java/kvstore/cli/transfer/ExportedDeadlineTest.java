package kvstore.cli.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ExportedDeadlineTest {
    private static final Instant START = Instant.parse("2027-01-01T12:00:00Z");
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration DAY = Duration.ofDays(1);

    @Test
    void liveKeyOfAStoreThatIsBehindStaysLive() {
        assertThat(ExportedDeadline.convert(START.minus(DAY).plus(HOUR), HOUR, START, START))
                .isEqualTo(START.plus(HOUR));
    }

    @Test
    void keyOfAStoreThatIsAheadGainsNoTime() {
        assertThat(ExportedDeadline.convert(START.plus(DAY).plus(HOUR), HOUR, START, START))
                .isEqualTo(START.plus(HOUR));
    }

    @Test
    void slowExportChangesNoDeadline() {
        Instant deadline = START.plus(DAY);

        for (Duration left : new Duration[] {DAY, DAY.minus(HOUR)}) {
            assertThat(ExportedDeadline.convert(deadline, left, START, START.plus(HOUR)))
                    .isEqualTo(deadline);
        }
    }
}
