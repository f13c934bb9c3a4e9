package kvstore.memtable;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Random;
import kvstore.Limits;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.Test;

@LongTest
class MemtableMemoryTest {
    private final Memtable memtable = new Memtable();
    private final MemtableHarness harness = new MemtableHarness(memtable);

    @Test
    void aFreshMemtableHoldsNoChunk() {
        assertThat(memtable.memoryBytes()).isZero();
        assertThat(memtable.usedBytes()).isZero();
    }

    @Test
    void onePutAndOneDeleteAllocate1024Bytes() {
        harness.put(1, "user:1", "{\"name\":\"Alice\",\"age\":30}");
        harness.delete(2, "user:1");

        assertThat(memtable.memoryBytes()).isEqualTo(1024);
    }

    @Test
    void usedBytesNeverExceedAllocatedBytes() {
        Random random = new Random(1);
        long used = memtable.usedBytes();
        for (int i = 0; i < 2000; i++) {
            byte[] key = new byte[1 + random.nextInt(random.nextInt(20) == 0 ? Limits.MAX_KEY_BYTES : 50)];
            byte[] value = new byte[random.nextInt(random.nextInt(20) == 0 ? 400_000 : 50)];
            random.nextBytes(key);
            harness.put(i, key, value);

            long grown = memtable.usedBytes() - used;
            assertThat(grown).isGreaterThanOrEqualTo(key.length + value.length + 1);
            used += grown;
            assertThat(used).isLessThanOrEqualTo(memtable.memoryBytes());
        }
        TreeCheck.run(memtable);
    }

    @Test
    void maximumSizeValueHasLittleOverhead() {
        byte[] value = new byte[Limits.MAX_VALUE_BYTES];
        Arrays.fill(value, (byte) 7);
        value[value.length - 1] = 8;
        harness.put(1, "a".getBytes(UTF_8), value);
        harness.put(2, "b", "small");

        assertThat(Arrays.equals(memtable.get("a".getBytes(UTF_8), 2), value)).isTrue();
        assertThat(memtable.get("b".getBytes(UTF_8), 2)).asString(UTF_8).isEqualTo("small");
        assertThat(memtable.memoryBytes()).isLessThanOrEqualTo(value.length + 4 + 512 + Arena.FULL_CHUNK_BYTES);
    }

    @Test
    void overheadPerEntryIsAboutThirtyFourBytes() {
        byte[] value = new byte[100];
        for (int i = 0; i < 50_000; i++) {
            harness.put(i, String.format("%016d", i).getBytes(UTF_8), value);
        }

        assertThat(memtable.usedBytes() / 50_000 - 116).isBetween(32L, 35L);
    }
}
