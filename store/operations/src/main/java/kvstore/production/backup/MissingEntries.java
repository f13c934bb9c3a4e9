package kvstore.production.backup;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import kvstore.KeyRange;
import kvstore.cluster.state.GroupCursor;
import kvstore.cluster.state.GroupSnapshot;
import kvstore.cluster.state.GroupStore;
import kvstore.net.ClusterStore;
import kvstore.net.Update;
import kvstore.net.UpdateResult;

/** Restores missing keys into a running cluster with pipelined put-if-absent requests. */
public final class MissingEntries {
    private static final int MAX_WAITING = 1_000;
    private static final long MAX_WAITING_BYTES = 8L << 20;

    private final ClusterStore cluster;
    private final Queue<Waiting> waiting = new ArrayDeque<>();
    private long waitingBytes;
    private long put;
    private long there;

    private record Waiting(CompletableFuture<UpdateResult> result, long bytes) {}

    /**
     * The outcome of a restore.
     *
     * @param put the number of keys that were missing and have been restored
     * @param there the number of keys that already existed
     */
    public record Result(long put, long there) {}

    MissingEntries(ClusterStore cluster) {
        this.cluster = cluster;
    }

    void put(GroupStore from, KeyRange range) throws IOException {
        try (GroupSnapshot all = from.snapshot();
                GroupCursor cursor = all.scan(range)) {
            while (cursor.next()) {
                put(cursor.key(), cursor.value(), cursor.timeToLive());
            }
        }
        while (!waiting.isEmpty()) {
            awaitOldest();
        }
    }

    private void put(byte[] key, byte[] value, Optional<Duration> timeToLive) throws IOException {
        Update update = new Update().ifAbsent(key);
        CompletableFuture<UpdateResult> result = cluster.updateAsync(
                timeToLive.isPresent() ? update.put(key, value, timeToLive.get()) : update.put(key, value));
        long bytes = key.length + (long) value.length;
        waiting.add(new Waiting(result, bytes));
        waitingBytes += bytes;
        while (waiting.size() >= MAX_WAITING || waitingBytes > MAX_WAITING_BYTES) {
            awaitOldest();
        }
    }

    private void awaitOldest() throws IOException {
        Waiting oldest = waiting.remove();
        waitingBytes -= oldest.bytes;
        try {
            if (oldest.result.join().isDone()) {
                put++;
            } else {
                there++;
            }
        } catch (CompletionException e) {
            throw new IOException(
                    put + " keys were restored before this error: "
                            + (e.getCause() == null ? e : e.getCause()).getMessage()
                            + "; run the same command again to resume",
                    e);
        }
    }

    Result result() {
        return new Result(put, there);
    }
}
