package kvstore.course.quiz;

import java.util.List;
import java.util.SplittableRandom;
import kvstore.lab.Promise;
import kvstore.simple.operations.Histogram;

/** Asks which percentile a histogram reports. */
final class PercentileQuestion implements QuestionKind {
    @Override
    public String title() {
        return "a percentile from buckets";
    }

    @Override
    public Question draw(SplittableRandom random) {
        int slow = 1 + random.nextInt(3);
        int fastMillis = 2 + random.nextInt(7);
        int slowMillis = 200 + 100 * random.nextInt(7);
        int percent = RandomChoices.one(List.of(50, 99, 99), random);
        String why = "The percentile is the lowest bound that at least " + percent + " of the 100 values stay within.";
        String bounds =
                "A histogram keeps only a count for each bucket, so it reports a bound, and never a measured value.";
        return Question.number(
                List.of(
                        "Your histogram has buckets up to 1, 10, 100 and 1000 ms.",
                        "Of 100 commands, " + slow + " took " + slowMillis + " ms, and the others " + fastMillis
                                + " ms."),
                "How many milliseconds does it report as p" + percent + "?",
                List.of(
                        new CandidateAnswer("10", why),
                        new CandidateAnswer("1000", why),
                        new CandidateAnswer(Integer.toString(fastMillis), bounds),
                        new CandidateAnswer(Integer.toString(slowMillis), bounds)),
                () -> run(slow, slowMillis, fastMillis, percent),
                AnswerExplanation.of(Promise.P18, Chapters.METRICS));
    }

    private static Observation run(int slow, int slowMillis, int fastMillis, int percent) {
        Histogram histogram = new Histogram(1, 10, 100, 1000, Histogram.INFINITE);
        for (int i = 0; i < 100; i++) {
            histogram.record(i < slow ? slowMillis : fastMillis);
        }
        return new Observation(
                Long.toString(histogram.percentile(percent)),
                List.of(histogram.countUpTo(10) + " values are within 10 ms, and " + histogram.countUpTo(1000)
                        + " within 1000 ms"));
    }
}
