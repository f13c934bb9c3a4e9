package kvstore.course.quiz;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import kvstore.lab.Promise;
import kvstore.raft.Message.Appended;
import kvstore.raft.RaftNode;

/** Asks what a new leader may commit, given its followers' match indexes. */
final class CountedEntriesQuestion implements QuestionKind {
    private static final int NODES = 5;

    @Override
    public String title() {
        return "what a new leader may commit";
    }

    @Override
    public Question draw(SplittableRandom random) {
        int old = 2 + random.nextInt(3);
        List<Integer> saved = new ArrayList<>();
        for (int i = 1; i < NODES; i++) {
            saved.add(old + random.nextInt(3) - 1);
        }
        int majority = saved.stream().sorted(Comparator.reverseOrder()).toList().get(1);
        int most = saved.stream().mapToInt(Integer::intValue).max().orElse(0);
        return Question.number(
                List.of(
                        "n1 has just won the election of term 3. Its log has " + old
                                + " entries of term 2, and after them the empty entry of term 3. n1 does not know of"
                                + " any entry that is committed.",
                        "The other four nodes report up to which entry they have the same log: "
                                + String.join(
                                        ", ",
                                        saved.stream().map(String::valueOf).toList()) + "."),
                "What is the index of the last entry that n1 commits? (0 for none)",
                List.of(
                        new CandidateAnswer(
                                majority > old ? String.valueOf(majority) : "0",
                                "A leader counts only entries of its own term, here number " + (old + 1)
                                        + ". Once three"
                                        + " of five nodes have it, it is committed, with all entries before it. Until"
                                        + " then, a node with another log could still be elected, and delete them."),
                        new CandidateAnswer(
                                String.valueOf(majority),
                                "A majority has this entry, but it is of an earlier term. A node with an entry of a later"
                                        + " term could still be elected, and delete it."),
                        new CandidateAnswer(
                                String.valueOf(most), "Three of five nodes must have an entry, with the leader."),
                        new CandidateAnswer(String.valueOf(old + 1), "Three of five nodes must have this entry."),
                        new CandidateAnswer(
                                "0", "An entry of its own term is on a majority, so the leader may commit it.")),
                () -> run(old, saved),
                AnswerExplanation.of(Promise.P20, Chapters.LOST_WRITES));
    }

    private static Observation run(int old, List<Integer> saved) {
        RaftNode leader = RaftFixture.leader(RaftFixture.stored(NODES, 2, Collections.nCopies(old, 2L)));
        for (int i = 0; i < saved.size(); i++) {
            RaftFixture.receive(leader, new Appended("n" + (i + 2), 3, 0, true, saved.get(i)));
        }
        String commit = String.valueOf(leader.status().commit());
        return new Observation(commit, List.of("the leader's commit index: " + commit));
    }
}
