package kvstore.etcd.watch;

import java.io.IOException;
import kvstore.etcd.mvcc.Budget;
import kvstore.etcd.mvcc.MvccKeys;

/** The local replica of the key space. Thread-safe. */
public interface Replica {
    /** A read of the key space. */
    @FunctionalInterface
    interface Read<T> {
        T from(MvccKeys keys) throws IOException;
    }

    /** Returns the last applied revision, without blocking. */
    long revision();

    /** Runs a read on a snapshot, which may block on the disk. */
    <T> T read(Budget budget, Read<T> read) throws IOException;
}
