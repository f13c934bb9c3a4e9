package kvstore.production.users;

import com.google.protobuf.MessageOrBuilder;
import com.google.protobuf.TextFormat;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import kvstore.cluster.v1.BackUpRequest;
import kvstore.cluster.v1.ChangeSettingRequest;
import kvstore.cluster.v1.NodeGrpc;
import kvstore.cluster.v1.RestoreRequest;
import kvstore.cluster.v1.RestoreStep;
import kvstore.net.Audit;
import kvstore.net.Caller;
import kvstore.net.Claim;
import kvstore.net.link.Authentication;

/**
 * Writes an audit record when a call that changes the cluster or copies its data completes. Calls from nodes and
 * plaintext calls have no user, and are not logged.
 */
final class AuditedCalls implements ServerInterceptor {
    private static final Set<String> ONLY_LOOK = Set.of("Status", "GetSettings", "ReadIndex", "EndCut", "Confirm");

    /** With an empty request, this call only lists the members. */
    private static final String ASKS_FOR_MEMBERS = "Join";

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        Caller caller = Authentication.caller();
        String method = String.valueOf(call.getMethodDescriptor().getBareMethodName());
        if (caller.isNode()
                || caller.claim().equals(Claim.UNCHECKED)
                || !NodeGrpc.SERVICE_NAME.equals(call.getMethodDescriptor().getServiceName())
                || ONLY_LOOK.contains(method)) {
            return next.startCall(call, headers);
        }
        AtomicReference<String> asked = new AtomicReference<>("");
        AtomicBoolean isBatch = new AtomicBoolean(); // a restore sends millions, between its begin and its finish
        ServerCall<Q, A> observed = new SimpleForwardingServerCall<>(call) {
            @Override
            public void close(Status status, Metadata trailers) {
                String act = (method + " " + asked.get()).strip();
                if (!act.equals(ASKS_FOR_MEMBERS) && !isBatch.get()) {
                    Audit.act(caller, act, status.isOk() ? "done" : "failed: " + status.getDescription());
                }
                super.close(status, trailers);
            }
        };
        return new SimpleForwardingServerCallListener<>(next.startCall(observed, headers)) {
            @Override
            public void onMessage(Q request) {
                asked.set(describe(request));
                isBatch.set(request instanceof RestoreRequest restore
                        && restore.getStep().hasLoad());
                super.onMessage(request);
            }
        };
    }

    /** Omits the keys and values. */
    private static String describe(RestoreRequest request) {
        RestoreStep step = request.getStep();
        String kind = step.getKindCase().name().toLowerCase(Locale.ROOT);
        return "group " + request.getGroup() + ": " + (request.hasStep() ? kind : "read")
                + (step.hasBegin() ? " " + step.getBegin().getBackupName() : "");
    }

    /** Describes a request for the audit log. Omits setting values, which may contain password hashes. */
    private static String describe(Object request) {
        return switch (request) {
            case ChangeSettingRequest change when change.getValue().isEmpty() -> change.getName() + " (removed)";
            case ChangeSettingRequest change ->
                change.getName() + (change.getExpected().isEmpty() ? " (new)" : "");
            case BackUpRequest backUp -> "group " + backUp.getGroup();
            case RestoreRequest restore -> describe(restore);
            default -> TextFormat.printer().emittingSingleLine(true).printToString((MessageOrBuilder) request);
        };
    }
}
