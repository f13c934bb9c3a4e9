package kvstore.internal;

import java.io.IOException;
import java.util.List;
import kvstore.Entry;
import kvstore.Reader;

/**
 * A multi-get that passes on each entry as soon as it is found. Unlike {@link Reader#getAll}, it holds one value at a
 * time, so the caller can bound the memory of the result. The snapshots of the LSM engines implement it.
 */
public interface MultiGet {
    /** Receives the entries of the keys that exist, in any order. */
    @FunctionalInterface
    interface Receiver {
        /**
         * Returns whether to continue. After {@code false}, the keys that were not received are unknown, not absent.
         *
         * @param index the key's position in the list
         */
        boolean accept(int index, Entry entry) throws IOException;
    }

    /** Looks up the keys together if the reader supports that, and otherwise one by one. */
    static void findEach(Reader reader, List<byte[]> keys, Receiver receiver) throws IOException {
        if (reader instanceof MultiGet batched) {
            batched.findEach(keys, receiver);
            return;
        }
        int index = 0;
        for (byte[] key : keys) {
            Entry entry = reader.find(key);
            if (entry != null && !receiver.accept(index, entry)) {
                return;
            }
            index++;
        }
    }

    void findEach(List<byte[]> keys, Receiver receiver) throws IOException;
}
