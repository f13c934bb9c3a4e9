package kvstore.sorted;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import kvstore.Limits;
import org.jspecify.annotations.Nullable;

/**
 * The unresolved keys of a multi-get, in ascending order. The caller searches one source after the other, newest first.
 * The first source that has a value or a tombstone for a key resolves it.
 *
 * <p><b>Threads.</b> Not thread-safe. After an exception, the batch must be discarded.
 */
public final class KeyBatch {
    /** A memtable, table or level. It receives the keys in ascending order, so it may reuse what it read last. */
    @FunctionalInterface
    public interface Source {
        /** See {@link SortedTable#get(byte[])}. */
        byte @Nullable [] get(byte[] key) throws IOException;
    }

    /** Receives the values, in any order. */
    @FunctionalInterface
    public interface Receiver {
        /**
         * Takes ownership of a value, and returns whether to continue.
         *
         * @param index the key's position in the caller's list
         */
        boolean accept(int index, byte[] stored) throws IOException;
    }

    private static final class Wanted implements Comparable<Wanted> {
        final byte[] key;
        final int index;

        Wanted(byte[] key, int index) {
            this.key = key;
            this.index = index;
        }

        @Override
        public int compareTo(Wanted other) {
            return Arrays.compareUnsigned(key, other.key);
        }
    }

    private final Wanted[] wanted;
    private final Receiver receiver;

    /** The number of unresolved keys, which are at the start of the array. */
    private int count;

    /** @throws IllegalArgumentException if a key is empty or too long */
    public KeyBatch(List<byte[]> keys, Receiver receiver) {
        this.wanted = new Wanted[keys.size()];
        this.receiver = receiver;
        for (byte[] key : keys) {
            Limits.checkKey(key);
            wanted[count] = new Wanted(key, count);
            count++;
        }
        Arrays.sort(wanted);
    }

    /** Looks up the unresolved keys in a source. */
    public void search(Source source) throws IOException {
        int unresolved = 0;
        for (int i = 0; i < count; i++) {
            Wanted next = wanted[i];
            byte[] answer = source.get(next.key);
            if (answer == null) {
                wanted[unresolved++] = next;
            } else if (!Tombstone.is(answer) && !receiver.accept(next.index, answer)) {
                count = 0;
                return;
            }
        }
        count = unresolved;
    }
}
