package kvstore.course.quiz;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import kvstore.lab.Promise;
import kvstore.simple.server.Command;

/** Asks whether a server can join after its first join has failed. */
final class RepeatedJoinQuestion implements QuestionKind {
    private static final int KEYS = 30;
    private static final String JOIN = "JOIN " + SimpleServers.NEW_SHARD;
    private static final String JOINS = "the server joins";

    @Override
    public String title() {
        return "a join that is tried again";
    }

    @Override
    public Question draw(SplittableRandom random) {
        boolean arrives = random.nextBoolean();
        String why =
                "Only an empty server can join. Clients may have deleted a key since it was copied, and the old copy would bring it back.";
        return Question.choice(
                List.of(
                        "Your router has " + KEYS + " keys. During " + JOIN + ", "
                                + (arrives
                                        ? "the reply to the first copy of a key"
                                        : "the message with the first copy of a key")
                                + " is lost, and the join fails.",
                        "Then the network works again."),
                "What happens to a second " + JOIN + "?",
                List.of(new CandidateAnswer(JOINS, why), new CandidateAnswer(Replies.ERROR, why)),
                random,
                () -> run(arrives),
                AnswerExplanation.of(Promise.P13, Chapters.REBALANCING));
    }

    private static Observation run(boolean arrives) throws IOException {
        SimpleServers servers = SimpleServers.sharded();
        for (int i = 0; i < KEYS; i++) {
            servers.run(SimpleServers.ROUTER, "SET key" + i + " value");
        }
        Predicate<Command> isCopy = command -> command.name().equals("SET");
        servers.loseRequests(arrives ? _ -> false : isCopy);
        servers.loseReplies(isCopy);
        Observation first = servers.observe(SimpleServers.ROUTER, JOIN);
        servers.loseRequests(_ -> false);
        servers.loseReplies(_ -> false);
        Observation both = first.followedBy(servers.observe(SimpleServers.ROUTER, JOIN));
        return new Observation(both.answer().equals(Replies.ERROR) ? Replies.ERROR : JOINS, both.description());
    }
}
