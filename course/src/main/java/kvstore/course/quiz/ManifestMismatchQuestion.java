package kvstore.course.quiz;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import kvstore.CorruptionException;
import kvstore.Durability;
import kvstore.KeyValueStore;
import kvstore.directory.FileNames;
import kvstore.lab.Promise;

/** Asks what happens on open if the directory's files do not match the manifest. */
final class ManifestMismatchQuestion implements QuestionKind {
    private enum Change {
        /** An orphaned table, as left by a crash before a compaction's manifest edit was written. */
        LEFT_OVER,
        /** A file that does not belong to the store. */
        FOREIGN,
        /** A table listed in the manifest is missing. */
        MISSING
    }

    @Override
    public String title() {
        return "files that the manifest does not name";
    }

    @Override
    public Question draw(SplittableRandom random) throws IOException {
        String key = RandomChoices.keys(random, 1).get(0);
        List<String> values = RandomChoices.values(random, 2);
        Change change = RandomChoices.one(List.of(Change.values()), random);
        int table = 20 + random.nextInt(70);
        EngineFixture closed = closed(key, values);
        EngineFixture changed = switch (change) {
            case LEFT_OVER -> closed.fresh().adding(FileNames.table(table), closed.bytesOf(FileNames.table(0)));
            case FOREIGN -> closed.fresh().adding("notes.txt", EngineFixture.bytes("mine"));
            case MISSING -> closed.without(FileNames.table(1));
        };
        String file = switch (change) {
            case LEFT_OVER -> FileNames.table(table);
            case FOREIGN -> "notes.txt";
            case MISSING -> FileNames.table(1);
        };
        String description = switch (change) {
            case LEFT_OVER ->
                "There is also " + file + ", an undamaged table in which " + key + " is " + values.get(0)
                        + ". The manifest does not name it.";
            case FOREIGN -> "There is also a file notes.txt.";
            case MISSING -> file + " is missing.";
        };
        return Question.choice(
                List.of(
                        "Engine: week3. The store is closed. " + key + "=" + values.get(0)
                                + " was put and flushed to sstable_0.db, then " + key + "=" + values.get(1)
                                + " to sstable_1.db. The manifest names both. " + description,
                        "The directory has: " + String.join(" ", changed.disk().list(EngineFixture.DIRECTORY))),
                "The store is opened, and closed again. What happens?",
                theories(key, values, file),
                random,
                () -> opened(changed, key, file),
                change == Change.FOREIGN
                        ? new AnswerExplanation(Promise.P16, "P16.3", Chapters.MANIFEST)
                        : change == Change.MISSING
                                ? new AnswerExplanation(Promise.P5, "P5.2", Chapters.MANIFEST)
                                : AnswerExplanation.of(Promise.P8, Chapters.MANIFEST));
    }

    private static EngineFixture closed(String key, List<String> values) throws IOException {
        EngineFixture trial = EngineFixture.of(EngineFixture.WEEK3, Durability.OS);
        try (KeyValueStore store = trial.open()) {
            for (String value : values) {
                store.put(EngineFixture.bytes(key), EngineFixture.bytes(value));
                store.flush();
            }
        }
        return trial;
    }

    private static List<CandidateAnswer> theories(String key, List<String> values, String file) {
        return List.of(
                new CandidateAnswer(
                        answer(key, values.get(1), file, false),
                        "An interrupted flush or compaction can leave a table that the manifest does not name. The"
                                + " store needs nothing in it, so it deletes the table. It deletes only files that have"
                                + " the names of its own files."),
                new CandidateAnswer(
                        answer(key, values.get(1), file, true),
                        "The store does not read, change or delete a file with a name that it does not use itself."
                                + " But it deletes a table that the manifest does not name, because it would only use"
                                + " disk space."),
                new CandidateAnswer(
                        answer(key, values.get(0), file, true),
                        "A higher file number does not mean newer data, because compaction writes old data to new"
                                + " files. Only the manifest knows which tables are in use, and on which level."),
                new CandidateAnswer(
                        EngineFixture.REFUSED,
                        "The store refuses to open if a table that the manifest names is missing. Otherwise it would"
                                + " silently lose acknowledged writes. An additional file does no harm."));
    }

    private static String answer(String key, String value, String file, boolean there) {
        return "it opens, " + key + " is " + value + ", and afterwards " + file
                + (there ? " exists" : " does not exist");
    }

    private static Observation opened(EngineFixture changed, String key, String file) throws IOException {
        EngineFixture again = changed.fresh();
        List<String> description = new ArrayList<>();
        Optional<String> value = read(again, key, description);
        List<String> files = again.disk().list(EngineFixture.DIRECTORY);
        description.add("the directory has: " + String.join(" ", files));
        return new Observation(
                value.map(each -> answer(key, each, file, files.contains(file))).orElse(EngineFixture.REFUSED),
                description);
    }

    private static Optional<String> read(EngineFixture trial, String key, List<String> description) throws IOException {
        try (KeyValueStore store = trial.open()) {
            String value = EngineFixture.get(store, key);
            description.add("opened; get " + key + ": " + value);
            return Optional.of(value);
        } catch (CorruptionException e) {
            description.add(EngineFixture.said(e));
            return Optional.empty();
        }
    }
}
