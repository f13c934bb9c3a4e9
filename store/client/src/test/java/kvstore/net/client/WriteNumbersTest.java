package kvstore.net.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.BitSet;
import java.util.Random;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.Test;

class WriteNumbersTest {
    private final WriteNumbers numbers = new WriteNumbers();

    @Test
    void everyWriteHasTheNextNumber() {
        assertThat(numbers.next()).isEqualTo(1);
        assertThat(numbers.next()).isEqualTo(2);
        numbers.answered(2);
        assertThat(numbers.next()).isEqualTo(3);
    }

    @Test
    void serverMayForgetWritesBelowTheLowestUnanswered() {
        for (int i = 0; i < 5; i++) {
            numbers.next();
        }
        numbers.answered(2);
        numbers.answered(4);
        assertThat(numbers.waitingFrom()).isEqualTo(1);
        assertThat(numbers.waitingFrom()).as("the same, asked again").isEqualTo(1);

        numbers.answered(1);

        assertThat(numbers.waitingFrom()).isEqualTo(3);
    }

    @Test
    void whenAllAreAnsweredItMayForgetThemAll() {
        assertThat(numbers.waitingFrom()).isEqualTo(1);
        numbers.next();
        numbers.next();
        numbers.answered(2);
        numbers.answered(1);

        assertThat(numbers.waitingFrom()).isEqualTo(3);
        assertThat(numbers.next()).as("the next number").isEqualTo(3);
    }

    @Test
    void waitingFromFollowsRandomRepliesIncludingDuplicates() {
        Random random = new Random(Setting.seed());
        BitSet answered = new BitSet();
        int last = 0;
        for (int step = 0; step < 2_000; step++) {
            if (last == 0 || random.nextInt(4) == 0) {
                assertThat(numbers.next()).as("the next number").isEqualTo(++last);
            } else {
                int number = random.nextBoolean() ? 1 + random.nextInt(last) : Math.min(last, answered.nextClearBit(1));
                numbers.answered(number);
                answered.set(number);
            }
            assertThat(numbers.waitingFrom())
                    .as("waitingFrom after %d writes, with replies to %s", last, answered)
                    .isEqualTo(answered.nextClearBit(1));
        }
    }
}
