package kvstore.memtable;

/**
 * An approximate membership filter, such as a Bloom filter, that rules out most absent keys faster than a memtable
 * search. The engine {@code lsm} uses only {@link #NONE}.
 *
 * <p><b>Threads.</b> One thread at a time adds keys. A key is visible to all queries that start after {@link #add} has returned.
 */
public interface MembershipFilter {
    /** A filter that rules out no key. */
    MembershipFilter NONE = new MembershipFilter() {
        @Override
        public void add(byte[] key, int offset, int length) {}

        @Override
        public boolean mayContain(byte[] key) {
            return true;
        }

        @Override
        public long memoryBytes() {
            return 0;
        }
    };

    void add(byte[] key, int offset, int length);

    /** Returns {@code false} only if the key was never added. */
    boolean mayContain(byte[] key);

    long memoryBytes();
}
