package kvstore.optimistic;

import java.io.IOException;
import java.util.Arrays;
import java.util.Collection;
import kvstore.ConflictException;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.Reader;

/** Validation by value: reads the data again, and compares them with the snapshot. The caller excludes writers. */
final class Validator {
    private final Reader snapshot;
    private final Reader current;

    Validator(Reader snapshot, Reader current) {
        this.snapshot = snapshot;
        this.current = current;
    }

    /**
     * Checks that each key has the same value as in the snapshot, or is still absent.
     *
     * @throws ConflictException for the range of {@linkplain KeyRange#only only} the first key that differs
     */
    void checkKeys(Collection<byte[]> keys) throws IOException {
        // exercise week11/validate-keys
        for (byte[] key : keys) {
            if (!Arrays.equals(snapshot.get(key), current.get(key))) {
                throw new ConflictException(KeyRange.only(key));
            }
        }
        // exercise ends
    }

    /**
     * Checks that each range has the same keys and values as in the snapshot.
     *
     * @throws ConflictException for the first range that differs
     */
    void checkRanges(Collection<KeyRange> ranges) throws IOException {
        // exercise week11/validate-ranges
        for (KeyRange range : ranges) {
            try (Cursor before = snapshot.scan(range);
                    Cursor now = current.scan(range)) {
                while (before.next()) {
                    boolean same = now.next()
                            && Arrays.equals(before.key(), now.key())
                            && Arrays.equals(before.value(), now.value());
                    if (!same) {
                        throw new ConflictException(range);
                    }
                }
                if (now.next()) {
                    throw new ConflictException(range);
                }
            }
        }
        // exercise ends
    }
}
