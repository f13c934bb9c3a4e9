package kvstore.etcd.server;

import java.util.concurrent.CompletableFuture;
import kvstore.etcd.v3.WatchGrpc;
import kvstore.etcd.v3.WatchRequest;
import kvstore.etcd.v3.WatchResponse;
import kvstore.etcd.watch.SharedScan;
import kvstore.etcd.watch.WatchHub;
import kvstore.etcd.watch.WatchStream;
import kvstore.net.link.Callbacks;

/** The {@code Watch} service. */
final class WatchService {
    /** The interval of progress notifications, which is also what kubeadm configures for etcd. */
    private static final int PROGRESS_SECONDS = 5;

    private final Backend backend;
    private final WatchHub hub;
    private final SharedScan scan;

    WatchService(Backend backend, WatchHub hub) {
        this.backend = backend;
        this.hub = hub;
        this.scan = new SharedScan(backend, backend.scans());
    }

    void addTo(Dispatcher methods) {
        methods.add(WatchGrpc.getWatchMethod(), this::start);
    }

    private Call.Handler<WatchRequest> start(Call<WatchResponse> call) {
        WatchStream stream = new WatchStream(hub, scan, backend, backend.scans(), call);
        Callbacks.whenDone(call.ended(), (none, failure) -> stream.close());
        return new Call.Handler<>() {
            private int ticks;

            // A watch from "now" must not report a write that its client has already made through this node.
            @Override
            public void onRequest(WatchRequest request) {
                CompletableFuture<Void> readable = backend.awaitReadable(false);
                if (readable.isDone() && !readable.isCompletedExceptionally()) {
                    stream.onRequest(request); // in this turn, so that the responses to a burst share a flush
                } else {
                    call.when(readable, ready -> stream.onRequest(request));
                }
            }

            @Override
            public void onReady() {
                stream.pump();
            }

            @Override
            public void onTick() {
                stream.pump();
                if (++ticks % PROGRESS_SECONDS == 0) {
                    stream.notifyIdleWatches();
                }
            }
        };
    }
}
