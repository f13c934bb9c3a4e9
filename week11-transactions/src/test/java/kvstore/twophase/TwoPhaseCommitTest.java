package kvstore.twophase;

import static kvstore.twophase.Bank.ACCOUNT;
import static kvstore.twophase.Bank.AFTER;
import static kvstore.twophase.Bank.BEFORE;
import static kvstore.twophase.Bank.DECIDED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.util.List;
import kvstore.twophase.Bank.Failure;
import org.junit.jupiter.api.Test;

class TwoPhaseCommitTest {
    @Test
    void unanimousYesCommitsEveryPartAndLeavesNoRecord() throws IOException {
        try (Bank bank = new Bank()) {
            assertThat(bank.transfer(BEFORE)).isTrue();

            assertThat(bank.balances()).isEqualTo(AFTER);
            assertThat(bank.hasDecisions()).isFalse();
        }
    }

    @Test
    void oneNoVoteAbortsAndUnlocksEveryPart() throws IOException {
        try (Bank bank = new Bank()) {
            assertThat(bank.transfer(List.of("100", "100", "stale"))).isFalse();

            assertThat(bank.balances()).isEqualTo(BEFORE);
            assertThat(bank.hasDecisions()).isFalse();
        }
    }

    @Test
    void decisionIsDurableAfterAllVotesAndBeforeAnyPartIsApplied() throws IOException {
        try (Bank bank = new Bank()) {
            bank.failAt(DECIDED, Failure.CRASH);

            assertThatIOException().isThrownBy(() -> bank.transfer(BEFORE));

            assertThat(bank.hasDecisions()).isTrue();
            assertThat(bank.balances()).containsOnly("locked");
        }
    }

    @Test
    void decisionIsKeptWhileAParticipantIsInDoubt() throws IOException {
        try (Bank bank = new Bank()) {
            bank.failAt(DECIDED + 5, Failure.LOST_MESSAGE); // the request for the last resolve

            assertThatIOException().isThrownBy(() -> bank.transfer(BEFORE));

            assertThat(bank.hasDecisions()).isTrue();
            assertThat(bank.balances()).containsExactly("70", "110", "locked");
        }
    }

    @Test
    void separateReadsCanSeeHalfOfAnAtomicCommit() throws IOException {
        try (Bank bank = new Bank()) {
            String first = bank.participant(0).get(ACCOUNT);
            bank.transfer(BEFORE);
            String second = bank.participant(1).get(ACCOUNT);

            assertThat(first).isEqualTo(BEFORE.get(0));
            assertThat(second).isEqualTo(AFTER.get(1));
        }
    }
}
