package kvstore.filter;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.zip.DataFormatException;
import kvstore.repeat.LongTest;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BloomFilterTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 5, 10, 15, 20, 32})
    void hasNoFalseNegatives(int bitsPerKey) throws Exception {
        long seed = Setting.seed();
        SplittableRandom random = new SplittableRandom(seed);
        for (int round = 0; round < 8; round++) {
            byte[][] keys = new byte[1 + random.nextInt(2_000)][];
            BloomFilterBuilder builder = new BloomFilterBuilder(bitsPerKey);
            for (int i = 0; i < keys.length; i++) {
                keys[i] = anyKey(random);
                builder.add(keys[i], 0, keys[i].length);
            }

            BloomFilter filter = BloomFilter.of(builder.build());

            for (byte[] key : keys) {
                assertThat(filter.mayContain(key))
                        .as(() -> bitsPerKey + " bits, key " + Arrays.toString(key) + "; seed " + seed)
                        .isTrue();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 65_535, 65_536})
    void keysMayBeOfAnyLength(int length) throws Exception {
        byte[] key = new byte[length];
        byte[] other = new byte[length];
        other[length - 1] = 1;
        BloomFilterBuilder builder = new BloomFilterBuilder(20);
        builder.add(key, 0, length);

        BloomFilter filter = BloomFilter.of(builder.build());

        assertThat(filter.mayContain(key)).isTrue();
        assertThat(filter.mayContain(other)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"5, 3", "10, 7", "15, 10", "20, 14", "1, 1", "32, 22"})
    void probeCountMinimizesFalsePositives(int bitsPerKey, int probes) throws Exception {
        BloomFilterBuilder builder = new BloomFilterBuilder(bitsPerKey);

        assertThat(BloomFilter.of(builder.build()).probes()).isEqualTo(probes);
    }

    @ParameterizedTest
    @CsvSource({"1000, 10", "1025, 10", "999_999, 7", "3, 32"})
    void sizeIsNotRoundedUpToAPowerOfTwo(int keys, int bitsPerKey) {
        BloomFilterBuilder builder = new BloomFilterBuilder(bitsPerKey);
        for (int i = 0; i < keys; i++) {
            builder.add(i);
        }

        assertThat(builder.build()).hasSize((keys * bitsPerKey + 7) / 8 + 1).hasSize(builder.byteSize());
    }

    /** Covers a key count just below the declared maximum and one far below it. */
    @ParameterizedTest
    @ValueSource(longs = {BloomFilterBuilder.MAX_HASHES + 10, 10L * BloomFilterBuilder.MAX_HASHES})
    @LongTest
    void hasNoFalseNegativesWhenTheHashBufferOverflows(long maxKeys) throws Exception {
        int keys = BloomFilterBuilder.MAX_HASHES + 5;
        SplittableRandom hashes = new SplittableRandom(1);
        BloomFilterBuilder builder = new BloomFilterBuilder(10, maxKeys);
        for (int i = 0; i < keys; i++) {
            builder.add(hashes.nextLong());
        }

        BloomFilter filter = BloomFilter.of(builder.build());

        hashes = new SplittableRandom(1);
        assertThat(share(filter, hashes, keys)).isEqualTo(1);
        assertThat(share(filter, hashes, keys)).isLessThan(0.009); // false positive rate for absent keys
        assertThat(filter.bitCount()).isBetween(10L * keys, 20L * keys);
    }

    private static double share(BloomFilter filter, SplittableRandom hashes, int asked) {
        int there = 0;
        for (int i = 0; i < asked; i++) {
            there += filter.mayContain(hashes.nextLong()) ? 1 : 0;
        }
        return (double) there / asked;
    }

    @Test
    @LongTest
    void filterKeepsRequestedBitsPerKeyWithFewerKeysThanExpected() {
        int keys = BloomFilterBuilder.MAX_HASHES + 5;
        BloomFilterBuilder builder = new BloomFilterBuilder(10, 1_000_000_000);
        for (int i = 0; i < keys; i++) {
            builder.add(i);
        }

        assertThat(builder.build()).hasSize((keys * 10 + 7) / 8 + 1);
    }

    @Test
    void moreKeysThanDeclaredAreRejected() {
        BloomFilterBuilder builder = new BloomFilterBuilder(10, 1);
        builder.add(7);

        assertThatThrownBy(() -> builder.add(8)).hasMessageContaining("mostKeys=1");
    }

    @Test
    void emptyFilterRulesOutEveryKey() throws Exception {
        BloomFilter filter = BloomFilter.of(new BloomFilterBuilder(10).build());

        assertThat(filter.mayContain(new byte[] {1})).isFalse();
        assertThat(filter.mayContain(0L)).isFalse();
        assertThat(filter.mayContain(-1L)).isFalse();
    }

    @Test
    void canBeReadAtAnOffsetInALargerArray() throws Exception {
        BloomFilterBuilder builder = new BloomFilterBuilder(10);
        builder.add(new byte[] {7}, 0, 1);
        byte[] filter = builder.build();
        byte[] block = new byte[filter.length + 20];
        System.arraycopy(filter, 0, block, 9, filter.length);

        BloomFilter view = BloomFilter.of(block, 9, filter.length);

        assertThat(view.mayContain(new byte[] {7})).isTrue();
        assertThat(view.mayContain(new byte[] {8})).isFalse();
    }

    @Test
    void invalidEncodingIsRejected() {
        assertThatThrownBy(() -> BloomFilter.of(new byte[0])).isInstanceOf(DataFormatException.class);
        assertThatThrownBy(() -> BloomFilter.of(new byte[] {7})).isInstanceOf(DataFormatException.class);
        assertThatThrownBy(() -> BloomFilter.of(new byte[] {1, 2, 0})).isInstanceOf(DataFormatException.class);
        assertThatThrownBy(() -> BloomFilter.of(new byte[] {1, 2, -1}))
                .isInstanceOf(DataFormatException.class)
                .hasMessageContaining("255 probes");
    }

    @Test
    void encodingMatchesTheSpec() {
        BloomFilterBuilder builder = new BloomFilterBuilder(10);
        for (String key : new String[] {"apple", "banana", "cherry"}) {
            builder.add(key.getBytes(UTF_8), 0, key.length());
        }

        assertThat(builder.build()).asHexString().isEqualTo("1220364486A0510007");
    }

    private static byte[] anyKey(SplittableRandom random) {
        int most = random.nextInt(100) == 0 ? 64 << 10 : 40;
        byte[] key = new byte[1 + random.nextInt(most)];
        random.nextBytes(key);
        return key;
    }
}
