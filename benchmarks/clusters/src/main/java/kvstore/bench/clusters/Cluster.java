package kvstore.bench.clusters;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Benchmark adapter for a three-node cluster and its client. */
interface Cluster extends Closeable {
    String name();

    /** Whether the nodes run with the C2 JIT compiler, which takes about a minute to warm up. */
    default boolean warmsUpSlowly() {
        return false;
    }

    /** Starts the nodes and blocks until the client can use them. */
    void start() throws IOException, InterruptedException;

    /** Writes a key-value pair. The future completes when a majority of the nodes has it on disk. */
    CompletableFuture<?> put(byte[] key, byte[] value);

    /** Performs a linearizable read. */
    CompletableFuture<?> get(byte[] key);

    /** Reads up to {@code entries} key-value pairs, starting at {@code from}. */
    void scan(byte[] from, int entries) throws IOException;

    /** Writes synchronously, retrying while there is no leader. */
    void putPatiently(byte[] key, byte[] value) throws IOException;

    /** Kills the leader's process without a graceful shutdown. */
    void killLeader() throws IOException, InterruptedException;

    List<ProcessHandle> processes() throws IOException;
}
