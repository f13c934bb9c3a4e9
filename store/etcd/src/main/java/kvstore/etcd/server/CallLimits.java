package kvstore.etcd.server;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.util.AttributeKey;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import kvstore.base.MemoryPlan;
import kvstore.etcd.mvcc.EtcdError;
import kvstore.etcd.mvcc.RequestValidator;
import kvstore.etcd.v3.AuthenticateRequest;
import kvstore.etcd.v3.CampaignRequest;
import kvstore.etcd.v3.DeleteRangeRequest;
import kvstore.etcd.v3.ElectionGrpc;
import kvstore.etcd.v3.LeaseTimeToLiveRequest;
import kvstore.etcd.v3.LockGrpc;
import kvstore.etcd.v3.LockRequest;
import kvstore.etcd.v3.MemberListRequest;
import kvstore.etcd.v3.ProclaimRequest;
import kvstore.etcd.v3.PutRequest;
import kvstore.etcd.v3.TxnRequest;
import kvstore.net.http.ReadThrottle;
import kvstore.net.link.Callbacks;
import kvstore.net.link.LimitLog;
import kvstore.net.listen.CallQuota;
import kvstore.net.listen.StreamMonitor;
import kvstore.net.memory.Allowance;
import kvstore.net.memory.Lease;
import kvstore.net.memory.Leases;
import kvstore.net.memory.MemoryBudget;

/**
 * Admission control for calls and their requests. A request is charged to the input pool of the {@link MemoryBudget}, and
 * its connection is throttled while it has too many. A long-lived call beyond the quota is rejected instead, because it
 * could wait forever.
 *
 * <p><b>Threads.</b> A call is admitted on its own thread.
 */
final class CallLimits {
    /** The approximate heap size of a request in flight, apart from its contents. */
    private static final int REQUEST_BYTES = 2 << 10;

    /** The advance for the response of a write. It is too large for the reserve of small requests. */
    private static final int WRITE_RESPONSE_BYTES = 256 << 10;

    /** What a stream may buffer without a charge, so that many small responses share a flush. */
    private static final int BATCHED_UNSENT_BYTES = 32 << 10;

    /** The same for all further streams. It is part of {@link CallQuota#CALL_BYTES}. */
    private static final int MIN_UNSENT_BYTES = 1 << 10;

    private static final AttributeKey<Set<Write>> WAITING = AttributeKey.valueOf("kvstore.etcd.waiting-writes");

    private final Leases leases;
    private final CallQuota longLived;
    private final Allowance unsent;
    private final LimitLog log;

    CallLimits(Leases leases, Allowance connections, LimitLog log) {
        this.leases = leases;
        // A quarter is left for watches, so that one client's streams cannot lock out those of the others.
        this.longLived = new CallQuota(connections.part(connections.limit() - connections.limit() / 4));
        this.unsent = new Allowance(MemoryPlan.unsentBytes(leases.budget().limit()));
        this.log = log;
    }

    /** Returns whether a unary method waits for other clients, for any length of time. */
    static boolean awaitsOtherClients(MethodDescriptor<?, ?> method) {
        return method.equals(LockGrpc.getLockMethod()) || method.equals(ElectionGrpc.getCampaignMethod());
    }

    /** Counts a long-lived call until it ends, or throws. */
    void admitCall(MethodDescriptor<?, ?> method, Call<?> call) {
        if (method.getType().serverSendsOneMessage() && !awaitsOtherClients(method)) {
            return;
        }
        acquireQuota(call);
        limitUnsent(call);
        StreamMonitor.exemptFromLimit(call.connection(), longLived.callsOf(call.connection()));
    }

    /** A stream releases its responses' memory once it is ready, so only a limited number may be ready with more unsent. */
    private void limitUnsent(Call<?> call) {
        if (unsent.tryTake(BATCHED_UNSENT_BYTES)) {
            call.setReadyThreshold(BATCHED_UNSENT_BYTES);
            Callbacks.whenDone(call.ended(), (none, failure) -> unsent.add(-BATCHED_UNSENT_BYTES));
        } else {
            call.setReadyThreshold(MIN_UNSENT_BYTES);
        }
    }

