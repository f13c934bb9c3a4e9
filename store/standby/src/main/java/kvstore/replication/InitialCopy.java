package kvstore.replication;

import java.io.IOException;
import java.util.Arrays;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.Reader;

/** Finds the point at which an interrupted initial copy resumes. */
final class InitialCopy {
    private InitialCopy() {}

    /**
     * Returns the key range that remains to be copied. Keys are copied in order, so it starts just after the last
     * copied key.
     */
    static KeyRange rest(Reader copied) throws IOException {
        try (Cursor last = copied.scanReverse(KeyRange.all())) {
            if (!last.next()) {
                return KeyRange.all();
            }
            byte[] key = last.key();
            return KeyRange.of(Arrays.copyOf(key, key.length + 1), null);
        }
    }
}
