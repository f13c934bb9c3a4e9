package kvstore.cli.transfer;

import java.util.Arrays;
import java.util.Optional;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/**
 * Counts the entries of an import whose key occurred earlier in the input. Keeps a fingerprint of eight bytes for each key,
 * up to a limit, and sorts them once at the end. Keys in ascending order, as in an export, need no sort and have no limit.
 */
final class RepeatedKeys {
    private static final int HEAP_BYTES_PER_KEY = 128;
    private static final int MAX_KEYS = 1 << 30;

    private final int maxKeys;
    private final CRC32 first = new CRC32();
    private final CRC32C second = new CRC32C();
    private long[] fingerprints = new long[0];
    private long keys;
    private byte[] lastKey = new byte[0];
    private boolean ascending = true;

    RepeatedKeys(long heapBytes) {
        maxKeys = Math.clamp(heapBytes / HEAP_BYTES_PER_KEY, 1, MAX_KEYS);
    }

    void add(byte[] key) {
        ascending = ascending && Arrays.compareUnsigned(lastKey, key) < 0;
        lastKey = key;
        if (keys < maxKeys) {
            if (keys == fingerprints.length) {
                fingerprints = Arrays.copyOf(fingerprints, (int) Math.min(maxKeys, 2 * keys + 1));
            }
            fingerprints[(int) keys] = fingerprint(key);
        }
        keys++;
    }

    /** The two polynomials are coprime, so together they are a CRC of 64 bits. */
    private long fingerprint(byte[] key) {
        first.reset();
        first.update(key);
        second.reset();
        second.update(key);
        return first.getValue() << Integer.SIZE | second.getValue();
    }

    /** Returns a note for the user, unless all keys are known to differ. */
    Optional<String> remark() {
        if (ascending) {
            return Optional.empty();
        }
        int known = (int) Math.min(keys, maxKeys);
        Arrays.parallelSort(fingerprints, 0, known);
        long repeated = 0;
        for (int i = 1; i < known; i++) {
            repeated += fingerprints[i] == fingerprints[i - 1] ? 1 : 0;
        }
        if (known < keys) {
            return Optional.of(
                    repeated + " of the first " + known + " entries repeated a key; the others were not counted");
        }
        return repeated == 0
                ? Optional.empty()
                : Optional.of(repeated + (repeated == 1 ? " entry" : " entries")
                        + " repeated a key, and replaced its value; distinct keys: " + (keys - repeated));
    }
}
