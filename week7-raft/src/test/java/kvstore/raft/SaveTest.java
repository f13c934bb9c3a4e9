package kvstore.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import kvstore.raft.Effect.Save;
import kvstore.raft.Effect.Send;
import kvstore.raft.Message.Voted;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Tests that state is persisted before any effect can reveal it. */
class SaveTest {
    private static final Send SEND = new Send("n2", new Voted("n1", 1, false, true));

    private final State state = new State(
            "n1", new Stored(1, null, Snapshot.first(List.of("n1", "n2", "n3")), List.of()), NodeHarness.SETTINGS);

    @Test
    @DisplayName("rule 5: a new term is saved before the next effect")
    void newTermIsSavedFirst() {
        state.term = 2;

        state.then(SEND);

        assertThat(effects()).containsExactly(new Save(2, null, 1, List.of(), null), SEND);
    }

    @Test
    @DisplayName("rule 5: a vote in the current term is saved, once")
    void voteInTheSameTermIsSavedOnce() {
        state.vote = "n2";

        state.then(SEND);
        state.then(SEND);

        assertThat(effects()).containsExactly(new Save(1, "n2", 1, List.of(), null), SEND, SEND);
    }

    @Test
    @DisplayName("rule 14: new entries are saved before the next effect")
    void newEntryIsSavedFirst() {
        Entry entry = new Entry(1, 1, null, null);
        state.log.append(entry);

        state.then(SEND);

        assertThat(effects()).containsExactly(new Save(1, null, 1, List.of(entry), null), SEND);
    }

    @Test
    void unchangedStateIsNotSaved() {
        state.then(SEND);

        assertThat(effects()).containsExactly(SEND);
    }

    private List<Effect> effects() {
        return state.takeEffects().stream()
                .filter(effect -> !(effect instanceof Effect.Because))
                .toList();
    }
}
