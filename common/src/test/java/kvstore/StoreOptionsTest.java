package kvstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import kvstore.io.RealDisk;
import kvstore.io.sim.SimulatedDisk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StoreOptionsTest {
    @Test
    void defaultsMatchTheDocumentation() {
        StoreOptions options = StoreOptions.defaults();

        assertThat(options.durability()).isEqualTo(Durability.SYNC);
        assertThat(options.memtableBytes()).isEqualTo(64 << 20);
        assertThat(options.blockCacheBytes()).isEqualTo(256 << 20);
        assertThat(options.disk()).isSameAs(RealDisk.instance());
        assertThat(options.keyFilter()).isSameAs(KeyFilter.ALL);
    }

    @ParameterizedTest
    @CsvSource({"1024, 64, 256", "672, 64, 256", "512, 64, 128", "384, 64, 64", "256, 32, 64", "64, 8, 16"})
    void theDefaultSizesShrinkWithTheHeap(long heapMib, long memtableMib, long cacheMib) {
        assertThat(DefaultSizes.memtableBytes(heapMib << 20)).isEqualTo(memtableMib << 20);
        assertThat(DefaultSizes.cacheBytes(heapMib << 20)).isEqualTo(cacheMib << 20);
    }

    @Test
    void withMethodsChangeOneOptionInACopy() {
        SimulatedDisk disk = new SimulatedDisk();
        KeyFilter shortKeys = (array, offset, length) -> length < 10;
        StoreOptions options = StoreOptions.defaults()
                .withDurability(Durability.OS)
                .withMemtableBytes(StoreOptions.MIN_MEMTABLE_BYTES)
                .withBlockCacheBytes(0)
                .withKeyFilter(shortKeys)
                .withDisk(disk);

        assertThat(options.durability()).isEqualTo(Durability.OS);
        assertThat(options.memtableBytes()).isEqualTo(4096);
        assertThat(options.blockCacheBytes()).isZero();
        assertThat(options.disk()).isSameAs(disk);
        assertThat(options.keyFilter()).isSameAs(shortKeys);
        assertThat(StoreOptions.defaults().durability()).isEqualTo(Durability.SYNC);
        assertThat(options)
                .hasToString("StoreOptions[durability=OS, memtableBytes=4096, blockCacheBytes=0, tables="
                        + TableOptions.DEFAULTS + ", compaction=LEVELED]");
    }

    @ParameterizedTest
    @ValueSource(longs = {-1, 0, 4095, (1L << 30) + 1, Long.MAX_VALUE})
    void memtableSizeOutOfRangeIsRejected(long bytes) {
        assertThatThrownBy(() -> StoreOptions.defaults().withMemtableBytes(bytes))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageEndingWith("memtableBytes=" + bytes);
    }

    @Test
    @SuppressWarnings("NullAway")
    void invalidValuesAreRejected() {
        assertThatThrownBy(() -> StoreOptions.defaults().withBlockCacheBytes(-1))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> StoreOptions.defaults().withDurability(null)).isInstanceOf(NullPointerException.class);
        assertThatThrownBy(() -> StoreOptions.defaults().withDisk(null)).isInstanceOf(NullPointerException.class);
        assertThatThrownBy(() -> StoreOptions.defaults().withKeyFilter(null)).isInstanceOf(NullPointerException.class);
    }
}
