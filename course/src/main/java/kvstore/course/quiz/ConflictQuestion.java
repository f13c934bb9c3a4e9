package kvstore.course.quiz;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import kvstore.lab.Promise;
import kvstore.raft.Message.Append;
import kvstore.raft.RaftNode;

/** Asks how a follower handles an appended entry that may conflict with its log. */
final class ConflictQuestion implements QuestionKind {
    private static final List<Long> LOG = List.of(1L, 1L, 2L, 2L);

    @Override
    public String title() {
        return "what a follower does with new entries";
    }

    @Override
    public Question draw(SplittableRandom random) {
        int previous = 1 + random.nextInt(3);
        boolean late = previous < 3 && random.nextBoolean();
        boolean refused = !late && random.nextInt(3) == 0;
        long previousTerm = refused ? 3 : LOG.get(previous - 1);
        long sent = late ? LOG.get(previous) : 3;
        List<Long> before = LOG.subList(0, previous);
        String replaced = RaftFixture.shown(with(before, sent));
        String longer = RaftFixture.shown(with(LOG, sent));
        String unchanged = RaftFixture.shown(LOG);
        return Question.choice(
                List.of(
                        "A follower has entries of the terms " + unchanged + " in its log.",
                        "The leader of term 3 sends one entry, of term " + sent + ". The entry before it has index "
                                + previous + " and term " + previousTerm + "."),
                "Which terms does the follower's log have then?",
                List.of(
                        new CandidateAnswer(
                                unchanged,
                                refused
                                        ? "The follower does not have the entry before the new one. So it refuses, and the"
                                                + " leader tries again with earlier entries."
                                        : late
                                                ? "The follower has the entry already. Nothing conflicts, so nothing is"
                                                        + " deleted. The message may be an old one that was delayed."
                                                : "The entry before the new one is there, so the new one is accepted."),
                        new CandidateAnswer(
                                replaced,
                                refused
                                        ? "The entry before the new one is another one here. Accepting it would leave two"
                                                + " different logs."
                                        : late
                                                ? "Only an entry that conflicts is deleted, with all after it. What follows"
                                                        + " the sent entry may be committed."
                                                : "Another entry has the place of the new one. It is deleted, with all"
                                                        + " after it."),
                        new CandidateAnswer(
                                longer, "An entry has the same index on all nodes, so it is not added at the end.")),
                random,
                () -> run(new Append(
                        "n2", 3, 1, previous, previousTerm, RaftFixture.entries(previous + 1L, List.of(sent)), 0)),
                AnswerExplanation.of(Promise.P20, Chapters.LOG));
    }

    private static List<Long> with(List<Long> terms, long term) {
        return Stream.concat(terms.stream(), Stream.of(term)).toList();
    }

    private static Observation run(Append request) {
        RaftNode follower = RaftFixture.alone(RaftFixture.stored(3, 2, LOG));
        RaftFixture.receive(follower, request);
        String log = RaftFixture.shown(follower.status().log());
        return new Observation(log, List.of("the terms in its log: " + log));
    }
}
