package kvstore.net.link;

import com.google.protobuf.ByteString;
import io.grpc.ClientInterceptor;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.stub.MetadataUtils;

/**
 * The gRPC header by which sharded clients and standbys declare that they expect only this server's keys. Without it,
 * one server of a sharded store rejects reads.
 */
public final class OneShard implements ServerInterceptor {
    /** The key under which a sharded server stores the server list, and the prefix of its other reserved keys. */
    public static final ByteString LIST = ByteString.copyFromUtf8("\0kv-shards");

    private static final Metadata.Key<String> HEADER =
            Metadata.Key.of("kv-one-shard", Metadata.ASCII_STRING_MARSHALLER);
    private static final Context.Key<Boolean> EXPECTED = Context.keyWithDefault("kvstore.oneShard", false);

    /** Returns an interceptor that adds the header to outgoing calls. */
    public static ClientInterceptor expected() {
        Metadata headers = new Metadata();
        headers.put(HEADER, "true");
        return MetadataUtils.newAttachHeadersInterceptor(headers);
    }

    /** Returns whether the call that the current thread is handling has the header. */
    public static boolean isExpected() {
        return EXPECTED.get();
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        return headers.containsKey(HEADER)
                ? Contexts.interceptCall(Context.current().withValue(EXPECTED, true), call, headers, next)
                : next.startCall(call, headers);
    }
}
