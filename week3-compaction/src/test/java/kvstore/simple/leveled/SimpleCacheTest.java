package kvstore.simple.leveled;

import static kvstore.simple.check.Fixtures.bytes;
import static kvstore.simple.check.Fixtures.directory;
import static kvstore.simple.check.Fixtures.put;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kvstore.io.sim.Fault;
import kvstore.io.sim.OperationKind;
import kvstore.io.sim.SimulatedDisk;
import org.junit.jupiter.api.Test;

class SimpleCacheTest {
    private static final Block BLOCK = blockOf(1000);

    /** Has room for three blocks. */
    private final BlockCache cache = new BlockCache(3 * BLOCK.heapBytes());

    private final Map<String, BlockCache.Slot> slots = new TreeMap<>();

    @Test
    void blockThatWasPutIsAHit() {
        assertThat(cache.get(slot("a"))).isNull();
        load("a");

        assertThat(cache.get(slot("a"))).isSameAs(BLOCK);
        assertThat(cache.bytes()).isEqualTo(BLOCK.heapBytes());
    }

    @Test
    void oldestBlockIsEvictedUnlessItWasUsed() {
        load("a", "b", "c");
        cache.get(slot("a"));
        load("d");

        assertThat(cached()).containsExactly("a", "c", "d");
    }

    @Test
    void secondChanceIsGivenOnlyOnce() {
        load("a", "b", "c");
        cache.get(slot("a"));
        load("d", "e", "f");

        assertThat(cached()).containsExactly("d", "e", "f");
    }

    @Test
    void largeBlockEvictsSeveralAndATooLargeOneNone() {
        load("a", "b", "c");
        cache.put(slot("large"), blockOf(2000));
        cache.put(slot("too large"), blockOf(4000));

        assertThat(cached()).containsExactly("c", "large");
    }

    @Test
    void blockThatTwoReadersLoadIsCountedOnce() {
        load("a", "a");

        assertThat(cache.bytes()).isEqualTo(BLOCK.heapBytes());
    }

    @Test
    void repeatedGetReadsNoFileAndClosingTheTableFreesItsBlocks() throws IOException {
        SimulatedDisk disk = new SimulatedDisk();
        try (TableFile table = TestTree.create(directory(disk), 0, List.of(put("a", "1"), put("b", "2")), cache)) {
            table.get(bytes("a"));
            assertThat(cache.bytes()).as("after a get").isPositive();
            disk.inject(Fault.at(1).on(OperationKind.READ));

            assertThat(table.get(bytes("b"))).isEqualTo(put("b", "2"));
        }
        assertThat(cache.bytes()).as("after close").isZero();
    }

    private void load(String... names) {
        for (String name : names) {
            cache.put(slot(name), BLOCK);
        }
    }

    private List<String> cached() {
        return slots.keySet().stream()
                .filter(name -> cache.get(slot(name)) != null)
                .toList();
    }

    private BlockCache.Slot slot(String name) {
        return slots.computeIfAbsent(name, _ -> new BlockCache.Slot());
    }

    private static Block blockOf(int valueBytes) {
        return new Block(Block.encode(List.of(put("a", "x".repeat(valueBytes)))));
    }
}
