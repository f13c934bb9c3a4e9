package kvstore.integration;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import kvstore.io.Disk;
import kvstore.repeat.TestData;
import kvstore.simple.Bytes;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import kvstore.simple.adapter.SimpleStore;
import kvstore.simple.check.StoreContract;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests that the store contract explains a learner's mistake. */
class ContractMessagesTest {
    @Test
    void deletedKeyThatIsBackIsNamedWithAReadableHistory() {
        assertThatThrownBy(() -> check(Mistake.IGNORES_A_LONE_DELETE))
                .hasMessageFindingMatch(
                        "(?s)cause: ([a-z])=\\S+( B\\))? was deleted, and is back.*History:.*\\1 deleted");
    }

    @Test
    void fileThatIsLeftOpenIsNamed() {
        assertThatThrownBy(() -> check(Mistake.LEAVES_A_FILE_OPEN)).hasMessageContaining("but left journal\n");
    }

    private static void check(Mistake mistake) throws IOException {
        new StoreContract(
                        (disk, directory, _) ->
                                new FaultyStore(mistake, disk, directory, new TreeMap<>(Bytes::compare)),
                        1)
                .checkReads(TestData.keys());
    }

    private enum Mistake {
        IGNORES_A_LONE_DELETE,
        LEAVES_A_FILE_OPEN
    }

    private record FaultyStore(Mistake mistake, Disk disk, Path directory, NavigableMap<byte[], KeyValue> entries)
            implements SimpleStore {
        @Override
        public void recover() throws IOException {
            if (mistake == Mistake.LEAVES_A_FILE_OPEN) {
                disk.create(directory.resolve("journal"));
            }
        }

        @Override
        public void write(List<KeyValue> batch, boolean sync) {
            for (KeyValue entry : batch) {
                if (!entry.isTombstone()) {
                    entries.put(entry.key(), entry);
                } else if (mistake != Mistake.IGNORES_A_LONE_DELETE || batch.size() > 1) {
                    entries.remove(entry.key());
                }
            }
        }

        @Override
        public byte @Nullable [] get(byte[] key) {
            KeyValue entry = entries.get(key);
            return entry == null ? null : entry.value();
        }

        @Override
        public EntryIterator scan(byte[] from) {
            return EntryIterator.of(List.copyOf(entries.tailMap(from).values()));
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }
}
