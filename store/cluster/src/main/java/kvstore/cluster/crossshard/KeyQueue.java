package kvstore.cluster.crossshard;

import com.google.protobuf.ByteString;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import kvstore.net.link.Callbacks;

/** Runs asynchronous tasks that share a key in FIFO order, and all others concurrently. Thread-safe. */
final class KeyQueue {

    /** The last unfinished task of each key. Guarded by this. */
    private final Map<ByteString, CompletableFuture<?>> tails = new HashMap<>();

    /** Starts a task once all earlier tasks with any of its keys have succeeded or failed. */
    <T> CompletableFuture<T> run(List<ByteString> keys, Supplier<CompletableFuture<T>> task) {
        CompletableFuture<Void> enqueued = new CompletableFuture<>();
        Set<CompletableFuture<?>> earlier = Collections.newSetFromMap(new IdentityHashMap<>());
        earlier.add(enqueued);
        CompletableFuture<T> result;
        synchronized (this) {
            keys.stream().map(tails::get).filter(Objects::nonNull).forEach(earlier::add);
            result = Waits.settled(earlier).thenCompose(turn -> task.get());
            keys.forEach(key -> tails.put(key, result));
        }
        Callbacks.whenDone(result, (value, failure) -> remove(keys, result));
        enqueued.complete(null); // the task must not start under the lock
        return result;
    }

    synchronized boolean isEmpty() {
        return tails.isEmpty();
    }

    /** Returns whether a key has an unfinished task. */
    synchronized boolean contains(ByteString key) {
        return tails.containsKey(key);
    }

    private synchronized void remove(List<ByteString> keys, CompletableFuture<?> finished) {
        keys.forEach(key -> tails.remove(key, finished));
    }
}
