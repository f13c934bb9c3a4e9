package kvstore.bench.parts;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.SplittableRandom;

/** Distinct 16-digit keys in a fixed random order, identical for all benchmarks. */
final class RandomKeys {
    private RandomKeys() {}

    static byte[][] shuffled(int count) {
        byte[][] keys = new byte[count][];
        for (int i = 0; i < count; i++) {
            keys[i] = String.format(Locale.ROOT, "%016d", i).getBytes(StandardCharsets.US_ASCII);
        }
        SplittableRandom random = new SplittableRandom(42);
        for (int i = count - 1; i > 0; i--) {
            int other = random.nextInt(i + 1);
            byte[] key = keys[i];
            keys[i] = keys[other];
            keys[other] = key;
        }
        return keys;
    }

    /** Returns, for each key, an absent key that sorts immediately after it. */
    static byte[][] after(byte[][] keys) {
        return Arrays.stream(keys)
                .map(key -> Arrays.copyOf(key, key.length + 1))
                .toArray(byte[][]::new);
    }
}
