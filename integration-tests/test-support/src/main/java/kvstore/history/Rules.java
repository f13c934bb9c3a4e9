package kvstore.history;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks a history against the cluster's consistency rules. */
public final class Rules {
    private Rules() {}

    /**
     * Throws an {@link AssertionError} if a history violates a rule.
     *
     * @param file receives the whole history in that case, because a seed does not repeat the timing of real processes
     */
    public static void check(History history, String description, Path file) throws IOException {
        Optional<Violation> violation = violation(history);
        if (violation.isPresent()) {
            Witness[] all = Stream.concat(
                            history.calls().stream(), history.watches().stream().flatMap(List::stream))
                    .toArray(Witness[]::new);
            Files.writeString(file, Violation.of(violation.get().rule(), all).toString());
            throw new AssertionError(
                    description + ": " + violation.get() + "The whole history is in " + file.toAbsolutePath());
        }
    }

    /** Returns the first violation found; empty if the history is consistent. */
    public static Optional<Violation> violation(History history) {
        Timeline timeline = new Timeline(history);
        Optional<Violation> wrong = timeline.contradiction();
        LinearizabilityCheck moments = new LinearizabilityCheck(history, timeline);
        if (wrong.isEmpty()) {
            wrong = moments.violation();
        }
        if (wrong.isEmpty()) {
            wrong = new ExpiryCheck(history, timeline).violation(moments);
        }
        for (List<Notification> watch : history.watches()) {
            if (wrong.isEmpty()) {
                wrong = WatchOrderCheck.violation(watch, timeline);
            }
        }
        return wrong;
    }
}
