package kvstore.raft.sim;

import static org.assertj.core.api.Assertions.fail;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The randomised test that ends a week's exercises. Its seeds are fixed, so a solution always gets the same result. */
final class RandomRuns {
    private static final int SEEDS = 500;

    private RandomRuns() {}

    /** Simulates the profiles in turn. Fails with the violated invariant and the command that replays the run. */
    static void assertInvariantsHold(List<Profile> profiles) {
        for (int seed = 1; seed <= SEEDS; seed++) {
            Profile profile = profiles.get(seed % profiles.size());
            Optional<Failure> failure = profile.play(seed, null).failure();
            if (failure.isPresent()) {
                fail(
                        "Invariant %s is violated: %s%nExpected: %s.%nReplay: ./kv raft --mine --seed %d --profile %s",
                        failure.get().check(),
                        failure.get().text().lines().findFirst().orElse(""),
                        failure.get().check().sentence(),
                        seed,
                        profile.name().toLowerCase(Locale.ROOT));
            }
        }
    }
}
