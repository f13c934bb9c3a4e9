package kvstore.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BlockIndexTest {
    private static final String PREFIX = "p".repeat(1_000);

    /** The first separator after the empty one is the shared prefix itself, and the others differ only after eight bytes. */
    private final List<byte[]> separators = Stream.concat(
                    Stream.of("", PREFIX), IntStream.range(100, 226).mapToObj(i -> PREFIX + "12345678" + 2 * i))
            .map(Tables::bytes)
            .toList();

    @Test
    void sharedPrefixIsKeptOnlyOnce() throws IOException {
        assertThat(index().memoryBytes()).isLessThan(8L * PREFIX.length());
    }

    @Test
    void keysAroundEachSeparatorFindTheirBlock() throws IOException {
        BlockIndex index = index();
        Stream<String> near = IntStream.range(198, 454).mapToObj(i -> PREFIX + "12345678" + i);

        for (byte[] key : Stream.concat(Stream.of("a", "p", "q", PREFIX, PREFIX + "1", PREFIX + "2"), near)
                .map(Tables::bytes)
                .toList()) {
            int expected = -1;
            for (int block = 0; block < separators.size(); block++) {
                int order = Integer.signum(Arrays.compareUnsigned(separators.get(block), key));
                assertThat(Integer.signum(index.compareSeparator(block, key))).isEqualTo(order);
                expected += order <= 0 ? 1 : 0;
            }
            assertThat(index.blockOf(key)).isEqualTo(expected);
        }
    }

    private BlockIndex index() throws IOException {
        BlockIndex.Builder builder = new BlockIndex.Builder(separators.size(), 0);
        for (byte[] separator : separators) {
            builder.add(separator, separator.length, 100);
        }
        return builder.build();
    }
}
