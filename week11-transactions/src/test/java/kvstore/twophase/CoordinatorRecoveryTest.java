package kvstore.twophase;

import static kvstore.twophase.Bank.AFTER;
import static kvstore.twophase.Bank.BEFORE;
import static kvstore.twophase.Bank.DECIDED;
import static kvstore.twophase.Bank.STEPS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.util.List;
import java.util.UUID;
import kvstore.twophase.Bank.Failure;
import org.junit.jupiter.api.Test;

class CoordinatorRecoveryTest {
    @Test
    void crashAtAnyStepCommitsExactlyIfTheDecisionIsDurable() throws IOException {
        checkEveryStep(Failure.CRASH);
    }

    @Test
    void lostMessageAtAnyStepCommitsExactlyIfTheDecisionIsDurable() throws IOException {
        checkEveryStep(Failure.LOST_MESSAGE);
    }

    private static void checkEveryStep(Failure failure) throws IOException {
        for (int step = 1; step <= STEPS; step++) {
            try (Bank bank = new Bank()) {
                interruptTransfer(bank, step, failure);

                bank.coordinator().recover();

                assertThat(bank.balances())
                        .as("%s at step %d", failure, step)
                        .isEqualTo(step < DECIDED ? BEFORE : AFTER);
                assertThat(bank.hasDecisions())
                        .as("a decision is left after step %d", step)
                        .isFalse();
            }
        }
    }

    @Test
    void interruptedRecoveryCanBeRepeated() throws IOException {
        for (int step = 1; step <= 6; step++) { // the steps of three resolves
            try (Bank bank = new Bank()) {
                interruptTransfer(bank, DECIDED, Failure.CRASH);
                bank.failAt(step, Failure.LOST_MESSAGE);
                assertThatIOException().isThrownBy(() -> bank.coordinator().recover());
                bank.restart();

                bank.coordinator().recover();

                assertThat(bank.balances())
                        .as("recovery failed at step %d", step)
                        .isEqualTo(AFTER);
            }
        }
    }

    @Test
    void eachTransactionInDoubtGetsItsOwnOutcome() throws IOException {
        try (Bank bank = new Bank()) {
            interruptTransfer(bank, DECIDED, Failure.CRASH);
            bank.participant(0).prepare(new UUID(0, 1), List.of(new Change("undecided", null, "1")));

            bank.coordinator().recover();

            assertThat(bank.balances()).isEqualTo(AFTER);
            assertThat(bank.participant(0).get("undecided")).isNull();
        }
    }

    private static void interruptTransfer(Bank bank, int step, Failure failure) {
        bank.failAt(step, failure);
        assertThatIOException().as("%s at step %d", failure, step).isThrownBy(() -> bank.transfer(BEFORE));
        bank.restart();
    }
}
