package kvstore.twophase;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import kvstore.Cursor;
import kvstore.ForwardingStore;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.StoreOptions;
import kvstore.WriteBatch;
import kvstore.io.sim.SimulatedDisk;
import kvstore.simple.map.SimpleMapEngine;

/**
 * A coordinator and three participants, each with one account of 100. Every write has two steps at which a test can
 * inject a failure: before it is applied, and after.
 */
final class Bank implements AutoCloseable {
    static final String ACCOUNT = "account";
    static final List<String> BEFORE = List.of("100", "100", "100");
    static final List<String> AFTER = List.of("70", "110", "120");

    /** The steps of {@link #transfer}: three prepares, the decision, three resolves and the decision's removal. */
    static final int STEPS = 16;
    /** The first step at which the decision is durable. */
    static final int DECIDED = 8;

    enum Failure {
        /** The step fails, and so do all later ones until the restart. */
        CRASH,
        /** Only the step fails, like a lost request or response. */
        LOST_MESSAGE
    }

    private final List<KeyValueStore> stores = new ArrayList<>();
    private List<Participant> participants = List.of();
    private Failure failure = Failure.CRASH;
    private int failingStep = Integer.MAX_VALUE;
    private int step;

    Bank() throws IOException {
        for (int i = 0; i <= BEFORE.size(); i++) {
            stores.add(openStore(new SimulatedDisk()));
        }
        restart();
        for (Participant participant : participants) {
            if (!coordinator().commit(Map.of(participant, List.of(new Change(ACCOUNT, null, "100"))))) {
                throw new AssertionError("a transaction without a conflict was aborted");
            }
        }
    }

    static KeyValueStore openStore(SimulatedDisk disk) throws IOException {
        return new SimpleMapEngine()
                .open(Path.of("/data"), StoreOptions.defaults().withDisk(disk));
    }

    /** Ends the failure, and discards all state that is not in a store. */
    void restart() {
        failingStep = Integer.MAX_VALUE;
        participants = stores.stream()
                .skip(1)
                .map(store -> new Participant(new FailingStore(store)))
                .toList();
    }

    Coordinator coordinator() {
        return new Coordinator(new FailingStore(stores.get(0)), participants);
    }

    Participant participant(int index) {
        return participants.get(index);
    }

    /** Injects a failure at a step, counted from 1 and from now. */
    void failAt(int failingStep, Failure failure) {
        this.step = 0;
        this.failingStep = failingStep;
        this.failure = failure;
    }

    /** Commits the balances {@link #AFTER}, if the accounts have the expected ones. */
    boolean transfer(List<String> expected) throws IOException {
        Map<Participant, List<Change>> parts = new LinkedHashMap<>();
        for (int i = 0; i < participants.size(); i++) {
            parts.put(participant(i), List.of(new Change(ACCOUNT, expected.get(i), AFTER.get(i))));
        }
        return coordinator().commit(parts);
    }

    /** Returns each account's balance, or {@code locked}. */
    List<String> balances() throws IOException {
        String[] balances = new String[participants.size()];
        for (int i = 0; i < balances.length; i++) {
            balances[i] = participant(i).inDoubt().isEmpty() ? participant(i).get(ACCOUNT) : "locked";
        }
        return Arrays.asList(balances);
    }

    boolean hasDecisions() throws IOException {
        try (Cursor decisions = stores.get(0).scan(KeyRange.all())) {
            return decisions.next();
        }
    }

    @Override
    public void close() throws IOException {
        for (KeyValueStore store : stores) {
            store.close();
        }
    }

    private void nextStep() throws IOException {
        step++;
        if (step == failingStep || (step > failingStep && failure == Failure.CRASH)) {
            throw new IOException("injected " + failure + " at step " + failingStep);
        }
    }

    private final class FailingStore extends ForwardingStore {
        FailingStore(KeyValueStore store) {
            super(store);
        }

        @Override
        public void put(byte[] key, byte[] value) throws IOException {
            write(new WriteBatch().put(key, value));
        }

        @Override
        public void delete(byte[] key) throws IOException {
            write(new WriteBatch().delete(key));
        }

        @Override
        public void write(WriteBatch batch) throws IOException {
            nextStep();
            store.write(batch);
            nextStep();
        }
    }
}
