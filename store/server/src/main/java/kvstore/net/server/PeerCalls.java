package kvstore.net.server;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import kvstore.net.link.Authentication;
import kvstore.net.listen.StreamControl;

/** Exempts the connections of other nodes and of standbys from the memory guard. Runs after authentication. */
public final class PeerCalls implements ServerInterceptor {
    private static final String REPLICATION_PACKAGE = "kvstore.replication.";

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        if (Authentication.caller().isNode()
                || call.getMethodDescriptor().getFullMethodName().startsWith(REPLICATION_PACKAGE)) {
            StreamControl.current().exemptConnection();
        }
        return next.startCall(call, headers);
    }
}
