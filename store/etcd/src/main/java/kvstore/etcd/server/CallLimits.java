package kvstore.etcd.server;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import kvstore.etcd.mvcc.EtcdError;
import kvstore.etcd.mvcc.RequestValidator;
import kvstore.etcd.v3.AuthenticateRequest;
import kvstore.etcd.v3.DeleteRangeRequest;
import kvstore.etcd.v3.ElectionGrpc;
import kvstore.etcd.v3.LockGrpc;
import kvstore.etcd.v3.MemberListRequest;
import kvstore.etcd.v3.PutRequest;
import kvstore.etcd.v3.TxnRequest;
import kvstore.net.link.CallQuota;
import kvstore.net.link.Callbacks;
import kvstore.net.link.LimitLog;
import kvstore.net.link.ReadThrottle;
import kvstore.net.link.StreamMonitor;

/**
 * Per-connection admission control, which keeps one client from using the {@link CallMemory} of all. A burst of short
 * calls is throttled. A long-lived call beyond the quota is rejected instead, because it could wait forever.
 *
 * <p><b>Threads.</b> A call is admitted on its own thread.
 */
final class CallLimits {
    /** The approximate heap size of a request in flight, apart from its contents. */
    private static final int REQUEST_BYTES = 2 << 10;

    private final CallQuota longLived;
    private final LimitLog log;

    CallLimits(long longLivedBytes, LimitLog log) {
        this.longLived = new CallQuota(longLivedBytes);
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
        Channel connection = call.connection();
        if (!longLived.tryAcquire(connection)) {
            log.warn(
                    "an etcd call was rejected, because too many streams and lock requests are open: client={}, open={}",
                    connection.remoteAddress(),
                    longLived.callsOf(connection));
            throw EtcdError.TOO_MANY_REQUESTS.exception();
        }
        Callbacks.whenDone(call.ended(), (none, failure) -> longLived.release(connection));
        StreamMonitor.exemptFromLimit(connection, longLived.callsOf(connection));
    }

    /** Accounts for the request of a unary call until that ends, or throws. */
    void admitRequest(Message request, Call<?> call) {
        long bytes = REQUEST_BYTES + 2L * request.getSerializedSize(); // a copy is in the log entry
        call.budget().hold(bytes);
        if (isThrottled(request)) {
            ReadThrottle throttle = ReadThrottle.of(call.connection());
            throttle.add(bytes);
            Callbacks.whenDone(call.ended(), (none, failure) -> throttle.add(-bytes));
        }
    }

    /** Excludes reads, which may wait for memory that only their own client's window updates can free. */
    private static boolean isThrottled(Message request) {
        return request instanceof PutRequest
                || request instanceof DeleteRangeRequest
                || (request instanceof TxnRequest txn && RequestValidator.mayWrite(txn))
                || request instanceof AuthenticateRequest
                || request instanceof MemberListRequest;
    }
}
