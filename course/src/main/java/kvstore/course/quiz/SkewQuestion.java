package kvstore.course.quiz;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import kvstore.KeyValueStore;
import kvstore.lab.Promise;
import kvstore.optimistic.Isolation;
import kvstore.optimistic.Schedule;

/** Asks whether an isolation level prevents write skew, over existing keys or over a phantom. */
final class SkewQuestion implements QuestionKind {
    private static final String BROKEN = "both commit, and the rule is broken";
    private static final String KEPT = "B is aborted, and the rule holds";

    @Override
    public String title() {
        return "two transactions check a rule and write different keys";
    }

    @Override
    public Question draw(SplittableRandom random) {
        Isolation isolation = RandomChoices.one(
                List.of(Isolation.SNAPSHOT, Isolation.KEY_VALIDATION, Isolation.SERIALIZABLE), random);
        Schedule schedule = random.nextBoolean() ? Schedule.WRITE_SKEW : Schedule.PHANTOM;
        return Question.choice(
                List.of(
                        TransactionFixture.describe(isolation),
                        schedule == Schedule.WRITE_SKEW
                                ? "x + y must not be negative, and both are 50. A and B each get x and y. A takes 100 from x, and B takes 100 from y."
                                : "A room may have one booking. A and B each scan 'room:' and find nothing. A puts room:a, and B puts room:b.",
                        "A commits."),
                "What happens when B tries to commit?",
                List.of(
                        new CandidateAnswer(
                                BROKEN,
                                "B commits if A wrote nothing that B validates. Their written keys differ, and an empty scan returns no key to validate."),
                        new CandidateAnswer(
                                KEPT,
                                "B is aborted only if it validates the key that A wrote, or a range that contains that key.")),
                random,
                () -> run(isolation, schedule),
                AnswerExplanation.of(Promise.P23, Chapters.PHANTOMS));
    }

    private static Observation run(Isolation isolation, Schedule schedule) throws IOException {
        try (KeyValueStore store = TransactionFixture.open(isolation)) {
            boolean occurred = schedule.occursIn(store);
            return new Observation(occurred ? BROKEN : KEPT, List.of("the store holds " + EngineFixture.all(store)));
        }
    }
}
