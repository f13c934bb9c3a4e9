package kvstore.course.quiz;

import java.util.List;
import java.util.SplittableRandom;
import kvstore.lab.Promise;
import kvstore.raft.Effect;
import kvstore.raft.Message.Vote;
import kvstore.raft.Message.Voted;
import kvstore.raft.RaftNode;

/** Asks whether a node grants a candidate's vote request. */
final class VoteQuestion implements QuestionKind {
    private static final String GRANTED = "it votes for n2";
    private static final String REFUSED = "it refuses";
    private static final long TERM = 4;

    @Override
    public String title() {
        return "a candidate that asks for a vote";
    }

    @Override
    public Question draw(SplittableRandom random) {
        List<Long> own = RandomChoices.one(
                List.of(List.of(1L, 1L, 3L), List.of(1L, 2L, 2L), List.of(1L, 1L, 1L), List.of(1L, 3L)), random);
        long lastTerm = 1L + random.nextInt(3);
        long lastIndex = 2L + random.nextInt(4);
        boolean voted = random.nextInt(4) == 0;
        return Question.choice(
                List.of(
                        "n1 has entries of the terms " + RaftFixture.shown(own) + " in its log, and hears no leader."
                                + (voted ? " In term " + TERM + ", it has voted for n3." : ""),
                        "n2 asks for its vote in term " + TERM + ". The last entry of n2 has index " + lastIndex
                                + " and term " + lastTerm + "."),
                "What does n1 do?",
                List.of(
                        new CandidateAnswer(
                                GRANTED,
                                "A node votes once in a term, and only for a log that is not older than its own. The"
                                        + " term of the last entry decides. If both are equal, the longer log is newer."),
                        new CandidateAnswer(
                                REFUSED,
                                "There are two reasons to refuse: the vote of this term is given, or the candidate's log"
                                        + " is older. The term of the last entry decides which log is older, and the"
                                        + " length only if both terms are equal.")),
                random,
                () -> run(own, voted, new Vote("n2", TERM, false, lastIndex, lastTerm)),
                AnswerExplanation.of(Promise.P20, Chapters.LOST_WRITES));
    }

    private static Observation run(List<Long> own, boolean voted, Vote request) {
        RaftNode node = RaftFixture.alone(RaftFixture.stored(3, TERM - 1, own));
        if (voted) {
            RaftFixture.receive(node, new Vote("n3", TERM, false, 9, TERM));
        }
        boolean granted = RaftFixture.only(Effect.Send.class, RaftFixture.receive(node, request)).stream()
                .anyMatch(send -> send.message() instanceof Voted answer && answer.granted());
        return new Observation(
                granted ? GRANTED : REFUSED,
                List.of("n1 has voted in term " + TERM + " for " + node.status().vote()));
    }
}
