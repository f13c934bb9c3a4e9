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
            var reference =
                    task.track() == Track.OWN ? SecondSolution.of(week, task).files() : exercises.solution(task);
            assertThat(WrongBodyFile.of(week, task))
                    .as("wrong solutions of %s", task.name())
                    .allSatisfy(wrong -> assertThat(wrong.of(reference))
                            .isNotEqualTo(
                                    reference.stream().map(Solution::lines).toList()));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"WEEK1", "WEEK2", "WEEK3", "WEEK7"})
    void everyTestOfAnOwnDesignHasAWrongSolution(Week week) throws IOException {
        Task own = Exercises.of(week, StarterHarness.root()).ownTask().orElseThrow();

        assertThat(WrongBodyFile.of(week, own)).map(WrongBody::foundBy).hasSameElementsAs(own.tests());
    }
}
