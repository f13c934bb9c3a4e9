package kvstore.course.quiz;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import kvstore.io.sim.SimulatedDisk;
import kvstore.lab.Promise;
import kvstore.simple.operations.BackupFolder;
import kvstore.simple.operations.Backups;
import kvstore.simple.server.Commands;
import kvstore.simple.server.Handler;

/** Asks whether a backup is restored into a store that has changed since. */
final class RestoreQuestion implements QuestionKind {
    @Override
    public String title() {
        return "a restore into a store with data";
    }

    @Override
    public Question draw(SplittableRandom random) {
        List<String> keys = RandomChoices.keys(random, 3);
        String change = RandomChoices.one(
                List.of(
                        "DEL " + keys.get(0),
                        "SET " + keys.get(1) + " red",
                        "SET " + keys.get(1) + " blue",
                        "SET " + keys.get(2) + " red"),
                random);
        String why =
                "A restore destroys nothing. It fails if the store has a pair that the backup lacks, and otherwise adds what is missing. So it can be repeated after an interruption.";
        return Question.choice(
                List.of("Your store has " + keys.get(0) + "=red and " + keys.get(1)
                        + "=red. A client sends BACKUP first, and then " + change + "."),
                "What is the reply to RESTORE first?",
                List.of(new CandidateAnswer("2", why), new CandidateAnswer(Replies.ERROR, why)),
                random,
                () -> run(keys, change),
                AnswerExplanation.of(Promise.P15, Chapters.BACKUP));
    }

    private static Observation run(List<String> keys, String change) throws IOException {
        Handler store = new Commands(EngineFixture.emptyStore());
        Backups backups = new Backups(
                store, () -> Backups.copyOf(store), new BackupFolder(new SimulatedDisk(), Path.of("backups")));
        Replies.run(backups, "SET " + keys.get(0) + " red");
        Replies.run(backups, "SET " + keys.get(1) + " red");
        return Replies.observe(backups, "BACKUP first")
                .followedBy(Replies.observe(backups, change))
                .followedBy(Replies.observe(backups, "RESTORE first"));
    }
}
