package kvstore.production.users;

import kvstore.KeyRange;
import kvstore.net.Caller;
import kvstore.net.RefusedException;
import kvstore.net.StoreService;
import kvstore.net.WatchReceiver;
import kvstore.net.link.Failures;
import kvstore.net.v1.Failure;
import kvstore.net.v1.WatchReply;
import kvstore.net.v1.WatchRequest;
import org.jspecify.annotations.Nullable;

/**
 * A watch that fails, with the reason, as soon as its user loses read access to the watched keys.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class AuthorizedWatch implements WatchReceiver {
    private final UserGuard guard;
    private final Caller caller;
    private final WatchRequest request;
    private final WatchReceiver client;

    private volatile @Nullable Failure forbidden;

    AuthorizedWatch(UserGuard guard, Caller caller, WatchRequest request, WatchReceiver client) {
        this.guard = guard;
        this.caller = caller;
        this.request = request;
        this.client = client;
    }

    Source begin(StoreService service) {
        if (endIfForbidden()) {
            return NOTHING;
        }
        Source source = service.watch(request, this);
        guard.watches().add(this);
        return new Source() {
            @Override
            public void proceed() {
                source.proceed();
            }

            @Override
            public void close() {
                guard.watches().remove(AuthorizedWatch.this);
                source.close();
            }
        };
    }

    /** Fails the watch if it is no longer authorized, and returns whether it did. */
    boolean endIfForbidden() {
        Failure why = whyForbidden();
        if (why != null) {
            fail(why);
        }
        return why != null;
    }

    /** Returns the authorization failure, if any. A failure is permanent, because events may have been dropped. */
    private @Nullable Failure whyForbidden() {
        try {
            Rights rights = guard.rightsOf(caller);
            if (request.hasKey()) {
                rights.checkRead(request.getKey());
            } else {
                rights.checkRead(KeyRange.prefix(request.getPrefix().toByteArray()));
            }
        } catch (RefusedException e) {
            forbidden = Failures.of(e);
        }
        return forbidden;
    }

    @Override
    public boolean isReady() {
        return client.isReady();
    }

    /** Drops unauthorized events, but does not fail the watch here, because the sender may hold locks. */
    @Override
    public void send(WatchReply reply) {
        if (whyForbidden() == null) {
            client.send(reply);
        }
    }

    @Override
    public Runnable holdSnapshot(Runnable release) {
        return client.holdSnapshot(release);
    }

    @Override
    public void fail(Failure failure) {
        client.fail(failure);
    }
}
