package kvstore.course.quiz;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import kvstore.lab.Promise;
import kvstore.raft.Stored;

/** Asks which of three restarted nodes with different logs can win an election. */
final class ElectableQuestion implements QuestionKind {
    private static final int NODES = 3;
    private static final List<List<Long>> LOGS =
            List.of(List.of(1L), List.of(1L, 1L, 1L, 1L), List.of(1L, 2L), List.of(1L, 1L, 2L), List.of(1L, 3L));

    @Override
    public String title() {
        return "who can become the leader";
    }

    @Override
    public Question draw(SplittableRandom random) {
        List<List<Long>> logs = RandomChoices.some(LOGS, random, NODES);
        int longest = logs.stream().mapToInt(List::size).max().orElse(0);
        List<String> state = new ArrayList<>(List.of("Three nodes were all without power. These are their logs:"));
        for (int i = 0; i < NODES; i++) {
            state.add("  n" + (i + 1) + ": entries of the terms " + RaftFixture.shown(logs.get(i)));
        }
        return Question.choice(
                state,
                "They are started again. Which of them can win an election?",
                List.of(
                        new CandidateAnswer(
                                those(i -> newerThan(i, logs) >= 1),
                                "Two of three votes are enough, and one of them is the candidate's own. So it needs one"
                                        + " other node whose log is not newer. What only the third one has was on no"
                                        + " majority, so it was not committed."),
                        new CandidateAnswer(
                                those(i -> newerThan(i, logs) == NODES - 1),
                                "A candidate needs a majority, and not all votes."),
                        new CandidateAnswer(
                                those(i -> logs.get(i).size() == longest),
                                "The length decides only between logs whose last entries have the same term."),
                        new CandidateAnswer(
                                those(i -> true), "The node with the oldest log gets no vote but its own.")),
                random,
                () -> run(logs),
                AnswerExplanation.of(Promise.P20, Chapters.LOST_WRITES));
    }

    private static String those(IntPredicate wanted) {
        return String.join(
                " and ",
                IntStream.range(0, NODES)
                        .filter(wanted)
                        .mapToObj(i -> "n" + (i + 1))
                        .toList());
    }

    /** Counts the other logs that are less up to date than this node's. */
    @SuppressWarnings("ReferenceEquality") // another node may have an equal log
    private static long newerThan(int node, List<List<Long>> logs) {
        List<Long> own = logs.get(node);
        return logs.stream()
                .filter(other -> other != own && compare(own, other) > 0)
                .count();
    }

    private static int compare(List<Long> one, List<Long> other) {
        int terms = Long.compare(one.getLast(), other.getLast());
        return terms == 0 ? Integer.compare(one.size(), other.size()) : terms;
    }

    private static Observation run(List<List<Long>> logs) {
        List<Stored> stored =
                logs.stream().map(terms -> RaftFixture.stored(NODES, 3, terms)).toList();
        List<String> description = new ArrayList<>();
        List<String> winners = new ArrayList<>();
        for (String candidate : RaftFixture.names(NODES)) {
            RaftFixture trial = new RaftFixture(stored, candidate);
            trial.run(31, Set.copyOf(RaftFixture.names(NODES)), Set.of());
            boolean won = trial.leaders().contains(candidate);
            description.add(candidate + " asks for votes: it " + (won ? "wins" : "does not win"));
            if (won) {
                winners.add(candidate);
            }
        }
        return new Observation(String.join(" and ", winners), description);
    }
}
