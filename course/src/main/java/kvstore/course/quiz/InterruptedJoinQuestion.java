package kvstore.course.quiz;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import kvstore.lab.Promise;

/** Asks which server owns a moving key after a failed {@code JOIN}. */
final class InterruptedJoinQuestion implements QuestionKind {
    @Override
    public String title() {
        return "a JOIN that fails halfway";
    }

    @Override
    public Question draw(SplittableRandom random) {
        String key = RandomChoices.one(List.of("fig", "lemon", "melon", "lime"), random); // all move to the new server
        String step = random.nextBoolean() ? "SET" : "DEL";
        int oldOwner = SimpleServers.ownerOf(key);
        String why = "The router saves the new ring after the last SET, and before the first DEL.";
        return Question.choice(
                List.of(
                        "Your router runs JOIN " + SimpleServers.NEW_SHARD + ", which moves " + key + " from "
                                + oldOwner + " to the new server.",
                        "The " + step + " of " + key + " is executed, but its reply is lost, so JOIN fails."),
                "Which server does the router read " + key + " from afterwards?",
                List.of(
                        new CandidateAnswer(Integer.toString(oldOwner), why),
                        new CandidateAnswer(Integer.toString(SimpleServers.NEW_SHARD), why),
                        new CandidateAnswer("both", "A key has one owner, even while two servers store it.")),
                random,
                () -> run(key, step),
                AnswerExplanation.of(Promise.P13, Chapters.REBALANCING));
    }

    private static Observation run(String key, String step) throws IOException {
        SimpleServers servers = SimpleServers.sharded();
        servers.run(SimpleServers.ROUTER, "SET " + key + " ripe");
        servers.loseReplies(command -> command.name().equals(step));
        return servers.observe(SimpleServers.ROUTER, "JOIN " + SimpleServers.NEW_SHARD)
                .followedBy(servers.observe(SimpleServers.ROUTER, "GET " + key))
                .followedBy(servers.observe(SimpleServers.ROUTER, "OWNER " + key));
    }
}
