package kvstore.simple.leveled;

import static kvstore.simple.check.Fixtures.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import kvstore.repeat.TestData;
import org.junit.jupiter.api.Test;

class SimpleBloomTest {
    @Test
    void everyAddedKeyIsReported() {
        for (List<byte[]> keys : List.of(TestData.keys(), TestData.longRun(), List.of(bytes("a")))) {
            Bloom filter = new Bloom(keys);

            assertThat(keys.stream()
                            .filter(key -> !filter.mightContain(key.clone()))
                            .count())
                    .as("false negatives")
                    .isZero();
        }
    }

    @Test
    void aboutOnePercentOfOtherKeysAreReported() {
        List<byte[]> keys =
                IntStream.range(0, 40_000).mapToObj(i -> bytes("user:" + i)).toList();
        Bloom filter = new Bloom(keys.subList(0, 20_000));

        assertThat(keys.stream().skip(20_000).filter(filter::mightContain).count())
                .as("false positives among 20,000 absent keys")
                .isBetween(50L, 400L);
    }
}
