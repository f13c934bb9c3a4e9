package kvstore.simple.log;

import static kvstore.simple.check.Fixtures.flipped;
import static kvstore.simple.check.Fixtures.put;
import static kvstore.simple.check.Fixtures.tombstone;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Arrays;
import kvstore.CorruptionException;
import org.junit.jupiter.api.Test;

class SimpleTornTailTest {
    @Test
    void tornBatchIsDroppedCompletely() throws IOException {
        TestLog test = new TestLog();
        test.log.mark();
        test.append(put("a", "1"), tombstone("a"));
        test.log.sync();
        int start = test.append(put("b", "2"), put("c", "3"));

        for (int end = start; end < test.contents().length; end++) {
            byte[] torn = Arrays.copyOf(test.contents(), end);
            assertThat(TestLog.replay(torn)).containsExactly(put("a", "1"), tombstone("a"));
            assertThat(TestLog.replay(Arrays.copyOf(torn, 512)))
                    .as("followed by zeros")
                    .hasSize(2);
        }
    }

    @Test
    void intactRecordAfterAnUnsyncedBadOneIsDroppedToo() throws IOException {
        TestLog test = new TestLog();
        test.append(put("a", "1"));
        test.log.sync();
        int bad = test.append(put("b", "2"));
        test.append(put("c", "3"));

        assertThat(TestLog.replay(flipped(test.contents(), bad))).containsExactly(put("a", "1"));
    }

    @Test
    void flippedBitInAnFsyncedRecordIsCorruption() throws IOException {
        TestLog test = new TestLog();
        test.append(put("a", "1"));
        test.append(put("b", "2"));
        int end = test.contents().length;
        test.log.mark();

        for (int at = 0; at < end; at++) {
            byte[] corrupt = flipped(test.contents(), at);
            assertThatThrownBy(() -> TestLog.replay(corrupt), "byte %d", at).isInstanceOf(CorruptionException.class);
        }
    }
}
