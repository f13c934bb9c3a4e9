package kvstore.raft.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import kvstore.raft.sim.Replayer.Played;
import org.junit.jupiter.api.Test;

/**
 * Tests shrinking on runs that end without a quorum. No write can then succeed, so such a run fails regardless of its
 * earlier steps.
 */
class ShrinkerTest {
    private static Played failing() {
        Run run = Profile.LOG.play(1).taken();
        List<Step> steps = new ArrayList<>(run.steps().subList(0, run.steps().size() - 1));
        steps.add(new Step.Calm(run.setup().nodes()));
        return Replayer.play(new Run(run.setup(), steps));
    }

    @Test
    void nothingIsLeftButWhatTheFailureNeeds() {
        Played failing = failing();
        assertThat(failing.taken().steps()).hasSizeGreaterThan(100);

        Shrinker shrinker = new Shrinker(failing, () -> false);

        assertThat(shrinker.shrink()).isTrue();
        assertThat(shrinker.smallest().taken().steps()).singleElement().isInstanceOf(Step.Calm.class);
        assertThat(shrinker.smallest().failure()).map(Failure::check).contains(Check.LIVENESS);
    }

    @Test
    void replayStopsAtTheStepAtWhichTimeIsUp() {
        AtomicInteger steps = new AtomicInteger();

        Played played = Replayer.play(failing().taken(), () -> steps.incrementAndGet() > 3);

        assertThat(played.taken().steps()).hasSize(3);
        assertThat(played.failure()).isEmpty();
    }

    @Test
    void shrinkingEndsWhenItHasTakenLongEnough() {
        Played failing = failing();

        Shrinker shrinker = new Shrinker(failing, () -> true);

        assertThat(shrinker.shrink()).isFalse();
        assertThat(shrinker.smallest()).isEqualTo(failing);
    }
}
