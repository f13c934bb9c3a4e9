package kvstore.course.quiz;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import kvstore.lab.Promise;
import kvstore.simple.operations.Login;
import kvstore.simple.operations.PasswordHash;
import kvstore.simple.server.Commands;
import kvstore.simple.server.Handler;

/** Asks whether a connection is authenticated after some attempts to log in. */
final class LoginQuestion implements QuestionKind {
    private static final String PASSWORD = "open-sesame";

    @Override
    public String title() {
        return "which connection is logged in";
    }

    @Override
    public Question draw(SplittableRandom random) {
        List<String> attempts = RandomChoices.some(List.of(PASSWORD, "guessed-it"), random, 2);
        boolean reconnects = random.nextInt(3) == 0;
        String why =
                "Each connection has its own login, and its latest AUTH decides. A wrong password logs it out, and a new connection starts logged out.";
        return Question.choice(
                List.of("Your server's password is " + PASSWORD + ". A client sends AUTH " + attempts.get(0)
                        + ", and then AUTH " + attempts.get(1) + "." + (reconnects ? " Then it reconnects." : "")),
                "What is the reply to its PING?",
                List.of(new CandidateAnswer("PONG", why), new CandidateAnswer(Replies.ERROR, why)),
                random,
                () -> run(attempts, reconnects),
                AnswerExplanation.of(Promise.P21, Chapters.PASSWORD));
    }

    private static Observation run(List<String> attempts, boolean reconnects) throws IOException {
        PasswordHash hash = PasswordHash.of(PASSWORD, 1); // nothing is stored, so the hash need not be slow
        Handler store = new Commands(EngineFixture.emptyStore());
        Login connection = new Login(hash, store);
        return Replies.observe(connection, "AUTH " + attempts.get(0))
                .followedBy(Replies.observe(connection, "AUTH " + attempts.get(1)))
                .followedBy(Replies.observe(reconnects ? new Login(hash, store) : connection, "PING"));
    }
}
