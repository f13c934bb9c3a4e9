package kvstore.net.link;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.MethodDescriptor;
import kvstore.io.internal.ProductName;
import kvstore.net.v1.StoreGrpc;

/**
 * Restores the store service's name in outgoing calls. Relocating this library also rewrites that name in the generated
 * code; see {@link ProductName}.
 */
final class ServiceNameRestorer implements ClientInterceptor {
    private static final String SERVICE = ProductName.VALUE + ".v1.Store";

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        if (SERVICE.equals(StoreGrpc.SERVICE_NAME) || !StoreGrpc.SERVICE_NAME.equals(method.getServiceName())) {
            return next.newCall(method, options);
        }
        String name = SERVICE + "/" + method.getBareMethodName();
        return next.newCall(method.toBuilder().setFullMethodName(name).build(), options);
    }
}
