package kvstore.cluster.simulated;

import java.io.IOException;
import java.util.Optional;
import kvstore.history.History;
import kvstore.history.Rules;
import kvstore.history.Violation;
import kvstore.repeat.Setting;
import kvstore.repeat.TestCommand;
import org.jspecify.annotations.Nullable;

/** Searches for a history that violates the rules, then for a shorter one. */
public final class HistorySearch {
    private static final int HISTORIES_OF_A_GROUP = 25;

    /** The number of additional seeds to try when searching for a shorter reproduction of a failure. */
    private static final int FURTHER = 500;

    /** @param cause the failure, if it was not a rule violation */
    private record Wrong(
            long seed,
            int histories,
            SimulatedHistory history,
            String why,
            @Nullable Throwable cause) {}

    /** Makes a new group for each seed. */
    public interface Groups {
        Group of(long seed) throws IOException;
    }

    private final Groups groups;
    private final TestCommand test;

    /** @param test the command that reproduces the search */
    public HistorySearch(Groups groups, TestCommand test) {
        this.groups = groups;
        this.test = test;
    }

    /** Runs the given number of histories and fails if one violates the rules. */
    public void check(int histories) throws IOException {
        int left = histories;
        for (long seed = Setting.seed(); left > 0; seed++) {
            int some = Math.min(left, HISTORIES_OF_A_GROUP);
            Optional<Wrong> wrong = wrong(seed, some);
            if (wrong.isPresent()) {
                Wrong shortest = shortest(wrong.get());
                throw new AssertionError(describe(shortest), shortest.cause);
            }
            left -= some;
        }
    }

    /** Returns the first history of a group that violates the rules. */
    private Optional<Wrong> wrong(long seed, int histories) throws IOException {
        try (Group group = groups.of(seed)) {
            for (int place = 0; place < histories; place++) {
                SimulatedHistory history = SimulatedHistory.of(seed, place);
                try {
                    History told = history.play(group);
                    Optional<String> why =
                            Rules.violation(told).map(Violation::toString).or(group::difference);
                    if (why.isPresent()) {
                        return Optional.of(new Wrong(seed, place + 1, history, why.get(), null));
                    }
                } catch (RuntimeException | AssertionError e) {
                    return Optional.of(new Wrong(seed, place + 1, history, e + "\n", e));
                }
            }
            return Optional.empty();
        }
    }

    private Wrong shortest(Wrong found) throws IOException {
        Wrong shortest = found;
        for (long seed = found.seed + 1; seed <= found.seed + FURTHER; seed++) {
            if (SimulatedHistory.of(seed, 0).length() < shortest.history.length()) {
                shortest = wrong(seed, 1).orElse(shortest);
            }
        }
        return shortest;
    }

    private String describe(Wrong wrong) {
        TestCommand again = test.with(Setting.SEED, wrong.seed).with(Setting.HISTORIES, wrong.histories);
        return wrong.why + "  in a history of " + wrong.history.length() + " requests, seed " + wrong.seed
                + "\n  again: " + again;
    }
}
