package kvstore.course.quiz;

import java.util.List;
import java.util.stream.Stream;

/**
 * The observed result of running a question's scenario.
 *
 * @param answer the correct answer, worded like {@link CandidateAnswer#answer}
 * @param description the observations, one per line
 */
record Observation(String answer, List<String> description) {
    Observation {
        description = List.copyOf(description);
    }

    /** Returns the later observation's answer, with the descriptions of both. */
    Observation followedBy(Observation later) {
        return new Observation(
                later.answer,
                Stream.concat(description.stream(), later.description.stream()).toList());
    }
}
