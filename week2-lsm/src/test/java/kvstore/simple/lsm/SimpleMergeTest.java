package kvstore.simple.lsm;

import static kvstore.simple.check.Fixtures.bytes;
import static kvstore.simple.check.Fixtures.drain;
import static kvstore.simple.check.Fixtures.put;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import kvstore.repeat.Setting;
import kvstore.repeat.TestData;
import kvstore.simple.Bytes;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import org.junit.jupiter.api.Test;

class SimpleMergeTest {
    @Test
    void eachKeyComesOnceFromItsNewestSource() throws IOException {
        Random random = new Random(Setting.seed());
        NavigableMap<byte[], KeyValue> model = new TreeMap<>(Bytes::compare);
        List<EntryIterator> sources = new ArrayList<>(List.of(EntryIterator.of(List.of())));
        for (int source = 0; source < 9; source++) {
            List<KeyValue> entries = new ArrayList<>();
            for (byte[] key : TestData.entries().keySet()) {
                if (random.nextBoolean()) {
                    entries.add(new KeyValue(key.clone(), random.nextInt(3) == 0 ? null : bytes("source " + source)));
                }
            }
            entries.forEach(entry -> model.putIfAbsent(entry.key(), entry));
            sources.add(EntryIterator.of(entries));
        }

        MergeIterator merged = new MergeIterator(sources);
        assertThat(drain(merged)).containsExactlyElementsOf(model.values());
        assertThat(merged.next()).as("after the end").isNull();
    }

    @Test
    void longRunOfTombstonesIsSkippedWithTheValuesThatItHides() throws IOException {
        List<KeyValue> newer =
                TestData.longRun().stream().map(key -> new KeyValue(key, null)).toList();
        List<KeyValue> older = List.of(new KeyValue(newer.get(7).key(), bytes("hidden")), put("live", ""));

        MergeIterator merged = new MergeIterator(List.of(EntryIterator.of(newer), EntryIterator.of(older)));
        assertThat(drain(merged.withoutTombstones())).containsExactly(put("live", ""));
    }

    @Test
    void sourcesAreReadOnDemand() throws IOException {
        EntryIterator source = EntryIterator.of(List.of(put("a", ""), put("b", ""), put("c", ""), put("d", "")));

        assertThat(new MergeIterator(List.of(source)).withoutTombstones().next())
                .isEqualTo(put("a", ""));
        assertThat(drain(source)).as("entries not read yet").isNotEmpty();
    }
}
