package kvstore.course.quiz;

import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import kvstore.lab.Promise;
import kvstore.raft.Stored;

/** Asks which node leads after a network partition. */
final class PartitionedLeaderQuestion implements QuestionKind {
    private static final String STAYS = "n1";
    private static final String REPLACED = "a node on the other side";
    private static final String NONE = "no node";
    private static final String BOTH = "n1, and a node on the other side";

    @Override
    public String title() {
        return "a network that falls into two parts";
    }

    @Override
    public Question draw(SplittableRandom random) {
        int nodes = 3 + random.nextInt(3);
        int withLeader = 1 + random.nextInt(nodes - 1);
        List<String> names = RaftFixture.names(nodes);
        return Question.choice(
                List.of("n1 leads a cluster of " + nodes + " nodes. The network falls into two parts: "
                        + String.join(", ", names.subList(0, withLeader)) + " on one side, and "
                        + String.join(", ", names.subList(withLeader, nodes)) + " on the other."),
                "Which nodes lead after a few seconds?",
                List.of(
                        new CandidateAnswer(
                                STAYS,
                                "A leader that reaches a majority stays, and one that does not steps down. Here a majority"
                                        + " is " + (nodes / 2 + 1) + " of " + nodes
                                        + " nodes, with the leader itself."),
                        new CandidateAnswer(
                                REPLACED,
                                "A new leader needs the votes of a majority, which is " + (nodes / 2 + 1) + " of "
                                        + nodes + " nodes. The old one steps down when it has heard no majority for an"
                                        + " election timeout."),
                        new CandidateAnswer(
                                NONE,
                                "A side can have a leader if it has a majority of all nodes, and not of those that are"
                                        + " left. With an even number of nodes, it may be that neither side has one."),
                        new CandidateAnswer(
                                BOTH, "There are never two majorities, so only one side can have a leader.")),
                random,
                () -> run(nodes, withLeader),
                AnswerExplanation.of(Promise.P20, Chapters.IMPROVEMENTS));
    }

    private static Observation run(int nodes, int withLeader) {
        List<String> names = RaftFixture.names(nodes);
        List<Stored> stored = names.stream()
                .map(name -> RaftFixture.stored(nodes, 0, List.of()))
                .toList();
        RaftFixture trial = new RaftFixture(stored, "n1");
        trial.run(40, Set.copyOf(names), Set.of());
        trial.run(400, Set.copyOf(names.subList(0, withLeader)), Set.copyOf(names.subList(withLeader, nodes)));
        List<String> leaders = trial.leaders();
        return new Observation(
                leaders.isEmpty() ? NONE : !leaders.contains("n1") ? REPLACED : leaders.size() == 1 ? STAYS : BOTH,
                List.of("after 4 s, these lead: " + (leaders.isEmpty() ? "none" : String.join(", ", leaders))));
    }
}
