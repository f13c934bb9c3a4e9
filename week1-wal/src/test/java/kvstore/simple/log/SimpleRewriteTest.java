package kvstore.simple.log;

import static kvstore.simple.check.Fixtures.flipped;
import static kvstore.simple.check.Fixtures.put;
import static kvstore.simple.check.Fixtures.withTombstones;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import kvstore.CorruptionException;
import kvstore.io.sim.CrashState;
import kvstore.repeat.TestData;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import org.junit.jupiter.api.Test;

class SimpleRewriteTest {
    @Test
    void newLogHasTheEntriesAndAcceptsAppends() throws IOException {
        TestLog test = new TestLog();
        test.append(put("old", "1"));
        List<KeyValue> entries = new ArrayList<>(withTombstones(TestData.entries()));
        test.log.rewrite(EntryIterator.of(entries));
        test.append(put("new", "2"));
        test.log.close();

        entries.add(put("new", "2"));
        assertThat(TestLog.replay(test.contents())).isEqualTo(entries);
        assertThat(test.disk.openFiles()).as("files left open").isZero();
    }

    @Test
    void markProtectsTheRewrittenEntries() throws IOException {
        TestLog test = new TestLog();
        test.log.rewrite(EntryIterator.of(List.of(put("a", "1"))));
        byte[] corrupt = flipped(test.contents(), FileHeader.BYTES);

        assertThatThrownBy(() -> TestLog.replay(corrupt)).isInstanceOf(CorruptionException.class);
    }

    @Test
    void powerCutLeavesTheOldLogOrTheNewOne() throws IOException {
        TestLog test = new TestLog();
        List<KeyValue> old = List.of(put("a", "1"));
        List<KeyValue> rewritten = List.of(put("b", "2"), put("c", "3"));
        test.log.append(old);
        test.log.sync();
        int start = test.disk.operationCount();
        test.log.rewrite(EntryIterator.of(rewritten));

        for (int cut = start; cut <= test.disk.operationCount(); cut++) {
            for (CrashState state : test.disk.history().statesAfter(cut, 2)) {
                assertThat(TestLog.replay(state.disk().bytesOf(TestLog.PATH)))
                        .as("%s", state)
                        .isIn(old, rewritten);
            }
        }
    }
}
