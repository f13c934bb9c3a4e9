package kvstore.net.link;

import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.ChannelOutboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.ChannelPromise;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.io.IOException;
import java.net.SocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import kvstore.io.internal.BackgroundThreads;
import kvstore.net.Address;

/** Installs TLS on an outgoing gRPC connection, using the certificates that are current when it connects. */
@SuppressWarnings("FutureReturnValueIgnored") // results are reported through the channel's promise
final class TlsConnector extends ChannelOutboundHandlerAdapter {
    private static final Executor ASKING = BackgroundThreads.named("kv-tls");

    private final Address address;
    private final Encryption encryption;

    private TlsConnector(Address address, Encryption encryption) {
        this.address = address;
        this.encryption = encryption;
    }

    static Channel channelTo(Address address, Encryption encryption) {
        NioSocketChannel channel = new NioSocketChannel();
        if (encryption.isOn()) {
            channel.pipeline().addFirst(new TlsConnector(address, encryption));
        }
        return channel;
    }

    @Override
    public void connect(ChannelHandlerContext context, SocketAddress to, SocketAddress from, ChannelPromise promise) {
        CompletableFuture<Boolean> speaksTls = encryption.takesPlain()
                ? CompletableFuture.supplyAsync(this::speaksTls, ASKING)
                : CompletableFuture.completedFuture(true);
        speaksTls
                .thenAcceptAsync(
                        encrypts -> {
                            if (encrypts) {
                                SslHandler tls = new SslHandler(encryption.clientEngine(address, Channels.HTTP_2));
                                context.pipeline().addAfter(context.name(), null, new AfterHandshake());
                                context.pipeline().addAfter(context.name(), null, tls);
                            }
                            context.connect(to, from, promise);
                        },
                        context.executor())
                .whenComplete((begun, failure) -> {
                    if (failure != null) {
                        promise.tryFailure(failure);
                    }
                });
    }

    /**
     * Hides the connection from gRPC until the handshake completes. Once gRPC has started writing, it no longer reports
     * why a handshake failed.
     */
    private static final class AfterHandshake extends ChannelInboundHandlerAdapter {
        @Override
        public void channelActive(ChannelHandlerContext context) {}

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (!(event instanceof SslHandshakeCompletionEvent handshake)) {
                context.fireUserEventTriggered(event);
            } else if (handshake.isSuccess()) {
                context.fireChannelActive();
            } else {
                context.fireExceptionCaught(handshake.cause());
            }
        }
    }

    private boolean speaksTls() {
        try {
            return BlockingConnection.speaksTls(address, encryption);
        } catch (IOException e) {
            throw new CompletionException(e);
        }
    }
}
