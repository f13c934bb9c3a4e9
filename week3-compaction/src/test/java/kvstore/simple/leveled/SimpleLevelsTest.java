package kvstore.simple.leveled;

import static kvstore.simple.check.Fixtures.bytes;
import static kvstore.simple.check.Fixtures.put;
import static kvstore.simple.check.Fixtures.tombstone;
import static kvstore.simple.check.Fixtures.withTombstones;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import kvstore.repeat.TestData;
import kvstore.simple.Bytes;
import kvstore.simple.KeyValue;
import kvstore.simple.lsm.MergeIterator;
import org.junit.jupiter.api.Test;

class SimpleLevelsTest {
    private final TestTree tree = new TestTree();

    @Test
    void shallowestAndNewestEntryWins() throws IOException {
        tree.add(0, List.of(put("a", "old"), tombstone("b")));
        tree.add(0, List.of(put("a", "new")));
        tree.add(1, List.of(put("b", "old"), tombstone("d")));
        tree.add(Version.LEVELS - 1, List.of(put("c", "deep"), put("d", "old")));
        List<KeyValue> expected = List.of(put("a", "new"), tombstone("b"), put("c", "deep"), tombstone("d"));

        assertReads(expected);
        assertThat(tree.version().get(bytes("e"))).isNull();
    }

    @Test
    void everyKeyOfASortedLevelIsFound() throws IOException {
        List<KeyValue> entries = withTombstones(TestData.entries());
        for (int end = entries.size(); end > 0; end -= 3) {
            tree.add(2, entries.subList(Math.max(0, end - 3), end));
        }

        assertReads(entries);
        assertThat(tree.version().scans(Bytes.EMPTY)).as("one source per level").hasSizeLessThan(Version.LEVELS);
    }

    private void assertReads(List<KeyValue> entries) throws IOException {
        Version version = tree.version();
        for (int i = 0; i < entries.size(); i++) {
            byte[] key = entries.get(i).key();
            assertThat(version.get(key)).isEqualTo(entries.get(i));
            assertThat(new MergeIterator(version.scans(key)).toList()).isEqualTo(entries.subList(i, entries.size()));
        }
    }
}
