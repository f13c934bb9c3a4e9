package kvstore.production.users;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import kvstore.Cursor;
import kvstore.Entry;
import kvstore.KeyRange;
import kvstore.Snapshot;
import kvstore.net.Audit;
import kvstore.net.Caller;
import kvstore.net.Claim;
import kvstore.net.RefusedException;
import kvstore.net.StoreService;
import kvstore.net.VersionedSnapshot;
import kvstore.net.WatchReceiver;
import kvstore.net.link.Failures;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.HelloRequest;
import kvstore.net.v1.ReadPoint;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.WatchRequest;
import org.jspecify.annotations.Nullable;

/**
 * Authorization decorator: rejects requests that the user has no right to make before they reach the service.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class AuthorizedService implements StoreService {
    private final StoreService service;
    private final UserGuard guard;
    private final Caller caller;

    AuthorizedService(StoreService service, UserGuard guard, Caller caller) {
        this.service = service;
        this.guard = guard;
        this.caller = caller;
    }

    /** Skips authorization for forwarded requests, which the forwarding node has already checked. */
    @Override
    public StoreService as(Caller other) {
        boolean isChecked = other.isNode() || other.claim().equals(Claim.UNCHECKED);
        return isChecked ? service.as(other) : new AuthorizedService(service.as(other), guard, other);
    }

    @Override
    public CompletableFuture<HelloReply> hello(HelloRequest request) {
        return service.hello(request);
    }

    @Override
    public void ask(List<Request> requests, Consumer<Reply> answer) {
        authorize(requests, answer, allowed -> service.ask(allowed, answer));
    }

    @Override
    public void getAtomically(List<Request> gets, Executor workers, Consumer<Reply> answer) {
        authorize(gets, answer, allowed -> service.getAtomically(allowed, workers, answer));
    }

    /** Replies to the requests that are denied or audited, and passes on the others. */
    private void authorize(List<Request> requests, Consumer<Reply> answer, Consumer<List<Request>> proceed) {
        Rights rights;
        try {
            rights = guard.rightsOf(caller);
        } catch (RefusedException e) {
            requests.forEach(request -> answer.accept(Failures.reply(request.getId(), Failures.of(e))));
            return;
        }
        List<Request> allowed = new ArrayList<>(requests.size());
        for (Request request : requests) {
            try {
                rights.check(request);
                if (request.hasFlush() || request.hasCompact()) {
                    service.ask(List.of(request), reply -> answer.accept(audited(request, reply)));
                } else {
                    allowed.add(request);
                }
            } catch (RefusedException e) {
                answer.accept(Failures.reply(request.getId(), Failures.of(e)));
            }
        }
        if (!allowed.isEmpty()) {
            proceed.accept(allowed);
        }
    }

    private Reply audited(Request request, Reply reply) {
        Audit.act(
                caller,
                request.hasFlush() ? "Flush" : "Compact",
                reply.hasFailure() ? reply.getFailure().getMessage() : "done");
        return reply;
    }

    @Override
    public CompletableFuture<Snapshot> snapshot(boolean forwarded) {
        return openIfAllowed(() -> service.snapshot(forwarded));
    }

    @Override
    public CompletableFuture<Snapshot> scanSnapshot(KeyRange range) {
        return openIfAllowed(() -> service.scanSnapshot(range));
    }

    @Override
    public CompletableFuture<Snapshot> transactionSnapshot() {
        return openIfAllowed(service::transactionSnapshot);
    }

    @Override
    public boolean isSharded() {
        return service.isSharded();
    }

    @Override
    public CompletableFuture<Snapshot> snapshotOf(String group, boolean forwarded) {
        return openIfAllowed(() -> service.snapshotOf(group, forwarded));
    }

    private CompletableFuture<Snapshot> openIfAllowed(Supplier<CompletableFuture<Snapshot>> open) {
        try {
            guard.rightsOf(caller).checkReadsAnyKey();
        } catch (RefusedException e) {
            return CompletableFuture.failedFuture(e);
        }
        return open.get().thenApply(this::authorized);
    }

    @Override
    public CompletableFuture<Boolean> clear() {
        try {
            guard.rightsOf(caller).checkAdmin();
        } catch (RefusedException e) {
            return CompletableFuture.failedFuture(e);
        }
        return service.clear();
    }

    @Override
    public WatchReceiver.Source watch(WatchRequest request, WatchReceiver client) {
        return new AuthorizedWatch(guard, caller, request, client).begin(service);
    }

    private Snapshot authorized(Snapshot snapshot) {
        Snapshot authorized = new AuthorizedSnapshot(snapshot);
        guard.snapshots().put(authorized, caller);
        return authorized;
    }

    /** Checks each read against the current rights of the user who opened the snapshot. */
    private final class AuthorizedSnapshot implements VersionedSnapshot {
        private final Snapshot snapshot;

        AuthorizedSnapshot(Snapshot snapshot) {
            this.snapshot = snapshot;
        }

        @Override
        public List<ReadPoint> readPoints() {
            return VersionedSnapshot.readPointsOf(snapshot);
        }

        @Override
        public byte @Nullable [] get(byte[] key) throws IOException {
            guard.rightsOf(caller).checkRead(ByteString.copyFrom(key));
            return snapshot.get(key);
        }

        @Override
        public @Nullable Entry find(byte[] key) throws IOException {
            guard.rightsOf(caller).checkRead(ByteString.copyFrom(key));
            return snapshot.find(key);
        }

        @Override
        public @Nullable CompletableFuture<@Nullable Entry> findRemote(byte[] key) throws IOException {
            guard.rightsOf(caller).checkRead(ByteString.copyFrom(key));
            return VersionedSnapshot.findRemote(snapshot, key);
        }

        @Override
        public Cursor scan(KeyRange range) throws IOException {
            guard.rightsOf(caller).checkRead(range);
            return snapshot.scan(range);
        }

        @Override
        public Cursor scanReverse(KeyRange range) throws IOException {
            guard.rightsOf(caller).checkRead(range);
            return snapshot.scanReverse(range);
        }

        @Override
        public void close() throws IOException {
            if (guard.snapshots().remove(this) != null) {
                snapshot.close();
            }
        }
    }
}
