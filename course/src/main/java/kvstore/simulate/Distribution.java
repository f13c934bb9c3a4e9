package kvstore.simulate;

import java.util.Random;

/** The key distribution of a simulated workload. */
public enum Distribution {
    /** Every key is equally likely. */
    UNIFORM {
        @Override
        KeyChoice choice(int keys, long seed) {
            Random random = new Random(seed);
            return () -> random.nextInt(keys);
        }
    },

    /** Keys in ascending order, wrapping around after the last key. */
    SEQUENTIAL {
        @Override
        KeyChoice choice(int keys, long seed) {
            int[] next = {0};
            return () -> {
                int key = next[0];
                next[0] = (key + 1) % keys;
                return key;
            };
        }
    },

    /** A few hot keys receive most writes. The hot keys are scattered across the key range. */
    ZIPFIAN {
        @Override
        KeyChoice choice(int keys, long seed) {
            return new ZipfianChoice(keys, seed);
        }
    };

    abstract KeyChoice choice(int keys, long seed);
}
