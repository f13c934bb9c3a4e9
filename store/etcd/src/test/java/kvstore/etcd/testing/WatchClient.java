package kvstore.etcd.testing;

import io.grpc.Channel;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import java.io.Closeable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import kvstore.etcd.v3.Event;
import kvstore.etcd.v3.WatchCancelRequest;
import kvstore.etcd.v3.WatchCreateRequest;
import kvstore.etcd.v3.WatchGrpc;
import kvstore.etcd.v3.WatchProgressRequest;
import kvstore.etcd.v3.WatchRequest;
import kvstore.etcd.v3.WatchResponse;

/** One watch stream, read only on request, so that a test can also play a slow client. Not thread-safe. */
public final class WatchClient implements Closeable {
    private final BlockingClientCall<WatchRequest, WatchResponse> stream;
    private final Map<Long, List<Event>> events = new HashMap<>();
    private final Map<Long, WatchResponse> cancellations = new HashMap<>();

    WatchClient(Channel channel) {
        this.stream = WatchGrpc.newBlockingV2Stub(channel).watch();
    }

    /** Returns the response that confirms or refuses the watch. */
    public WatchResponse create(WatchCreateRequest.Builder request) throws Exception {
        stream.write(WatchRequest.newBuilder().setCreateRequest(request).build());
        return readUntil(WatchResponse::getCreated);
    }

    /** Waits until all watches have caught up, and returns that revision. etcd 3.4 responds too early. */
    public long awaitProgress() throws Exception {
        stream.write(WatchRequest.newBuilder()
                .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                .build());
        return readUntil(response -> response.getWatchId() == -1).getHeader().getRevision();
    }

    /** Waits for at least this many events of a watch, and returns all so far. */
    public List<Event> await(long id, int count) throws Exception {
        while (eventsOf(id).size() < count) {
            var _ = readUntil(any -> true);
        }
        return eventsOf(id);
    }

    public WatchResponse awaitCancellation(long id) throws Exception {
        return cancellations.containsKey(id)
                ? cancellations.get(id)
                : readUntil(response -> response.getCanceled() && response.getWatchId() == id);
    }

    public WatchResponse cancel(long id) throws Exception {
        stream.write(WatchRequest.newBuilder()
                .setCancelRequest(WatchCancelRequest.newBuilder().setWatchId(id))
                .build());
        return awaitCancellation(id);
    }

    public boolean isCanceled(long id) {
        return cancellations.containsKey(id);
    }

    /** Returns the events that have been read for a watch. */
    public List<Event> eventsOf(long id) {
        return events.computeIfAbsent(id, first -> new ArrayList<>());
    }

    private WatchResponse readUntil(Predicate<WatchResponse> isWanted)
            throws InterruptedException, TimeoutException, StatusException {
        while (true) {
            WatchResponse response = Objects.requireNonNull(stream.read(2, TimeUnit.MINUTES), "the stream has ended");
            eventsOf(response.getWatchId()).addAll(response.getEventsList());
            if (response.getCanceled()) {
                cancellations.putIfAbsent(response.getWatchId(), response);
            }
            if (isWanted.test(response)) {
                return response;
            }
        }
    }

    @Override
    public void close() {
        stream.cancel("the test is over", null);
    }
}
