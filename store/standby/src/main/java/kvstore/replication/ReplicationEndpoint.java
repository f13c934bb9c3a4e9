package kvstore.replication;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.Closeable;
import java.io.IOException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import kvstore.net.link.Workers;
import kvstore.replication.v1.FetchReply;
import kvstore.replication.v1.FetchRequest;
import kvstore.replication.v1.ReplicationGrpc;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The gRPC service through which standbys long-poll a {@link LeadingStore}. Each waiting request occupies a thread. */
public final class ReplicationEndpoint extends ReplicationGrpc.ReplicationImplBase implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicationEndpoint.class);

    private static final int LONGEST_WAIT_MILLIS = 1_000;

    private final LeadingStore store;
    private final ExecutorService threads = Executors.newCachedThreadPool(Workers.named("kv-standby"));

    public ReplicationEndpoint(LeadingStore store) {
        this.store = store;
    }

    @Override
    public void fetch(FetchRequest request, StreamObserver<FetchReply> standby) {
        try {
            threads.execute(() -> answer(request, standby));
        } catch (RejectedExecutionException e) {
            standby.onError(stopping());
        }
    }

    private static RuntimeException stopping() {
        return Status.UNAVAILABLE
                .withDescription("this server is being stopped")
                .asRuntimeException();
    }

    private void answer(FetchRequest request, StreamObserver<FetchReply> standby) {
        try {
            FetchReply reply = store.fetch(request);
            long began = System.nanoTime();
            int wait = Math.min(request.getWaitMillis(), LONGEST_WAIT_MILLIS);
            boolean hasNews =
                    reply.hasRefusal() || reply.getBatchesCount() > 0 || reply.getRound() != request.getRound();
            if (wait > 0 && !hasNews) {
                store.fetches().awaitChange(request.getAfter(), reply.getRound(), wait);
                // Measured first: the standby takes the reply to include all writes up to this time.
                int waitedMillis = (int) TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began);
                reply = store.fetch(request).toBuilder()
                        .setWaitedMillis(waitedMillis)
                        .build();
            }
            standby.onNext(reply);
            standby.onCompleted();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            standby.onError(stopping());
        } catch (IOException | RuntimeException e) {
            LOG.warn("a standby's request failed", e);
            standby.onError(Status.UNAVAILABLE
                    .withDescription(e.getMessage())
                    .withCause(e)
                    .asRuntimeException());
        }
    }

    /** Interrupts waiting requests. Call this before closing the server, which would otherwise wait for them. */
    @Override
    public void close() {
        threads.shutdownNow();
    }
}
