package kvstore.etcd.mvcc;

/** Accounts for the work and the memory of a request, and aborts it with an {@link EtcdException} at a limit. */
@FunctionalInterface
public interface Budget {
    Budget UNLIMITED = bytes -> {};

    /** The approximate heap size of a key-value pair or an event, apart from its keys and values. */
    int OBJECT_BYTES = 160;

    /** Accounts for memory that the response needs; a negative number returns some. */
    void hold(long bytes);

    /** Announces memory that later calls of {@link #hold} will need, so that a shortage is found before the work. */
    default void expect(long bytes) {}

    /** Returns how much more memory this request could hold if it were the only one. */
    default long capacity() {
        return Long.MAX_VALUE;
    }

    /** Accounts for reading one record. */
    default void read(int bytes) {}
}
