package kvstore.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the checker itself: it must report every rule violation and accept everything else. */
class LockRulesTest {
    private static final LockTenure FIRST = new LockTenure("lock", "first", 10, 100, 200, 0, 12);

    @Test
    void ownersOneAfterTheOtherAreRight() {
        LockTenure silent = new LockTenure("lock", "silent", 13, 200, 300, 10, 0);
        LockTenure third = new LockTenure("lock", "third", 14, 301, 400, 10, 15);

        assertThat(LockRules.violation(List.of(third, FIRST, silent))).isEmpty();
    }

    @Test
    void twoOwnersAtATimeAreFound() {
        assertWrong(new LockTenure("lock", "second", 13, 199, 300, 10, 0), "Rule 16: two programs had the lock");
    }

    @Test
    void anOwnerOfAMomentIsFoundInTheTimeOfALongOne() {
        LockTenure moment = new LockTenure("lock", "moment", 13, 200, 200, 10, 0);
        LockTenure third = new LockTenure("lock", "third", 14, 150, 400, 10, 15);

        assertThat(LockRules.violation(List.of(FIRST, moment, third))
                        .orElseThrow()
                        .witnesses())
                .containsExactly(FIRST, third);
    }

    @Test
    void aTokenThatIsLowerThanTheLastOneIsFound() {
        assertWrong(new LockTenure("lock", "second", 9, 201, 300, 0, 0), "Rule 17: the next owner has a lower token");
    }

    @Test
    void aTokenThatTwoHaveIsFound() {
        assertWrong(new LockTenure("lock", "second", 10, 201, 300, 0, 0), "Rule 2: a token was given out twice");
    }

    @Test
    void aChangeUnderAnOldTokenIsFound() {
        assertWrong(
                new LockTenure("lock", "second", 11, 201, 300, 10, 0), "Rule 17: an old token was good for a change");
    }

    @Test
    void dataThatWentBackAreFound() {
        assertWrong(new LockTenure("lock", "second", 13, 201, 300, 9, 0), "Rule 17: the guarded data went back");
    }

    @Test
    void pausedHolderMaySeeDataOfALaterOwner() {
        LockTenure paused = new LockTenure("lock", "paused", 13, 201, 0, 14, 0);
        LockTenure third = new LockTenure("lock", "third", 14, 201, 300, 10, 15);

        assertThat(LockRules.violation(List.of(FIRST, paused, third))).isEmpty();
    }

    private static void assertWrong(LockTenure second, String rule) {
        assertThat(LockRules.violation(List.of(FIRST, second)))
                .hasValueSatisfying(violation -> assertThat(violation.rule()).startsWith(rule));
    }
}
