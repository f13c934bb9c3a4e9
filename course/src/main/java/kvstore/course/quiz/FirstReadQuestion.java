package kvstore.course.quiz;

import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import kvstore.lab.Promise;
import kvstore.raft.Effect;
import kvstore.raft.Event;
import kvstore.raft.Message.Appended;
import kvstore.raft.RaftNode;
import kvstore.raft.Request;

/** Asks whether a newly elected leader may serve a read. */
final class FirstReadQuestion implements QuestionKind {
    private static final String ANSWERED = "it answers the read";
    private static final String WAITS = "it waits";

    @Override
    public String title() {
        return "a read right after an election";
    }

    @Override
    public Question draw(SplittableRandom random) {
        int old = 2 + random.nextInt(4);
        int saved = old + random.nextInt(2);
        return Question.choice(
                List.of(
                        "n1 has just been elected. Its log has " + old
                                + " entries of earlier terms, and after them the"
                                + " empty entry of its own term, number " + (old + 1) + ".",
                        "A read arrives. n1 sends a heartbeat, and n2, one of the two others, answers it. n2 has the"
                                + " same log up to entry " + saved + "."),
                "What does n1 do now?",
                List.of(
                        new CandidateAnswer(
                                ANSWERED,
                                "An entry of its own term is committed once a majority has it. From then on, n1 knows all"
                                        + " that earlier leaders have acknowledged."),
                        new CandidateAnswer(
                                WAITS,
                                "n1 is the leader, but no entry of its own term is committed yet. An earlier leader may have"
                                        + " acknowledged writes that n1 has in its log, but has not applied yet. So the"
                                        + " read would be old.")),
                random,
                () -> run(old, saved),
                AnswerExplanation.of(Promise.P20, Chapters.READS_OF_A_LEADER));
    }

    private static Observation run(int old, int saved) {
        RaftNode leader = RaftFixture.leader(RaftFixture.stored(3, 1, Collections.nCopies(old, 1L)));
        leader.step(new Event.Read(new Request("client", 1)));
        List<Effect> effects = RaftFixture.receive(leader, new Appended("n2", 2, 1, true, saved));
        boolean answered = !RaftFixture.only(Effect.Answer.class, effects).isEmpty();
        return new Observation(
                answered ? ANSWERED : WAITS,
                List.of("entries that n1 has committed: " + leader.status().commit()));
    }
}
