package kvstore.production.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import kvstore.cluster.node.TestCluster;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.state.Steps;
import kvstore.cluster.v1.Attempt;
import kvstore.cluster.v1.Decide;
import kvstore.cluster.v1.Decision;
import kvstore.cluster.v1.LogEntry;
import kvstore.cluster.v1.Participant;
import kvstore.cluster.v1.Step;
import kvstore.net.v1.Change;
import kvstore.net.v1.Write;
import kvstore.production.recovery.UnresolvedTransactions.Incomplete;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnresolvedTransactionsTest {
    private static final Attempt ATTEMPT =
            Attempt.newBuilder().setHome("home").setTerm(1).setNumber(1).build();
    private static final ByteString KEY = ByteString.copyFromUtf8("key");
    private static final ByteString VALUE = ByteString.copyFromUtf8("value");

    private final UnresolvedTransactions transactions = new UnresolvedTransactions();
    private GroupStore home;
    private GroupStore participant;

    @BeforeEach
    void open(@TempDir Path directory) throws IOException {
        home = GroupStore.open(directory.resolve("home"), TestCluster.options());
        participant = GroupStore.open(directory.resolve("participant"), TestCluster.options());
    }

    @AfterEach
    void close() throws IOException {
        home.close();
        participant.close();
    }

    @Test
    void partIsAppliedIfItsDecisionSurvives() throws IOException {
        prepare();
        decide();

        recover();

        assertThat(participant.get(KEY).getValue()).isEqualTo(VALUE);
        assertThat(transactions.incomplete()).isEmpty();
    }

    @Test
    void partWithoutADecisionIsDiscardedAndListed() throws IOException {
        prepare();

        recover();

        assertThat(participant.get(KEY).getValue()).isEqualTo(ByteString.EMPTY);
        assertThat(transactions.incomplete()).containsExactly(new Incomplete(List.of(KEY), 0));
    }

    @Test
    void decisionIsListedIfAParticipantHasLostItsPart() throws IOException {
        decide();

        recover();

        assertThat(transactions.incomplete()).containsExactly(new Incomplete(List.of(), 1));
    }

    private void prepare() throws IOException {
        apply(participant, Step.newBuilder().setPrepare(ATTEMPT));
    }

    private void decide() throws IOException {
        Decision.Builder decision = Decision.newBuilder()
                .setAttempt(ATTEMPT)
                .addParticipants(
                        Participant.newBuilder().setGroup("participant").setIndex(1));
        apply(home, Step.newBuilder().setDecide(Decide.newBuilder().setDecision(decision)));
    }

    private static void apply(GroupStore store, Step.Builder step) throws IOException {
        Write part = Write.newBuilder()
                .addChanges(
                        Change.newBuilder().setKind(Change.Kind.PUT).setKey(KEY).setValue(VALUE))
                .build();
        store.apply(1, 1, LogEntry.newBuilder().addWrites(Steps.of(step, part)).build());
    }

    private void recover() throws IOException {
        transactions.select("home", home, home.progress().getIndex());
        transactions.select("participant", participant, participant.progress().getIndex());
        transactions.complete("participant", participant);
    }
}
