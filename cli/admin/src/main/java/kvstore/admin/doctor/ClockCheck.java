package kvstore.admin.doctor;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import kvstore.CorruptionException;
import kvstore.StoreOptions;
import kvstore.cli.terminal.Failures;
import kvstore.clock.ClockReset;
import kvstore.directory.ClockMarks;

/** Checks that the clock by which a store expires keys is not ahead of the machine's clock. */
final class ClockCheck {
    private static final String ABOUT = "clock";

    private ClockCheck() {}

    static Optional<Finding> finding(Path directory, StoreOptions options) {
        try {
            Duration ahead = ClockReset.ahead(directory, options);
            return ahead.compareTo(ClockReset.TOLERANCE) > 0
                    ? Optional.of(warning(directory, options, ahead))
                    : Optional.empty();
        } catch (CorruptionException e) {
            return Optional.of(Finding.damaged(
                    ABOUT, Failures.message(e), "check that the machine's clock is correct, then delete the file"));
        } catch (IOException e) {
            return Optional.of(Finding.problem(
                    ABOUT, Failures.message(e), "make the file readable, or use the version that wrote it"));
        }
    }

    private static Finding warning(Path directory, StoreOptions options, Duration ahead) throws IOException {
        // A reset would delete the keys that the readers' marks only hide.
        String remedy = ClockMarks.names(options.disk(), directory).isEmpty()
                ? "close the store and run: kv doctor --reset-clock " + directory
                : "a read had a wrong clock; before the next write, get the keys back that it expired, by deleting"
                        + " the empty files " + directory.resolve("CLOCK") + ".*";
        Instant machine = Instant.ofEpochMilli(options.timeSource().wallMillis());
        return Finding.warning(
                        ABOUT,
                        "the store's clock (" + machine.plus(ahead).truncatedTo(ChronoUnit.SECONDS)
                                + ") is ahead of the machine's (" + machine.truncatedTo(ChronoUnit.SECONDS)
                                + "), so TTLs pause while the store is closed",
                        "correct the machine's clock; if it is correct, " + remedy)
                .with("clock_ahead_millis", ahead.toMillis());
    }
}
