package kvstore.twophase;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kvstore.simple.check.Fixtures.DATA;
import static kvstore.simple.check.Fixtures.bytes;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import kvstore.Cursor;
import kvstore.ForwardingStore;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.WriteBatch;
import kvstore.docs.WorkedExample;
import kvstore.io.sim.SimulatedDisk;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the worked examples of chapter 11.5. */
class TwoPhaseExamplesTest {
    @AutoClose
    private final KeyValueStore first = open();

    @AutoClose
    private final KeyValueStore second = open();

    @AutoClose
    private final KeyValueStore decisions = open();

    private final Participant alice = new Participant(first);
    private final Participant bob = new Participant(second);
    private final Coordinator coordinator = new Coordinator(decisions, List.of(alice, bob));
    private int writesUntilCrash = Integer.MAX_VALUE;

    TwoPhaseExamplesTest() throws IOException {
        first.put(bytes("data/alice"), bytes("100"));
        second.put(bytes("data/bob"), bytes("0"));
    }

    @Test
    void votesLeaveTheShownRecords() throws IOException {
        WorkedExample example = WorkedExample.of("prepare");
        int number = 0;
        for (Change change : List.of(
                new Change("alice", "90", "60"), new Change("alice", "100", "70"), new Change("alice", "100", "50"))) {
            boolean vote = alice.prepare(new UUID(0, ++number), List.of(change));

            String records = contents(first).toString().replaceAll("[0-]{35}(\\d)", "T$1");
            example.hasRow("T" + number, change.key(), change.expected(), change.value(), vote, records);
        }
    }

    @ParameterizedTest
    @CsvSource({"1, prepare", "2, prepare", "3, recordCommit", "4, resolve", "5, resolve", "6, forget"})
    void eachWriteLeavesTheShownState(int write, String call) throws IOException {
        transferUntil(write);

        WorkedExample.of("two-phase-commit")
                .hasRow(write, call, balance(alice, "alice"), balance(bob, "bob"), decisionStored());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void recoveryHasTheShownOutcome(int write) throws IOException {
        transferUntil(write);
        int inDoubt = alice.inDoubt().size() + bob.inDoubt().size();
        String decided = decisionStored();

        coordinator.recover();

        WorkedExample.of("recover").hasRow(write, inDoubt, decided, alice.get("alice"), bob.get("bob"));
    }

    private void transferUntil(int write) {
        Map<Participant, List<Change>> parts = new LinkedHashMap<>();
        parts.put(alice, List.of(new Change("alice", "100", "70")));
        parts.put(bob, List.of(new Change("bob", "0", "30")));
        writesUntilCrash = write;
        assertThatIOException().isThrownBy(() -> coordinator.commit(parts)).withMessage("crashed");
    }

    private static @Nullable String balance(Participant participant, String key) throws IOException {
        return participant.inDoubt().isEmpty() ? participant.get(key) : "locked";
    }

    private String decisionStored() throws IOException {
        return contents(decisions).isEmpty() ? "no" : "yes";
    }

    private static List<String> contents(KeyValueStore store) throws IOException {
        List<String> entries = new ArrayList<>();
        try (Cursor cursor = store.scan(KeyRange.all())) {
            while (cursor.next()) {
                entries.add(new String(cursor.key(), UTF_8) + "=" + new String(cursor.value(), UTF_8));
            }
        }
        return entries;
    }

    private KeyValueStore open() throws IOException {
        StoreOptions options = StoreOptions.defaults().withDisk(new SimulatedDisk());
        return new ForwardingStore(StorageEngine.named("map").open(DATA, options)) {
            @Override
            public void write(WriteBatch batch) throws IOException {
                super.write(batch);
                if (--writesUntilCrash == 0) {
                    throw new IOException("crashed");
                }
            }
        };
    }
}
