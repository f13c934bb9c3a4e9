package kvstore.simple.leveled;

import static kvstore.simple.check.Fixtures.DATA;
import static kvstore.simple.check.Fixtures.directory;
import static kvstore.simple.check.Fixtures.put;
import static kvstore.simple.check.Fixtures.withTombstones;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kvstore.io.ReadFile;
import kvstore.io.sim.SimulatedDisk;
import kvstore.repeat.TestData;
import kvstore.simple.Bytes;
import kvstore.simple.EntryIterator;
import kvstore.simple.KeyValue;
import org.junit.jupiter.api.Test;

class SimpleBlockWriteTest {
    private final SimulatedDisk disk = new SimulatedDisk();
    private final List<Block.Pointer> index = new ArrayList<>();

    @Test
    void blockEndsWithTheEntryThatFillsIt() throws IOException {
        List<KeyValue> entries = List.of(
                sized("a", 2048), sized("b", 2048), sized("c", 4095), sized("d", 9000), sized("e", 10), sized("f", 10));

        assertThat(blocksOf(entries))
                .containsExactly(entries.subList(0, 2), entries.subList(2, 4), entries.subList(4, 6));
    }

    @Test
    void fullLastBlockIsNotFollowedByAnEmptyOne() throws IOException {
        assertThat(blocksOf(List.of(sized("a", Block.BYTES)))).hasSize(1);
    }

    @Test
    void indexHasTheLastKeyOfEachBlock() throws IOException {
        List<KeyValue> entries = withTombstones(TestData.entries());

        List<List<KeyValue>> blocks = blocksOf(entries);

        assertThat(blocks.stream().flatMap(List::stream).toList()).isEqualTo(entries);
        for (int i = 0; i < blocks.size(); i++) {
            KeyValue last = blocks.get(i).getLast();
            assertThat(new KeyValue(index.get(i).lastKey(), last.value()))
                    .as("last entry of block %d", i)
                    .isEqualTo(last);
        }
    }

    /** Writes the entries, and reads each block through its pointer. */
    private List<List<KeyValue>> blocksOf(List<KeyValue> entries) throws IOException {
        directory(disk)
                .publish(
                        "blocks",
                        file -> index.addAll(
                                new CompressedTableWriter(file, true).writeBlocks(EntryIterator.of(entries))));
        Path path = DATA.resolve("blocks");
        List<List<KeyValue>> blocks = new ArrayList<>();
        try (ReadFile file = disk.openRead(path)) {
            for (Block.Pointer pointer : index) {
                blocks.add(new Block(Block.decompress(pointer.section().read(file, path)))
                        .scan(Bytes.EMPTY)
                        .toList());
            }
        }
        return blocks;
    }

    private static KeyValue sized(String key, int size) {
        return put(key, "x".repeat(size - key.length()));
    }
}
