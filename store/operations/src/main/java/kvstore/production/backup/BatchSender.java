package kvstore.production.backup;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import kvstore.cluster.v1.RestoreBatch;
import kvstore.cluster.v1.RestoreState;
import kvstore.cluster.v1.RestoreStep;
import kvstore.net.v1.Entry;

/**
 * Sends the keys that one part of a backup has for one group, in batches. One batch is in flight while the next one
 * fills, which bounds the memory of the command and of the nodes.
 *
 * <p>Not thread-safe.
 */
final class BatchSender {
    /** Large enough to amortize a commit, and small enough for a node with a small heap to lead many shards. */
    private static final int BATCH_BYTES = 256 << 10;

    /** The encoding overhead of an entry, so that a batch of tiny keys is bounded too. */
    private static final int ENTRY_BYTES = 16;

    private final Sink sink;
    private final ExecutorService threads;
    private final long id;
    private final RestoreBatch.Builder batch;

    /** The last key that an earlier run has loaded; empty if none. */
    private final byte[] loaded;

    private int batchBytes;
    private Future<?> inFlight = CompletableFuture.completedFuture(null);

    /** Applies a step to the group, and returns the group's state afterwards. */
    @FunctionalInterface
    interface Sink {
        RestoreState apply(RestoreStep.Builder step) throws IOException;
    }

    /** @param begun the group's state when this run started */
    BatchSender(String source, RestoreState begun, Sink sink, ExecutorService threads) {
        ByteString position = begun.getPositionsOrDefault(source, ByteString.EMPTY);
        this.sink = sink;
        this.threads = threads;
        this.id = begun.getPlan().getId();
        this.loaded = position.toByteArray();
        this.batch = RestoreBatch.newBuilder().setSource(source).setAfter(position);
    }

    /** Returns the key after which the group needs keys; empty for all. */
    byte[] loaded() {
        return loaded;
    }

    /** Adds the next key in order, unless the group already has it. Takes ownership of the arrays. */
    void add(byte[] key, byte[] value, long ttlMillis) throws IOException {
        if (Arrays.compareUnsigned(key, loaded) <= 0) {
            return;
        }
        int bytes = key.length + value.length + ENTRY_BYTES;
        if (batchBytes + bytes > BATCH_BYTES) {
            send();
        }
        batchBytes += bytes;
        batch.addEntries(Entry.newBuilder()
                .setKey(UnsafeByteOperations.unsafeWrap(key))
                .setValue(UnsafeByteOperations.unsafeWrap(value))
                .setTtlMillis(ttlMillis)
                .build());
    }

    /** Starts sending the keys added so far, once the previous batch has been applied. */
    void send() throws IOException {
        if (batch.getEntriesCount() == 0) {
            return;
        }
        RestoreBatch full = batch.build();
        ByteString last = full.getEntries(full.getEntriesCount() - 1).getKey();
        batch.clearEntries().setAfter(last);
        batchBytes = 0;
        await();
        inFlight = threads.submit(() -> {
            RestoreState after = sink.apply(RestoreStep.newBuilder().setId(id).setLoad(full));
            if (after.getPlan().getId() != id
                    || !last.equals(after.getPositionsOrDefault(full.getSource(), ByteString.EMPTY))) {
                throw RestoreGroups.overtaken();
            }
            return after;
        });
    }

    /** Blocks until the batch in flight has been applied. */
    void await() throws IOException {
        await(inFlight);
    }

    /** Blocks until a task has completed, and throws its failure. */
    static void await(Future<?> task) throws IOException {
        try {
            task.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the restore was interrupted");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException failure) {
                throw failure;
            }
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException failure ? failure : new IllegalStateException(e);
        }
    }
}
