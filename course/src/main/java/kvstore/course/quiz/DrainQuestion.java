package kvstore.course.quiz;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReference;
import kvstore.lab.Promise;
import kvstore.simple.operations.Shutdown;
import kvstore.simple.server.Commands;
import kvstore.simple.server.Handler;

/** Asks which commands take effect during a graceful shutdown. */
final class DrainQuestion implements QuestionKind {
    @Override
    public String title() {
        return "commands during a shutdown";
    }

    @Override
    public Question draw(SplittableRandom random) {
        int before = 1 + random.nextInt(90);
        int later = 2 + random.nextInt(4);
        return Question.number(
                List.of(
                        "Your server has visits=" + before
                                + ". It has begun one INCR visits when it starts to shut down.",
                        "Before that command has finished, " + later + " more INCR visits arrive."),
                "What is the value of visits in the store afterwards?",
                List.of(
                        new CandidateAnswer(
                                Integer.toString(before + 1),
                                "The drain waits for the command in progress. It rejects the later ones with TRYAGAIN, so their clients know that nothing was changed."),
                        new CandidateAnswer(
                                Integer.toString(before),
                                "Aborting a command would leave its client in doubt, so the drain lets it finish."),
                        new CandidateAnswer(
                                Integer.toString(before + 1 + later),
                                "If it accepted new commands, a busy server would never finish its drain.")),
                () -> run(before, later),
                AnswerExplanation.of(Promise.P1, Chapters.SHUTDOWN));
    }

    private static Observation run(int before, int later) throws IOException {
        Handler store = new Commands(EngineFixture.emptyStore());
        Replies.run(store, "SET visits " + before);
        List<String> description = new ArrayList<>();
        AtomicReference<Shutdown> server = new AtomicReference<>();
        server.set(new Shutdown(
                command -> { // runs while the first command is in progress
                    Shutdown shutdown = requireNonNull(server.get());
                    beginDrain(shutdown);
                    for (int i = 0; i < later; i++) {
                        description.addAll(
                                Replies.observe(shutdown, "INCR visits").description());
                    }
                    return store.handle(command);
                }));
        description.addAll(Replies.observe(requireNonNull(server.get()), "INCR visits", ", the first")
                .description());
        return new Observation("", description).followedBy(Replies.observe(store, "GET visits"));
    }

    private static void beginDrain(Shutdown shutdown) throws InterruptedIOException {
        try {
            shutdown.drain(Duration.ZERO);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }
}
