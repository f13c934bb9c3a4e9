package kvstore.production.backup;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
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

/**
 * Restores missing keys into a running cluster with pipelined put-if-absent requests. TTLs are reduced by the backup's
 * age, so that an expired key stays absent.
 */
public final class MissingEntries {
    private static final int MAX_WAITING = 1_000;
    private static final long MAX_WAITING_BYTES = 8L << 20;

    /** A backup from further in the future was dated by a wrong clock, or is read by one. */
    private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(1);

    private final ClusterStore cluster;
    private final Optional<Instant> taken;
    private final InstantSource clock;
    private final Queue<Waiting> waiting = new ArrayDeque<>();
    private long waitingBytes;
    private long put;
    private long there;
    private long expired;
    private long undecided;

    private record Waiting(CompletableFuture<UpdateResult> result, long bytes) {}

    /**
     * The outcome of a restore.
     *
     * @param put the number of keys that were missing and have been restored
     * @param there the number of keys that already existed
     * @param expired the number of keys that were skipped because their TTL has run out since the backup
     */
    public record Result(long put, long there, long expired) {}

    /** @param taken the time of the backup, if known */
    MissingEntries(ClusterStore cluster, Optional<Instant> taken, InstantSource clock) {
        this.taken = taken.filter(time -> time.isBefore(clock.instant().plus(MAX_CLOCK_SKEW)));
        this.clock = clock;
        this.cluster = cluster;
    }

    void put(GroupStore from, KeyRange range) throws IOException {
        try (GroupSnapshot all = from.snapshot();
                GroupCursor cursor = all.scan(range)) {
            while (cursor.next()) {
                Optional<Duration> left = cursor.timeToLive().map(ttl -> ttl.minus(age()));
                if (left.isPresent() && taken.isEmpty()) {
                    undecided++;
                } else if (left.isPresent() && left.get().toMillis() < 1) {
                    expired++;
                } else {
                    put(cursor.key(), cursor.value(), left);
                }
            }
        }
        while (!waiting.isEmpty()) {
            awaitOldest();
        }
    }

    private Duration age() {
        Instant now = clock.instant();
        return Duration.between(taken.filter(now::isAfter).orElse(now), now);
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

    Result result() throws IOException {
        if (undecided > 0) {
            throw new IOException(put + " keys were restored, but not " + undecided + " with a TTL, which may have"
                    + " expired: the backup's time is unknown or in the future. Check this machine's clock; if the"
                    + " manifest was renamed, put its time in UTC back into the name, as in 20261222T020004Z-old");
        }
        return new Result(put, there, expired);
    }
}
