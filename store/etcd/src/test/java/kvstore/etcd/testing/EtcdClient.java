package kvstore.etcd.testing;

import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServiceDescriptor;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.io.Closeable;
import java.net.URI;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import kvstore.etcd.v3.AuthGrpc;
import kvstore.etcd.v3.ClusterGrpc;
import kvstore.etcd.v3.ElectionGrpc;
import kvstore.etcd.v3.KVGrpc;
import kvstore.etcd.v3.LeaseGrpc;
import kvstore.etcd.v3.LockGrpc;
import kvstore.etcd.v3.MaintenanceGrpc;
import kvstore.etcd.v3.RangeRequest;
import kvstore.etcd.v3.RangeResponse;
import kvstore.net.Address;
import kvstore.net.Login;
import kvstore.net.link.Channels;
import kvstore.net.link.NetworkThread;

/** A client for any server of etcd's API. It selects the method by the type of the request. */
public final class EtcdClient implements Closeable {
    private static final List<ServiceDescriptor> SERVICES = List.of(
            KVGrpc.getServiceDescriptor(),
            LeaseGrpc.getServiceDescriptor(),
            LockGrpc.getServiceDescriptor(),
            ElectionGrpc.getServiceDescriptor(),
            ClusterGrpc.getServiceDescriptor(),
            MaintenanceGrpc.getServiceDescriptor(),
            AuthGrpc.getServiceDescriptor());

    private final ManagedChannel connection;
    private final Channel channel;

    private EtcdClient(ManagedChannel connection, Channel channel) {
        this.connection = connection;
        this.channel = channel;
    }

    public static EtcdClient to(String url) {
        ManagedChannel channel = Channels.toOtherProduct(addressOf(url), InsecureChannelCredentials.create());
        return new EtcdClient(channel, channel);
    }

    /** Connects with TLS. */
    public static EtcdClient to(String url, Login login) {
        ManagedChannel channel = Channels.toStore(
                addressOf(url), login, NetworkThread.ofForwarding().next());
        return new EtcdClient(channel, channel);
    }

    public static Address addressOf(String url) {
        return Address.parse(URI.create(url).getAuthority());
    }

    /** Returns a client that shares this one's connection, and adds a header to each call. */
    public EtcdClient withHeader(String name, String value) {
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER), value);
        return new EtcdClient(
                connection, ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers)));
    }

    public Channel channel() {
        return channel;
    }

    @SuppressWarnings("unchecked") // the method's request type is that of the request
    private static MethodDescriptor<Message, Message> methodFor(Message request) {
        return (MethodDescriptor<Message, Message>) SERVICES.stream()
                .flatMap(service -> service.getMethods().stream())
                .filter(method -> method.getType() != MethodDescriptor.MethodType.SERVER_STREAMING)
                .filter(method -> ((MethodDescriptor.PrototypeMarshaller<?>) method.getRequestMarshaller())
                        .getMessageClass()
                        .isInstance(request))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the default instance of the response to a request. */
    public static Message responseType(Message request) {
        return ((MethodDescriptor.PrototypeMarshaller<Message>)
                        methodFor(request).getResponseMarshaller())
                .getMessagePrototype();
    }

    /** Starts a call. Cancelling the future cancels the call. */
    public Future<Message> start(Message request) {
        return ClientCalls.futureUnaryCall(
                channel.newCall(methodFor(request), CallOptions.DEFAULT.withDeadlineAfter(5, TimeUnit.MINUTES)),
                request);
    }

    /** Makes a call, and gives up at a deadline. */
    public Message callWithin(long millis, Message.Builder builder) {
        Message request = builder.build();
        return ClientCalls.blockingUnaryCall(
                channel,
                methodFor(request),
                CallOptions.DEFAULT.withDeadlineAfter(millis, TimeUnit.MILLISECONDS),
                request);
    }

    /** Makes the calls one after the other, and returns the last response. */
    public Message call(Message.Builder first, Message.Builder... more) {
        Message response = callWithin(TimeUnit.MINUTES.toMillis(5), first);
        for (Message.Builder next : more) {
            response = call(next);
        }
        return response;
    }

    public RangeResponse range(RangeRequest.Builder request) {
        return (RangeResponse) call(request);
    }

    public WatchClient watches() {
        return new WatchClient(channel);
    }

    @Override
    public void close() {
        connection.shutdownNow();
    }
}
