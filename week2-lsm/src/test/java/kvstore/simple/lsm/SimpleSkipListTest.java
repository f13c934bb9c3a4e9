package kvstore.simple.lsm;

import static kvstore.simple.check.Fixtures.drain;
import static kvstore.simple.check.Fixtures.put;
import static kvstore.simple.check.Fixtures.tombstone;
import static kvstore.simple.check.Fixtures.withTombstones;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import kvstore.repeat.Setting;
import kvstore.repeat.TestData;
import kvstore.simple.Bytes;
import kvstore.simple.KeyValue;
import org.junit.jupiter.api.Test;

class SimpleSkipListTest {
    private final MemTable memtable = new MemTable();

    @Test
    void getAndScanMatchASortedMap() throws IOException {
        NavigableMap<byte[], KeyValue> model = new TreeMap<>(Bytes::compare);
        List<KeyValue> entries = new ArrayList<>(withTombstones(TestData.entries()));
        Collections.shuffle(entries, new Random(Setting.seed()));

        for (KeyValue entry : entries) {
            assertThat(memtable.get(entry.key()))
                    .as("before the put of %s", entry)
                    .isNull();
            assertThat(drain(memtable.scan(entry.key())))
                    .isEqualTo(List.copyOf(model.tailMap(entry.key()).values()));
            memtable.put(entry);
            model.put(entry.key(), entry);
            assertThat(memtable.get(entry.key().clone())).isEqualTo(entry);
            assertThat(memtable.scan(entry.key()).next()).isEqualTo(entry);
        }
    }

    @Test
    void putReplacesTheEntryOfItsKey() throws IOException {
        List.of(put("a", "1"), tombstone("b"), tombstone("a"), put("b", "2")).forEach(memtable::put);

        assertThat(drain(memtable.scan(Bytes.EMPTY))).containsExactly(tombstone("a"), put("b", "2"));
    }

    @Test
    void eachLevelLinksAFractionOfTheLevelBelow() {
        TestData.longRun().subList(0, 10_000).forEach(key -> memtable.put(new KeyValue(key, key)));

        assertThat(memtable.nodesOnLevel(0)).isEqualTo(10_000);
        for (int level = 1; level <= 3; level++) {
            int below = memtable.nodesOnLevel(level - 1);
            assertThat(memtable.nodesOnLevel(level))
                    .as("nodes on level %d", level)
                    .isBetween(below / 16, below * 2 / 3);
        }
    }

    /** Overwrites one early key at a time with a large one, which misleads only a search that visits its node. */
    @Test
    void searchSkipsMostNodes() {
        List<byte[]> keys = TestData.longRun().subList(0, 1000);
        keys.forEach(key -> memtable.put(new KeyValue(key, key)));

        int visited = 0;
        for (byte[] key : keys.subList(0, 999)) {
            key[0] = 1;
            visited += memtable.get(keys.get(999)) == null ? 1 : 0;
            key[0] = 0;
        }
        assertThat(visited).as("nodes visited on the way to the last of 1,000").isLessThan(200);
    }
}
