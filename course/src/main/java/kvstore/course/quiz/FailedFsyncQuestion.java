package kvstore.course.quiz;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import kvstore.Durability;
import kvstore.KeyValueStore;
import kvstore.directory.FileNames;
import kvstore.io.sim.Fault;
import kvstore.io.sim.OperationKind;
import kvstore.io.sim.SimulatedDisk;
import kvstore.lab.Promise;

/** Asks how the store behaves after a transient failure of an fsync or append. */
final class FailedFsyncQuestion implements QuestionKind {
    private static final String TAKEN = "the put succeeds";
    private static final String REFUSED = "the put is refused";

    @Override
    public String title() {
        return "a write that fails once";
    }

    @Override
    public Question draw(SplittableRandom random) throws IOException {
        List<String> keys = RandomChoices.keys(random, 3);
        List<String> values = RandomChoices.values(random, 3);
        OperationKind kind =
                RandomChoices.one(List.of(OperationKind.FORCE, OperationKind.FORCE, OperationKind.APPEND), random);
        Fault.Effect effect = RandomChoices.one(List.of(Fault.Effect.IO_ERROR, Fault.Effect.NO_SPACE), random);
        String what = kind == OperationKind.FORCE ? "The fsync of the log" : "The append to the log";
        String error = effect == Fault.Effect.IO_ERROR ? "Input/output error" : "No space left on device";
        String first = "get " + keys.get(0) + " returns " + values.get(0);
        return Question.choice(
                List.of(
                        "Engine: week1. Durability: sync. The store stays open all the time:",
                        "  put " + keys.get(0) + "=" + values.get(0) + " is acknowledged.",
                        "  put " + keys.get(1) + "=" + values.get(1) + " fails. " + what + " reports: " + error + ".",
                        "Then the disk works again: every later operation on it succeeds."),
                "Next, the program calls put " + keys.get(2) + "=" + values.get(2) + ", and then get " + keys.get(0)
                        + ". What happens?",
                List.of(
                        new CandidateAnswer(
                                REFUSED + ", and " + first,
                                "After a failed write, the store cannot know which bytes reached the disk. So it"
                                        + " writes nothing more until it is opened again and recovery has checked the"
                                        + " log. Meanwhile, acknowledged writes can be read."),
                        new CandidateAnswer(
                                TAKEN + ", and " + first,
                                "The store does not repeat a failed fsync. Some operating systems report the error"
                                        + " once, and then treat the pages as written. A second fsync would succeed,"
                                        + " but the data would not be on the disk."),
                        new CandidateAnswer(
                                REFUSED + ", and the get is refused too",
                                "Reads do not need the log: the acknowledged writes are in the map in memory.")),
                random,
                () -> failed(
                        keys, values, Fault.at(1).on(kind).onFile(FileNames.LOG).with(effect)),
                AnswerExplanation.of(Promise.P6, Chapters.DURABILITY));
    }

    private static Observation failed(List<String> keys, List<String> values, Fault fault) throws IOException {
        EngineFixture trial = EngineFixture.of(EngineFixture.WEEK1, Durability.SYNC);
        SimulatedDisk disk = trial.disk();
        List<String> description = new ArrayList<>();
        KeyValueStore store = trial.open();
        try {
            put(store, keys.get(0), values.get(0), description);
            disk.inject(fault);
            put(store, keys.get(1), values.get(1), description);
            disk.clearFaults();
            String third = put(store, keys.get(2), values.get(2), description) ? TAKEN : REFUSED;
            String got = got(store, keys.get(0), description);
            return new Observation(third + ", and " + got, description);
        } finally {
            closeAfterFailure(store, description);
        }
    }

    private static boolean put(KeyValueStore store, String key, String value, List<String> description) {
        try {
            store.put(EngineFixture.bytes(key), EngineFixture.bytes(value));
            description.add("put " + key + ": acknowledged");
            return true;
        } catch (IOException e) {
            description.add("put " + key + ": " + EngineFixture.said(e));
            return false;
        }
    }

    private static String got(KeyValueStore store, String key, List<String> description) {
        try {
            String value = EngineFixture.get(store, key);
            description.add("get " + key + ": " + value);
            return "get " + key + " returns " + value;
        } catch (IOException e) {
            description.add("get " + key + ": " + EngineFixture.said(e));
            return "the get is refused too";
        }
    }

    /** Closing releases the directory, but throws because not all writes could be made durable. */
    private static void closeAfterFailure(KeyValueStore store, List<String> description) {
        try {
            store.close();
        } catch (IOException e) {
            description.add("close: " + EngineFixture.said(e));
        }
    }
}
