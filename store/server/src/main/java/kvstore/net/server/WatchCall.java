package kvstore.net.server;

import io.grpc.stub.ServerCallStreamObserver;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import kvstore.net.StoreService;
import kvstore.net.WatchReceiver;
import kvstore.net.link.Failures;
import kvstore.net.memory.Lease;
import kvstore.net.v1.Failure;
import kvstore.net.v1.WatchReply;
import kvstore.net.v1.WatchRequest;
import org.jspecify.annotations.Nullable;

/**
 * The server side of a watch. It serializes access to the gRPC call, and charges snapshots to the {@link ReaderBudget}
 * and unread events to the {@link StreamMemory}. Events are delayed while the memory budget is exhausted.
 */
final class WatchCall implements WatchReceiver {
    /** The approximate limit on unread bytes buffered per watch. */
    private static final int UNREAD_BYTES = 4 << 10;

    /** The estimated heap usage of the cursor over a snapshot's entries, with its readahead. */
    private static final int CURSOR_BYTES = 128 << 10;

    /** The memory that must be free again before a delayed watch continues. */
    private static final int RESUME_BYTES = 256 << 10;

    private final StreamMemory memory;
    private final Lease delay;
    private final ServerCallStreamObserver<WatchReply> client;
    private final OpenSnapshots snapshots;
    private final Consumer<WatchCall> onEnd;

    /** One for each shard whose current entries are being sent. */
    private final Set<ReaderBudget.Reader> readers = ConcurrentHashMap.newKeySet();

    // Guarded by this.
    private @Nullable Source source;
    private boolean isDelayed;
    private boolean over;

    /** @param onEnd runs once, when the watch has ended in any way */
    WatchCall(
            ServerCallStreamObserver<WatchReply> client,
            OpenSnapshots snapshots,
            StreamMemory memory,
            Consumer<WatchCall> onEnd) {
        this.memory = memory;
        this.delay = memory.lease();
        this.snapshots = snapshots;
        this.client = client;
        this.onEnd = onEnd;
        client.setOnReadyThreshold(UNREAD_BYTES);
        client.setOnReadyHandler(this::proceed);
        client.setOnCancelHandler(this::cancelled);
    }

    void start(StoreService service, WatchRequest request) {
        Source begun;
        try {
            begun = service.watch(request, this);
        } catch (IllegalArgumentException e) {
            fail(Failures.of(e));
            return;
        }
        boolean late;
        synchronized (this) {
            source = begun;
            late = over;
        }
        if (late) {
            begun.close();
        }
    }

    private void proceed() {
        Source current;
        synchronized (this) {
            current = over ? null : source;
            var _ = hasSentAll();
        }
        if (current != null) {
            current.proceed();
        }
    }

    private void cancelled() {
        end();
    }

    @Override
    public synchronized boolean isReady() {
        if (over || !hasSentAll()) {
            return false;
        }
        if (!isDelayed && !memory.isNode() && memory.budget().isFull()) {
            isDelayed = true;
            delay.await(RESUME_BYTES, () -> memory.loop().execute(this::resume));
        }
        return !isDelayed;
    }

    private void resume() {
        synchronized (this) {
            delay.hold(0);
            isDelayed = false;
        }
        proceed();
    }

    /** Returns whether gRPC has written the earlier events, and if so releases their memory. */
    private synchronized boolean hasSentAll() {
        boolean isReady = client.isReady();
        memory.blocked(!isReady);
        if (isReady) {
            memory.addReply(-memory.replyBytes());
        }
        return isReady;
    }

    @Override
    public synchronized void send(WatchReply reply) {
        if (!over) {
            memory.addReply(reply.getSerializedSize());
            client.onNext(reply);
            var _ = hasSentAll();
            readers.forEach(ReaderBudget.Reader::touch);
        }
    }

    @Override
    public Runnable holdSnapshot(Runnable release) {
        ReaderBudget.Reader reader = snapshots.openReader(CURSOR_BYTES, release);
        readers.add(reader);
        snapshots.budget().check();
        return () -> {
            readers.remove(reader);
            reader.close();
        };
    }

    @Override
    public void fail(Failure failure) {
        synchronized (this) {
            if (over) {
                return;
            }
            client.onNext(WatchReply.newBuilder().setFailure(failure).build());
            client.onCompleted();
        }
        end();
    }

    private void end() {
        Source ended;
        synchronized (this) {
            if (over) {
                return;
            }
            over = true;
            ended = source;
        }
        delay.close();
        onEnd.accept(this);
        if (ended != null) {
            ended.close();
        }
    }
}
