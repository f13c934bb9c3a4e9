package kvstore.outages;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import kvstore.history.History;
import kvstore.history.Rules;
import kvstore.history.Violation;

/** Fails a test whose history violates the {@link Rules}. */
final class HistoryAssertions {
    private HistoryAssertions() {}

    /**
     * Throws an {@link AssertionError} if a history violates a rule.
     *
     * @param file receives the whole history in that case, because a seed does not repeat the timing of real processes
     */
    static void assertConsistent(History history, String description, Path file) throws IOException {
        Optional<Violation> violation = Rules.violation(history);
        if (violation.isPresent()) {
            Files.writeString(file, violation.get().describeWith(history));
            throw new AssertionError(
                    description + ": " + violation.get() + "The whole history is in " + file.toAbsolutePath());
        }
    }
}
