package kvstore.etcd.server;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import kvstore.etcd.mvcc.CountCache;
import kvstore.etcd.mvcc.EtcdException;
import kvstore.etcd.mvcc.History;
import kvstore.etcd.mvcc.KeySpan;
import kvstore.etcd.mvcc.MvccKeys;
import kvstore.etcd.mvcc.RangeQuery;
import kvstore.etcd.v1.Command;
import kvstore.etcd.v3.CampaignResponse;
import kvstore.etcd.v3.DeleteRangeRequest;
import kvstore.etcd.v3.DeleteRangeResponse;
import kvstore.etcd.v3.ElectionGrpc;
import kvstore.etcd.v3.KeyValue;
import kvstore.etcd.v3.LeaderKey;
import kvstore.etcd.v3.LeaderRequest;
import kvstore.etcd.v3.LeaderResponse;
import kvstore.etcd.v3.LockGrpc;
import kvstore.etcd.v3.LockResponse;
import kvstore.etcd.v3.ProclaimRequest;
import kvstore.etcd.v3.ProclaimResponse;
import kvstore.etcd.v3.PutRequest;
import kvstore.etcd.v3.RangeRequest;
import kvstore.etcd.v3.RequestOp;
import kvstore.etcd.v3.ResignResponse;
import kvstore.etcd.v3.TxnRequest;
import kvstore.etcd.v3.UnlockRequest;
import kvstore.etcd.v3.UnlockResponse;
import kvstore.etcd.watch.WatchHub;
import kvstore.net.link.Callbacks;
import org.jspecify.annotations.Nullable;

/** The {@code Lock} and {@code Election} services. */
final class CoordinationService {
    private final Backend backend;
    private final WatchHub hub;
    private final Contenders contenders;

    CoordinationService(Backend backend, WatchHub hub) {
        this.backend = backend;
        this.hub = hub;
        this.contenders = new Contenders(backend, hub);
    }

    void addTo(Dispatcher methods) {
        methods.unary(
                LockGrpc.getLockMethod(),
                (request, call) -> contenders
                        .acquire(request.getName(), request.getLease(), ByteString.EMPTY, call)
                        .thenApply(won -> LockResponse.newBuilder()
                                .setHeader(won.header())
                                .setKey(won.key().getKey())
                                .build()));
        methods.unary(LockGrpc.getUnlockMethod(), this::unlock);
        methods.unary(
                ElectionGrpc.getCampaignMethod(),
                (request, call) -> contenders
                        .acquire(request.getName(), request.getLease(), request.getValue(), call)
                        .thenApply(won -> CampaignResponse.newBuilder()
                                .setHeader(won.header())
                                .setLeader(won.key())
                                .build()));
        methods.unary(ElectionGrpc.getProclaimMethod(), this::proclaim);
        methods.unary(ElectionGrpc.getLeaderMethod(), this::leader);
        methods.unary(
                ElectionGrpc.getResignMethod(),
                (request, call) -> contenders
                        .release(authorized(request.getLeader(), call), call)
                        .thenApply(done -> ResignResponse.newBuilder()
                                .setHeader(done.getHeader())
                                .build()));
        methods.add(ElectionGrpc.getObserveMethod(), Observer::new);
    }

    private CompletableFuture<UnlockResponse> unlock(UnlockRequest request, Call<?> call) {
        call.permissions().checkWrite(KeySpan.only(request.getKey()));
        Command.Builder delete = Command.newBuilder()
                .setDeleteRange(DeleteRangeRequest.newBuilder().setKey(request.getKey()));
        return backend.write(delete, DeleteRangeResponse.parser(), call)
                .thenApply(deleted -> UnlockResponse.newBuilder()
                        .setHeader(deleted.getHeader())
                        .build());
    }

    private static LeaderKey authorized(LeaderKey leader, Call<?> call) {
        if (leader.getKey().isEmpty()) {
            throw new EtcdException(Status.Code.UNKNOWN, "\"leader\" field must be provided");
        }
        call.permissions().checkWrite(KeySpan.only(leader.getKey()));
        return leader;
    }

