package kvstore.course.quiz;

import java.io.IOException;
import java.util.SplittableRandom;

/** Marks a question about the tuned code, which the quiz asks only on request. */
record DeeperQuestion(QuestionKind kind) implements QuestionKind {
    @Override
    public String title() {
        return kind.title() + " (deeper track)";
    }

    @Override
    public Question draw(SplittableRandom random) throws IOException {
        return kind.draw(random);
    }
}
