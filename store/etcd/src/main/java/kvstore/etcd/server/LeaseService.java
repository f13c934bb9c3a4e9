package kvstore.etcd.server;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import kvstore.etcd.mvcc.KeySpan;
import kvstore.etcd.mvcc.Leases;
import kvstore.etcd.v1.Command;
import kvstore.etcd.v3.LeaseGrpc;
import kvstore.etcd.v3.LeaseKeepAliveRequest;
import kvstore.etcd.v3.LeaseKeepAliveResponse;
import kvstore.etcd.v3.LeaseRevokeResponse;
import kvstore.etcd.v3.LeaseTimeToLiveResponse;

/** The {@code Lease} service. */
final class LeaseService {
    private static final int MAX_RENEWALS_IN_FLIGHT = 64;

    private final Backend backend;

    LeaseService(Backend backend) {
        this.backend = backend;
    }

    void addTo(Dispatcher methods) {
        methods.unary(LeaseGrpc.getLeaseGrantMethod(), (request, call) -> {
            call.permissions().checkWritesAnyKey();
            return backend.grant(request, call);
        });
        methods.unary(
                LeaseGrpc.getLeaseRevokeMethod(),
                (request, call) -> backend.write(
                        call.permissions().restrict(Command.newBuilder().setRevoke(request), true),
                        LeaseRevokeResponse.parser(),
                        call));
        // Only the leader knows the group's current time, so this read goes through the log.
        methods.unary(
                LeaseGrpc.getLeaseTimeToLiveMethod(),
                (request, call) -> backend.write(
                        call.permissions().restrict(Command.newBuilder().setTimeToLive(request), false),
                        LeaseTimeToLiveResponse.parser(),
                        call));
        methods.unary(LeaseGrpc.getLeaseLeasesMethod(), (request, call) -> {
            call.checkRead(KeySpan.ALL);
            return backend.readAfterBarrier(true, call.budget(), keys -> new Leases(keys).list());
        });
        methods.add(LeaseGrpc.getLeaseKeepAliveMethod(), Renewals::new);
    }

    /** A stream of renewals. Several are in flight at once, and the responses keep the order of the requests. */
    private final class Renewals implements Call.Handler<LeaseKeepAliveRequest> {
        private final Call<LeaseKeepAliveResponse> call;
        private final Queue<CompletableFuture<LeaseKeepAliveResponse>> inFlight = new ArrayDeque<>();
        private boolean isRequested;
        private boolean isHalfClosed;

        Renewals(Call<LeaseKeepAliveResponse> call) {
            this.call = call;
        }

        @Override
        public void onRequest(LeaseKeepAliveRequest request) {
            isRequested = false;
            call.permissions().checkWritesAnyKey();
            CompletableFuture<LeaseKeepAliveResponse> renewal =
                    backend.write(Command.newBuilder().setKeepAlive(request), LeaseKeepAliveResponse.parser(), call);
            inFlight.add(renewal);
            call.when(renewal, response -> onReady());
            call.execute(this::onReady);
        }

        @Override
        public void onHalfClose() {
            isHalfClosed = true;
            onReady();
        }

        @Override
        public void onReady() {
            while (!inFlight.isEmpty() && inFlight.element().isDone()) {
                call.respond(inFlight.remove().join());
            }
            if (isHalfClosed && inFlight.isEmpty()) {
                call.finish();
            } else if (!isRequested && inFlight.size() < MAX_RENEWALS_IN_FLIGHT && call.isReady()) {
                isRequested = true;
                call.requestNext();
            }
        }
    }
}
