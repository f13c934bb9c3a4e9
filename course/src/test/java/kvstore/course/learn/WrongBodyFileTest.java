package kvstore.course.learn;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks that every wrong solution still applies. {@link WrongBodiesTest} runs only a sample, so it would notice an
 * outdated one only by chance.
 */
class WrongBodyFileTest {
    @ParameterizedTest
    @EnumSource(Week.class)
    void everyWrongSolutionChangesTheCurrentReferenceSolution(Week week) throws IOException {
        Exercises exercises = Exercises.of(week, StarterHarness.root());

        for (Task task : exercises.tasks()) {
            if (task.track() == Track.OWN) {
                continue; // these change the second solution, in OwnEnginesTest
            }
            var reference = exercises.solution(task);
            assertThat(WrongBodyFile.of(week, task))
                    .as("wrong solutions of %s", task.name())
                    .allSatisfy(wrong -> assertThat(wrong.of(reference))
                            .isNotEqualTo(
                                    reference.stream().map(Solution::lines).toList()));
        }
    }
}
