package kvstore.twophase;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import kvstore.ConflictException;
import kvstore.ForwardingStore;
import kvstore.KeyValueStore;
import kvstore.WriteBatch;
import kvstore.io.sim.SimulatedDisk;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ParticipantTest {
    private static final UUID FIRST = new UUID(0, 1);
    private static final UUID SECOND = new UUID(0, 2);
    private static final Change INSERT_A = new Change("a", null, "1");
    private static final Change INSERT_B = new Change("b", null, "2");

    private final SimulatedDisk disk = new SimulatedDisk();
    private KeyValueStore store;
    private Participant participant;

    @BeforeEach
    void open() throws IOException {
        store = Bank.openStore(disk);
        participant = new Participant(store);
    }

    @AfterEach
    void close() throws IOException {
        store.close();
    }

    @Test
    void preparedKeysAreUnreadableUntilTheCommit() throws IOException {
        assertThat(participant.prepare(FIRST, List.of(INSERT_A, INSERT_B))).isTrue();
        assertThatThrownBy(() -> participant.get("a")).isInstanceOf(ConflictException.class);
        assertThatThrownBy(() -> participant.get("b")).isInstanceOf(ConflictException.class);

        participant.resolve(FIRST, true);

        assertThat(participant.get("a")).isEqualTo("1");
        assertThat(participant.get("b")).isEqualTo("2");
    }

    @Test
    void abortDiscardsOnlyItsOwnPart() throws IOException {
        assertThat(participant.prepare(FIRST, List.of(INSERT_A))).isTrue();
        assertThat(participant.prepare(SECOND, List.of(INSERT_B))).isTrue();

        participant.resolve(FIRST, false);

        assertThat(participant.get("a")).isNull();
        assertThat(participant.inDoubt()).containsExactly(SECOND);
    }

    @Test
    void voteIsYesOnlyForTheCommittedValue() throws IOException {
        participant.prepare(FIRST, List.of(INSERT_A));
        participant.resolve(FIRST, true);

        assertThat(participant.prepare(SECOND, List.of(new Change("a", "0", "5"))))
                .isFalse();
        assertThat(participant.prepare(SECOND, List.of(new Change("a", null, "5"))))
                .isFalse();
        assertThat(participant.prepare(SECOND, List.of(new Change("b", "1", "5"))))
                .isFalse();
        assertThat(participant.prepare(SECOND, List.of(new Change("a", "1", "5"))))
                .isTrue();
    }

    @Test
    void lockedKeyGetsANoVote() throws IOException {
        participant.prepare(FIRST, List.of(INSERT_A));

        assertThat(participant.prepare(SECOND, List.of(INSERT_A))).isFalse();
        assertThat(participant.inDoubt()).containsExactly(FIRST);
    }

    @Test
    void noVoteLeavesNoLock() throws IOException {
        boolean vote = participant.prepare(FIRST, List.of(INSERT_A, new Change("b", "stale", "2")));

        assertThat(vote).isFalse();
        assertThat(participant.inDoubt()).isEmpty();
    }

    @Test
    void partIsPreparedInOneAtomicWrite() throws IOException {
        List<Integer> batchSizes = new ArrayList<>();
        Participant observed = new Participant(new ForwardingStore(store) {
            @Override
            public void write(WriteBatch batch) throws IOException {
                batchSizes.add(batch.size());
                super.write(batch);
            }
        });

        observed.prepare(FIRST, List.of(INSERT_A, INSERT_B));

        assertThat(batchSizes).as("one batch with two locks and two intents").containsExactly(4);
    }

    @Test
    void yesVoteSurvivesACrash() throws IOException {
        participant.prepare(FIRST, List.of(INSERT_A));

        try (KeyValueStore reopened = Bank.openStore(disk.killed())) {
            Participant restarted = new Participant(reopened);
            assertThat(restarted.inDoubt()).containsExactly(FIRST);
            restarted.resolve(FIRST, true);
            assertThat(restarted.get("a")).isEqualTo("1");
        }
    }

    @Test
    void repeatedResolveKeepsALaterLock() throws IOException {
        participant.prepare(FIRST, List.of(INSERT_A));
        participant.resolve(FIRST, true);
        participant.prepare(SECOND, List.of(new Change("a", "1", "5")));

        participant.resolve(FIRST, true);

        assertThat(participant.inDoubt()).containsExactly(SECOND);
    }
}