    private void acquireQuota(Call<?> call) {
        Channel connection = call.connection();
        if (!longLived.tryAcquire(connection)) {
            log.warn(
                    "an etcd call was rejected, because too many streams and lock requests are open: client={}, open={}",
                    connection.remoteAddress(),
                    longLived.callsOf(connection));
            throw EtcdError.TOO_MANY_REQUESTS.exception();
        }
        Callbacks.whenDone(call.ended(), (none, failure) -> longLived.release(connection));
    }

    /** Accounts for the request of a unary call until that ends, and serves it now or later, on the call's thread. */
    void admitRequest(Message request, Call<?> call, Runnable serve) {
        long bytes = REQUEST_BYTES + 2L * request.getSerializedSize(); // a copy is in the log entry
        if (request instanceof LockRequest || request instanceof CampaignRequest) {
            for (long extra = bytes / CallQuota.CALL_BYTES; extra > 0; extra--) {
                acquireQuota(call); // in the budget, a request that waits for a lock could block others forever
            }
            call.passTurn();
            serve.run();
            return;
        }
        boolean isLarge = bytes >= Lease.GRANULE_BYTES;
        if (isLarge && !call.isRequestCharged()) {
            charge(call, bytes);
        }
        boolean isWrite = isWrite(request);
        boolean awaitsResponseMemory = leases.budget().isFull() && mayReturnValues(request);
        // Small requests that wait for work memory are not throttled: their own client's window updates may free it.
        if (isLarge || (isWrite && !awaitsResponseMemory) || needsNoLogin(request)) {
            ReadThrottle throttle = ReadThrottle.of(call.connection());
            throttle.add(bytes);
            Callbacks.whenDone(call.ended(), (none, failure) -> throttle.add(-bytes));
        }
        if (awaitsResponseMemory) {
            Write write = new Write(call, serve, isLarge);
            call.budget().await(WRITE_RESPONSE_BYTES, () -> call.execute(write::start));
        } else {
            serve.run();
        }
    }

    private void charge(Call<?> call, long bytes) {
        Lease input = leases.forInput(() -> {});
        input.hold(bytes);
        Callbacks.whenDone(call.ended(), (none, failure) -> input.close());
    }

    /**
     * Breaks a cycle: a connection is throttled for its waiting writes, which wait for the memory of its responses, whose
     * window updates are not read. The throttle bounds these writes.
     */
    static void startWaitingWrites(Channel connection) {
        for (Write write : List.copyOf(waitingOn(connection))) {
            write.call.releaseMemory();
            write.call.run(write::start);
        }
    }

    private static Set<Write> waitingOn(Channel connection) {
        if (connection.attr(WAITING).get() == null) {
            connection.attr(WAITING).set(new LinkedHashSet<>());
        }
        return connection.attr(WAITING).get();
    }

    /** A write that may have to wait before it is proposed. */
    private static final class Write {
        private final Call<?> call;
        private final Runnable serve;
        private boolean hasStarted;

        Write(Call<?> call, Runnable serve, boolean isThrottled) {
            this.call = call;
            this.serve = serve;
            if (isThrottled) {
                waitingOn(call.connection()).add(this);
                Callbacks.whenDone(
                        call.ended(),
                        (none, failure) -> waitingOn(call.connection()).remove(this));
            }
        }

        void start() {
            if (!hasStarted) {
                hasStarted = true;
                waitingOn(call.connection()).remove(this);
                serve.run();
            }
        }
    }

    private static boolean isWrite(Message request) {
        return switch (request) {
            case PutRequest _, DeleteRangeRequest _, ProclaimRequest _ -> true;
            case TxnRequest txn -> RequestValidator.mayWrite(txn);
            default -> false;
        };
    }

    /** Such a response comes from the log, so it can be neither sized beforehand nor dropped and read again. */
    private static boolean mayReturnValues(Message request) {
        return switch (request) {
            case PutRequest put -> put.getPrevKv();
            case DeleteRangeRequest delete -> delete.getPrevKv();
            case TxnRequest txn -> RequestValidator.mayWrite(txn);
            case LeaseTimeToLiveRequest lease -> lease.getKeys();
            default -> false;
        };
    }

    private static boolean needsNoLogin(Message request) {
        return request instanceof AuthenticateRequest || request instanceof MemberListRequest;
    }
}
