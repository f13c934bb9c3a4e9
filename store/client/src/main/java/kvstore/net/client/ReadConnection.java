package kvstore.net.client;

import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import org.jspecify.annotations.Nullable;

/**
 * The operations of a connection that remote snapshots and cursors use. {@code StoreConnection} implements and
 * documents them.
 */
public interface ReadConnection {
    CompletableFuture<Reply> ask(Request request);

    PageStream pages();

    String cluster();

    SnapshotLeases leases();

    <T extends @Nullable Object> CompletableFuture<T> fromAnyServer(CompletableFuture<T> answer);

    void repeat(long everyMillis, BooleanSupplier work);

    void checkNotClosedHere();
}