    private CompletableFuture<ProclaimResponse> proclaim(ProclaimRequest request, Call<?> call) {
        LeaderKey leader = authorized(request.getLeader(), call);
        PutRequest.Builder put = PutRequest.newBuilder()
                .setKey(leader.getKey())
                .setValue(request.getValue())
                .setIgnoreLease(true);
        TxnRequest txn = Contenders.ifCreatedAt(leader.getKey(), leader.getRev())
                .addSuccess(RequestOp.newBuilder().setRequestPut(put))
                .build();
        return backend.txn(txn, call).thenApply(response -> {
            if (!response.getSucceeded()) {
                throw new EtcdException(Status.Code.UNKNOWN, "election: not leader");
            }
            return ProclaimResponse.newBuilder().setHeader(response.getHeader()).build();
        });
    }

    private CompletableFuture<LeaderResponse> leader(LeaderRequest request, Call<?> call) {
        KeySpan queue = Contenders.queue(request.getName());
        call.checkRead(queue);
        return backend.range(Contenders.first(queue).build(), call.budget()).thenApply(first -> {
            if (first.getKvsCount() == 0) {
                throw new EtcdException(Status.Code.UNKNOWN, "election: no leader");
            }
            return LeaderResponse.newBuilder()
                    .setHeader(first.getHeader())
                    .setKv(first.getKvs(0))
                    .build();
        });
    }

    /** Streams the current leader of an election, and then every later leader and proclamation, in order. */
    private final class Observer implements Call.Handler<LeaderRequest> {
        private final Call<LeaderResponse> call;
        private KeySpan queue = KeySpan.ALL;
        private WatchHub.@Nullable Subscription subscription;
        private KeyValue lastSent = KeyValue.getDefaultInstance();
        private boolean isDue;
        private boolean isReading;

        /** The leader, if there was one, at the revision of the next change in the queue. */
        private record Step(List<KeyValue> leader, long revision) {}

        Observer(Call<LeaderResponse> call) {
            this.call = call;
        }

        @Override
        public void onRequest(LeaderRequest request) {
            queue = Contenders.queue(request.getName());
            call.checkRead(queue);
            call.when(backend.range(Contenders.first(queue).build(), call.budget()), first -> {
                long revision = first.getHeader().getRevision();
                send(new Step(first.getKvsList(), revision));
                WatchHub.Subscription started = hub.subscribe(queue, revision + 1, () -> call.execute(this::onEvents));
                subscription = started;
                Callbacks.whenDone(call.ended(), (none, failure) -> hub.unsubscribe(started));
                onReady();
            });
        }

        private void onEvents() {
            isDue = true;
            onReady();
        }

        @Override
        public void onReady() {
            WatchHub.Subscription current = subscription;
            if (current == null || isReading || !call.isReady()) {
                return;
            }
            call.releaseMemory();
            if (!isDue) {
                return;
            }
            isDue = false;
            isReading = true;
            long from = hub.next(current);
            call.when(backend.readAfterBarrier(false, call.budget(), keys -> nextStep(keys, from)), step -> {
                isReading = false;
                send(step);
                isDue |= hub.delivered(current, step.revision);
                onReady();
            });
        }

        private Step nextStep(MvccKeys keys, long from) throws IOException {
            History.Page page = History.read(keys, queue, from, false);
            if (page.events().isEmpty()) {
                return new Step(List.of(), page.through());
            }
            long revision = Math.max(page.events().get(0).getKv().getModRevision(), keys.compactRevision());
            RangeRequest first = Contenders.first(queue).setRevision(revision).build();
            return new Step(RangeQuery.run(keys, first, new CountCache()).getKvsList(), revision);
        }

        private void send(Step step) {
            call.checkRead(queue);
            if (!step.leader.isEmpty() && !step.leader.get(0).equals(lastSent)) {
                lastSent = step.leader.get(0);
                call.respond(LeaderResponse.newBuilder()
                        .setHeader(MvccKeys.header(step.revision))
                        .setKv(lastSent)
                        .build());
            }
        }
    }
}
