package kvstore.course.quiz;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import kvstore.Durability;
import kvstore.KeyValueStore;
import kvstore.io.sim.SimulatedDisk;
import kvstore.lab.Promise;

/** Asks which writes survive a kill or a power failure in each durability mode. */
final class PowerCutQuestion implements QuestionKind {
    @Override
    public String title() {
        return "which writes survive a crash";
    }

    @Override
    public Question draw(SplittableRandom random) throws IOException {
        Durability durability = RandomChoices.one(List.of(Durability.SYNC, Durability.OS), random);
        boolean power = random.nextInt(3) > 0;
        int synced = 2 + random.nextInt(4);
        int laterKeys = 1 + random.nextInt(5);
        EngineFixture trial = EngineFixture.of(EngineFixture.WEEK1, durability);
        SimulatedDisk left;
        try (KeyValueStore store = trial.open()) {
            put(store, 1, synced);
            store.sync();
            put(store, synced + 1, synced + laterKeys);
            SimulatedDisk disk = trial.disk();
            left = power
                    ? disk.history()
                            .state("after " + disk.operationCount() + ": none")
                            .disk()
                    : disk.killed();
        }
        EngineFixture crashed = trial.on(left);
        List<String> state = List.of("Engine: week1. Durability: "
                + durability.name().toLowerCase(Locale.ROOT) + ". A program puts " + synced
                + " keys and calls sync. After sync has returned, it puts " + laterKeys
                + " more. All puts are acknowledged. Then "
                + (power
                        ? "the power fails. The disk keeps only what was fsynced."
                        : "the process is killed with kill -9. The machine keeps running."));
        return Question.number(
                state,
                "The store is opened. How many of the " + (synced + laterKeys) + " keys does it have?",
                theories(durability, synced, synced + laterKeys),
                () -> keysThere(crashed),
                AnswerExplanation.of(Promise.P1, Chapters.DURABILITY));
    }

    private static void put(KeyValueStore store, int from, int to) throws IOException {
        for (int i = from; i <= to; i++) {
            store.put(EngineFixture.bytes("key-" + i), EngineFixture.bytes("value-" + i));
        }
    }

    private static List<CandidateAnswer> theories(Durability durability, int synced, int all) {
        String mode = durability.name().toLowerCase(Locale.ROOT);
        return List.of(
                new CandidateAnswer(
                        String.valueOf(all),
                        switch (durability) {
                            case SYNC ->
                                "In the mode sync, each put is fsynced before it is acknowledged. So it survives both"
                                        + " kinds of crash.";
                            default ->
                                "In the mode " + mode
                                        + ", an acknowledged put has been handed to the operating system. It survives"
                                        + " a kill of the process, but not a power failure.";
                        }),
                new CandidateAnswer(
                        String.valueOf(synced),
                        durability == Durability.SYNC
                                ? "In the mode sync, a call of sync has nothing to do: each put was fsynced before it"
                                        + " was acknowledged."
                                : "In every mode, sync makes all earlier puts durable (P1.2). Later puts are not"
                                        + " fsynced in the mode " + mode + ". They are in the operating system's cache,"
                                        + " which survives a kill of the process, but not a power failure."),
                new CandidateAnswer(
                        "0",
                        "A crash does not remove data from the disk. In every mode, the puts before sync are there"
                                + " (P1.2)."));
    }

    private static Observation keysThere(EngineFixture crashed) throws IOException {
        try (KeyValueStore store = crashed.fresh().open()) {
            String held = EngineFixture.all(store);
            int there = held.equals(EngineFixture.NOTHING) ? 0 : held.split(" ", -1).length;
            return new Observation(String.valueOf(there), List.of("opened; a scan of everything: " + held));
        }
    }
}
