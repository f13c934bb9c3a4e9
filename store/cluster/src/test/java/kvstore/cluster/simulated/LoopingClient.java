package kvstore.cluster.simulated;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import kvstore.net.link.Callbacks;

/** A client that repeats one operation, and counts its successes. */
final class LoopingClient {
    private final String name;
    private final ShardClient client;
    private final int maxPauseMillis;
    private final Function<ShardClient, CompletableFuture<Void>> operation;
    private int limit = Integer.MAX_VALUE;
    private int uncounted;

    /** Starts the client. It pauses for a random time before each operation. */
    LoopingClient(
            String name,
            ShardClient client,
            int maxPauseMillis,
            Function<ShardClient, CompletableFuture<Void>> operation) {
        this.name = name;
        this.client = client;
        this.maxPauseMillis = maxPauseMillis;
        this.operation = operation;
        next();
    }

    private void next() {
        Callbacks.whenDone(
                client.pause(maxPauseMillis).thenCompose(over -> operation.apply(client)), (done, failure) -> {
                    if (failure != null) {
                        throw new AssertionError("a client has failed: " + name, failure);
                    }
                    if (successes() < limit) {
                        next();
                    }
                });
    }

    int successes() {
        return client.successes() - uncounted;
    }

    void resetCount() {
        uncounted = client.successes();
    }

    void stopAfter(int successes) {
        limit = successes;
    }

    @Override
    public String toString() {
        return name + " (" + successes() + " successes)";
    }
}
