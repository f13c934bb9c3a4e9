package kvstore.cluster.crossshard;

import com.google.protobuf.ByteString;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import kvstore.cluster.state.Outcome;
import kvstore.cluster.v1.Attempt;
import kvstore.cluster.v1.Hold;
import kvstore.net.link.Callbacks;
import kvstore.net.v1.Change;
import kvstore.net.v1.Write;

/**
 * Short pauses of the writes of individual keys, so that a snapshot of those keys can pass its validation.
 *
 * <p>Holds and writes take turns as with a fair read-write lock: a hold waits only for earlier writes, and a write only
 * for earlier holds. Neither starves, so these holds need no pacing. Like {@link WriteHolds}, they provide only
 * progress: if a write races with the start of a hold, the validation fails and the snapshot is retried.
 */
final class KeyHolds {

    /** How long a write across shards yields to the holds of its participants before it ignores them. */
    private static final long MAX_YIELD_MILLIS = 250;

    private record Pending(Write write, CompletableFuture<Outcome> outcome) {}

    private final Waits waits;

    /** Contains each hold until it ends, and each deferred write until it starts. */
    private final KeyQueue queue = new KeyQueue();

    /** The end of each hold, by ID. */
    private final Map<Long, CompletableFuture<Void>> ends = new ConcurrentHashMap<>();

    /** The writes that are deferred or in flight, by sequence number. Guarded by this. */
    private final Map<Long, Pending> unfinished = new LinkedHashMap<>();

    /** Guarded by this. */
    private long lastNumber;

    KeyHolds(Waits waits) {
        this.waits = waits;
    }

    /**
     * Starts a hold. Completes with true once the earlier writes of its keys have finished and the keys are unlocked, or
     * with false if the hold has ended before.
     */
    CompletableFuture<Boolean> acquire(Hold hold, BooleanSupplier isUnlocked) {
        long deadline = waits.nowMillis() + hold.getMillis();
        // This comes first, so that the hold never waits for a write that is queued after it.
        CompletableFuture<Void> drained = Waits.settled(writesOf(Set.copyOf(hold.getKeysList())));
        CompletableFuture<Void> end = ends.computeIfAbsent(hold.getId(), id -> new CompletableFuture<>());
        var _ = queue.run(hold.getKeysList(), () -> end);
        Callbacks.whenDone(waits.pause(hold.getMillis()), (over, stopping) -> release(hold.getId()));
        return CompletableFuture.anyOf(drained, end)
                .thenCompose(first -> waits.until(isUnlocked, deadline))
                .thenApply(unlocked -> unlocked && !end.isDone());
    }

    private synchronized List<CompletableFuture<Outcome>> writesOf(Set<ByteString> keys) {
        return unfinished.values().stream()
                .filter(pending -> keysOf(pending.write).stream().anyMatch(keys::contains))
                .map(Pending::outcome)
                .toList();
    }

    private static List<ByteString> keysOf(Write write) {
        return write.getChangesList().stream().map(Change::getKey).toList();
    }

    /** Ends a hold, unless it has ended. */
    void release(long id) {
        CompletableFuture<Void> end = ends.remove(id);
        if (end != null) {
            end.complete(null);
        }
    }

    /** Returns whether a write has to wait for its turn. */
    boolean defers(Write write) {
        return !queue.isEmpty() && keysOf(write).stream().anyMatch(queue::contains);
    }

    /**
     * Returns whether a prepare has to yield. It cannot wait for its turn, because the reader may be waiting for the same
     * attempt in another shard.
     */
    boolean refuses(Write part, Attempt attempt) {
        return LockWaits.ageMillis(attempt) < MAX_YIELD_MILLIS && defers(part);
    }

    /** Starts a write once the earlier holds of its keys have ended. The writes of a key keep their order. */
    CompletableFuture<Outcome> inTurn(Write write, Supplier<CompletableFuture<Outcome>> start) {
        if (!defers(write)) {
            return track(write, start.get());
        }
        CompletableFuture<Pending> started =
                queue.run(keysOf(write), () -> CompletableFuture.completedFuture(new Pending(write, start.get())));
        return track(write, started.thenCompose(Pending::outcome));
    }

    /** Makes later holds of a write's keys wait for its outcome, and returns that outcome. */
    synchronized CompletableFuture<Outcome> track(Write write, CompletableFuture<Outcome> outcome) {
        long number = ++lastNumber;
        unfinished.put(number, new Pending(write, outcome));
        Callbacks.whenDone(outcome, (done, failure) -> remove(number));
        return outcome;
    }

    private synchronized void remove(long number) {
        unfinished.remove(number);
    }
}
