package kvstore.simple;

import static kvstore.simple.check.Fixtures.drain;
import static kvstore.simple.check.Fixtures.put;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class EntryIteratorTest {
    @Test
    void iteratorThatNeverAdvancesIsStoppedAndExplained() {
        EntryIterator stuck = () -> put("a", "1");

        assertThatThrownBy(() -> drain(stuck)).hasMessageContainingAll("does not advance", "a=1");
    }
}
