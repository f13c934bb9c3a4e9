package kvstore.net.link;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelDuplexHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelPromise;
import io.grpc.netty.shaded.io.netty.channel.PendingWriteQueue;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import java.nio.channels.ClosedChannelException;
import javax.net.ssl.SSLException;
import kvstore.net.Claim;
import org.jspecify.annotations.Nullable;

/**
 * Detects TLS on an accepted connection from its first byte, and installs the TLS handler if needed. A plaintext client
 * is served, or receives an error in its own protocol. Outgoing data is buffered until the first byte arrives.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a write fails only if the client is gone
public final class TlsAcceptor extends ChannelDuplexHandler {
    private final Encryption encryption;
    private final String[] protocols;

    // Used in the connection's network thread.
    private @Nullable PendingWriteQueue held;
    private @Nullable SslHandler tls;
    private @Nullable Claim claim;

    private TlsAcceptor(Encryption encryption, String[] protocols) {
        this.encryption = encryption;
        this.protocols = protocols;
    }

    /**
     * Adds TLS to an accepted connection.
     *
     * @param protocols the ALPN protocols, such as {@code h2}
     */
    public static void addTo(Channel accepted, Encryption encryption, String... protocols) {
        if (encryption.isOn()) {
            accepted.pipeline().addFirst(new TlsAcceptor(encryption, protocols));
        }
    }

    /** Returns the claim of a connection. Call on its network thread, after data has arrived. */
    public static Claim claimOf(Channel accepted, Encryption encryption) {
        if (!encryption.isOn()) {
            return Claim.UNCHECKED;
        }
        TlsAcceptor acceptor = accepted.pipeline().get(TlsAcceptor.class);
        return acceptor == null ? Authentication.CLOSED : acceptor.claim();
    }

    private Claim claim() {
        if (claim == null) {
            claim = tls == null
                    ? encryption.plainClaim()
                    : encryption.claimOf(tls.engine().getSession());
        }
        return claim;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        held = new PendingWriteQueue(context);
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        if (held == null) {
            context.write(message, promise);
        } else {
            held.add(message, promise);
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        PendingWriteQueue waiting = held;
        if (waiting == null) {
            context.fireChannelRead(message);
            return;
        }
        held = null;
        ByteBuf first = (ByteBuf) message;
        if (first.getByte(first.readerIndex()) == Encryption.HANDSHAKE) {
            tls = new SslHandler(encryption.serverEngine(protocols));
            context.pipeline().addFirst(tls);
        }
        waiting.removeAndWriteAll();
        context.flush();
        context.pipeline().fireChannelRead(first);
    }

    /** Fails the buffered writes first; otherwise they would keep the connection of a client that sent nothing open. */
    @Override
    public void close(ChannelHandlerContext context, ChannelPromise promise) {
        dropHeld();
        context.close(promise);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        dropHeld();
        context.fireChannelInactive();
    }

    private void dropHeld() {
        if (held != null) {
            held.removeAndFailAll(new ClosedChannelException());
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
        if (failure.getCause() instanceof SSLException refused) {
            encryption.noteFailedHandshake(context.channel().remoteAddress(), refused);
            context.close();
        } else {
            context.fireExceptionCaught(failure);
        }
    }
}
