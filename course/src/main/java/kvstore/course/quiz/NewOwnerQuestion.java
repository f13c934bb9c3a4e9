package kvstore.course.quiz;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import kvstore.hashing.Hash;
import kvstore.hashing.Rendezvous;
import kvstore.lab.Promise;

/** Asks which node owns a key under rendezvous hashing after a node is removed. */
final class NewOwnerQuestion implements QuestionKind {
    private static final List<String> NODES = List.of("n1", "n2", "n3", "n4", "n5");

    @Override
    public String title() {
        return "which node takes over a key";
    }

    @Override
    public Question draw(SplittableRandom random) {
        String key = RandomChoices.keys(random, 1).get(0) + random.nextInt(100);
        List<String> ranked = ranked(key);
        boolean ownerGoes = random.nextInt(3) > 0;
        String gone = ranked.get(ownerGoes ? 0 : 3);
        List<String> left = without(NODES, gone);
        return Question.choice(
                List.of("Rendezvous hashing on the nodes " + String.join(", ", NODES) + ". For the key " + key
                        + ", a hash function gives each node a number. The nodes, from the highest to the lowest"
                        + " number: " + String.join(", ", ranked)
                        + "."),
                gone + " is removed. Which node has the key then?",
                List.of(
                        new CandidateAnswer(
                                without(ranked, gone).get(0),
                                "The remaining node with the highest number has the key. The numbers do not change,"
                                        + " so a key moves only if its own node is removed."),
                        new CandidateAnswer(
                                ranked.get(2),
                                "The number of a node depends only on its name and the key. It does not change when"
                                        + " another node is removed."),
                        new CandidateAnswer(
                                ranked.get(4),
                                "The order of the list of nodes does not matter here. It would matter on a hash ring,"
                                        + " or with numbered nodes.")),
                random,
                () -> {
                    String owner = new Rendezvous(left).nodeOf(Hash.of(key));
                    return new Observation(
                            owner, List.of("on " + String.join(", ", left) + ", " + key + " is on " + owner));
                },
                AnswerExplanation.of(Promise.P13, Chapters.WHICH_SERVER));
    }

    /** Ranks the nodes by descending score: each owns the key once all earlier nodes are removed. */
    private static List<String> ranked(String key) {
        List<String> ranked = new ArrayList<>();
        for (List<String> left = NODES; !left.isEmpty(); left = without(left, ranked.getLast())) {
            ranked.add(new Rendezvous(left).nodeOf(Hash.of(key)));
        }
        return ranked;
    }

    private static List<String> without(List<String> nodes, String gone) {
        return nodes.stream().filter(node -> !node.equals(gone)).toList();
    }
}
