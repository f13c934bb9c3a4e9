package kvstore.net.listen;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.netty.shaded.io.netty.bootstrap.ServerBootstrap;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.ChannelInitializer;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.concurrent.TimeUnit;
import kvstore.net.link.NetworkThread;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A server limited to one client, to which it sends a one-byte greeting. */
@Timeout(300)
@SuppressWarnings("NullAway.Init")
class ClientLimitTest {
    private static final int GREETING = '!';

    private EventLoopGroup loops;
    private int port;

    @BeforeEach
    void listen() {
        loops = NetworkThread.group(1, "test");
        ClientLimit limit = new ClientLimit(1, "this test");
        Channel listening = new ServerBootstrap()
                .group(loops)
                .channelFactory(() -> new ListeningChannel(limit, accepted -> {}))
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel client) {
                        client.pipeline().addLast(new Greeter());
                    }
                })
                .bind(InetAddress.getLoopbackAddress(), 0)
                .syncUninterruptibly()
                .channel();
        port = ((InetSocketAddress) listening.localAddress()).getPort();
    }

    @AfterEach
    void stop() {
        var _ = loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
    }

    private static final class Greeter extends ChannelInboundHandlerAdapter {
        @Override
        public void channelActive(ChannelHandlerContext client) {
            var _ = client.writeAndFlush(client.alloc().buffer().writeByte(GREETING));
        }
    }

    @Test
    void oneMoreThanTheLimitIsRefusedUntilAnotherHasGone() throws IOException {
        try (Socket first = connect()) {
            assertThat(first.getInputStream().read()).isEqualTo(GREETING);
            assertThat(isGreeted()).isFalse();
        }

        while (!isGreeted()) {
            // The server has not noticed yet that the first one is gone.
        }
    }

    private Socket connect() throws IOException {
        return new Socket(InetAddress.getLoopbackAddress(), port);
    }

    private boolean isGreeted() throws IOException {
        try (Socket client = connect()) {
            return client.getInputStream().read() == GREETING;
        } catch (SocketException refused) {
            return false;
        }
    }
}
