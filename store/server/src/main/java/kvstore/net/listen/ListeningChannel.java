package kvstore.net.listen;

import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioServerSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.function.Consumer;

/**
 * Enforces the connection limit of a server, because gRPC has none. Excess connections are closed
 * immediately, and the reason is logged.
 */
public final class ListeningChannel extends NioServerSocketChannel {
    private final ClientLimit limit;
    private final Consumer<Channel> onAccept;

    public ListeningChannel(ClientLimit limit, Consumer<Channel> onAccept) {
        this.onAccept = onAccept;
        this.limit = limit;
        ClosedStreamFilter.install();
    }

    @Override
    protected int doReadMessages(List<Object> accepted) throws Exception {
        SocketChannel client = javaChannel().accept();
        if (client == null) {
            return 0;
        }
        if (!limit.enter()) {
            client.close();
            return 0;
        }
        try {
            NioSocketChannel channel = new NioSocketChannel(this, client);
            var _ = channel.closeFuture().addListener(closed -> limit.leave());
            ConnectionMeter.addTo(channel);
            onAccept.accept(channel);
            accepted.add(channel);
            return 1;
        } catch (RuntimeException | Error e) {
            limit.leave();
            try (client) {
                throw e;
            }
        }
    }
}
