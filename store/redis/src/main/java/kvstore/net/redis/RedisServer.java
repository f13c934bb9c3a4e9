package kvstore.net.redis;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFutureListener;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.WriteBufferWaterMark;
import io.grpc.netty.shaded.io.netty.channel.group.ChannelGroup;
import io.grpc.netty.shaded.io.netty.channel.group.DefaultChannelGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.SocketChannel;
import io.grpc.netty.shaded.io.netty.util.concurrent.GlobalEventExecutor;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import kvstore.Limits;
import kvstore.net.Address;
import kvstore.net.Caller;
import kvstore.net.Claim;
import kvstore.net.KvServer;
import kvstore.net.Protection;
import kvstore.net.RetryingService;
import kvstore.net.StoreService;
import kvstore.net.link.TlsAcceptor;
import kvstore.net.link.Workers;
import kvstore.net.listen.ClientLimit;
import kvstore.net.listen.Listeners;
import kvstore.net.memory.Allowance;
import kvstore.net.memory.Leases;
import kvstore.net.memory.MemoryBudget;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves a {@link StoreService} over the Redis protocol, on its own or alongside a {@link KvServer}.
 *
 * <p><b>Lifecycle.</b> The server does not own the service. Close the server first.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a write fails only if the client is gone
public final class RedisServer implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(RedisServer.class);
    private static final int SECONDS_TO_DRAIN = 5;

    /**
     * With fewer threads, each finds more clients ready per poll. The remaining processors are left to the store and
     * its clients.
     */
    private static final int NETWORK_THREADS = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);

    /** Fits the largest value with its key, or many small values. */
    private static final long MAX_COMMAND_BYTES = Limits.MAX_VALUE_BYTES + (1 << 20);

    /** A reply is serialized into one buffer, whose size is an int. */
    private static final long MAX_REPLY_BYTES = 1 << 30;

    /** Sized to a machine's memory and file descriptors. An idle client uses a few kilobytes. */
    static final int MAX_CLIENTS = 20_000;

    /**
     * The state shared by all connections.
     *
     * @param detached like {@code service}, but unaffected when one connection closes
     */
    record Shared(
            StoreService service,
            StoreService detached,
            Interpreter interpreter,
            ServerInfo info,
            Leases leases,
            ClientMemory memory,
            ContendedKeys contended,
            FlushGate gate,
            ScanReadAhead readAhead,
            Executor readers,
            Claim claim) {
        Shared as(Caller caller) {
            return new Shared(
                    service.as(caller),
                    detached.as(caller),
                    interpreter,
                    info,
                    leases,
                    memory,
                    contended,
                    gate,
                    readAhead,
                    readers,
                    caller.claim());
        }

        Shared with(StoreService other) {
            return new Shared(
                    other, detached, interpreter, info, leases, memory, contended, gate, readAhead, readers, claim);
        }

        long maxReplyBytes() {
            return Math.min(MAX_REPLY_BYTES, leases.budget().limit());
        }

        long maxCommandBytes() {
            return Math.min(MAX_COMMAND_BYTES, leases.budget().maxRequestBytes());
        }
    }

    private final String host;
    private final EventLoopGroup loops;
    private final ExecutorService workers = Workers.few("kv-redis-scan");
    private final ExecutorService readers = Workers.few("kv-redis-read");
    private final ClientLimit limit = new ClientLimit(MAX_CLIENTS, "Redis' protocol");
    private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);
    private final Protection protection;
    private final Shared shared;
    private final Channel listening;

    private RedisServer(StoreService service, InetSocketAddress address, Protection protection, MemoryBudget budget)
            throws IOException {
        this.protection = protection;
        this.host = address.getHostString();
        ServerInfo info = new ServerInfo(new KeyCount(service, workers));
        StoreService guarded = guarded(service);
        boolean isSingleServer = !(service instanceof RetryingService);
        this.shared = new Shared(
                guarded,
                guarded,
                new Interpreter(commands(info, isSingleServer)),
                info,
                new Leases(budget),
                new ClientMemory(Allowance.OF_CONNECTIONS.part(budget.limit() / 2)),
                new ContendedKeys(isSingleServer),
                new FlushGate(),
                new ScanReadAhead(CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, Runnable::run)),
                readers,
                Claim.UNCHECKED);
        this.loops =
                new MultiThreadIoEventLoopGroup(NETWORK_THREADS, Workers.named("kv-redis"), NioIoHandler.newFactory());
        try {
            this.listening =
                    Listeners.forClients(address, loops, protection.encryption(), channel -> accept(channel, service));
        } catch (IOException e) {
            stopThreads();
            throw e;
        }
        listening.pipeline().addLast(new UnacceptedClients());
        info.listening(port());
    }

    /**
     * Starts a server without TLS, for clients on this machine.
     *
     * @param host the loopback name or address on which to listen, such as {@code 127.0.0.1}
     * @param port 0 for any free port
     * @throws IOException if the address cannot be used, such as a port that is in use
     */
    public static RedisServer start(StoreService service, String host, int port) throws IOException {
        return start(service, host, port, Protection.ofLoopback(host));
    }

    /** Starts a server on any host. With {@link Protection#NONE}, every client that reaches it has full access. */
    public static RedisServer start(StoreService service, String host, int port, Protection protection)
            throws IOException {
        return new RedisServer(service, Address.toListenOn(host, port), protection, MemoryBudget.OF_PROCESS);
    }

    static RedisServer start(StoreService service, String host, int port, MemoryBudget budget) throws IOException {
        return new RedisServer(service, Address.toListenOn(host, port), Protection.NONE, budget);
    }

    private CommandTable commands(ServerInfo info, boolean isSingleServer) {
        CommandTable table = new CommandTable();
        table.add(ConnectionCommands.all());
        table.add(StringCommands.all());
        table.add(SubstringCommands.all());
        table.add(KeyCommands.all());
        table.add(CopyCommands.all());
        table.add(new FlushCommands(workers).all());
        table.add(new TransactionCommands(table).all());
        table.add(new ScanCommands(workers, isSingleServer).all());
        table.add(new ServerCommands(table, info).all());
        return table;
    }

    private StoreService guarded(StoreService service) {
        return protection.guard().around(service, "redis");
    }

    private void accept(SocketChannel channel, StoreService service) {
        if (!limit.enter()) {
            ByteBuf refusal = Unpooled.copiedBuffer("-ERR max number of clients reached\r\n", US_ASCII);
            channel.writeAndFlush(refusal).addListener(ChannelFutureListener.CLOSE);
            return;
        }
        channel.closeFuture().addListener(closed -> limit.leave());
        int shareBytes = shared.leases().budget().shareBytes();
        channel.config().setWriteBufferWaterMark(new WriteBufferWaterMark(shareBytes / 4, shareBytes));
        connections.add(channel);
        CommandDecoder decoder = new CommandDecoder(Limits.MAX_VALUE_BYTES, shared.maxCommandBytes());
        MemoryBudget budget = shared.leases().budget();
        channel.config()
                .setRecvByteBufAllocator(new ReadSizes(
                        () -> budget.isInputScarce() && !decoder.reader().isInAdmittedWord()));
        // TCP does not tell a client that has gone from one that has only half-closed, so both end the retries.
        AuthState access = new AuthState(
                service instanceof RetryingService retrying
                        ? shared.with(guarded(retrying.untilClosed(channel::isInputShutdown)))
                        : shared,
                protection,
                () -> Caller.at(channel.remoteAddress(), false, TlsAcceptor.claimOf(channel, protection.encryption())));
        channel.pipeline().addLast(decoder, new ClientConnection(shared, access, channel, decoder));
    }

    /** Returns the listening address as {@code host:port}. */
    public String address() {
        return new Address(host, port()).toString();
    }

    /** Returns the number of open connections. */
    public int connections() {
        return limit.count();
    }

    public int port() {
        return ((InetSocketAddress) listening.localAddress()).getPort();
    }

    /**
     * Shuts down gracefully: stops reading commands, allows a few seconds to reply to those received, and closes all
     * connections.
     */
    @Override
    public void close() {
        listening.close().awaitUninterruptibly();
        connections.forEach(channel -> {
            ClientConnection connection = channel.pipeline().get(ClientConnection.class);
            if (connection != null) {
                channel.eventLoop().execute(connection::drain);
            }
        });
        connections.newCloseFuture().awaitUninterruptibly(SECONDS_TO_DRAIN, TimeUnit.SECONDS);
        connections.close().awaitUninterruptibly(SECONDS_TO_DRAIN, TimeUnit.SECONDS);
        stopThreads();
    }

    private void stopThreads() {
        Workers.close(workers);
        Workers.close(readers);
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(SECONDS_TO_DRAIN, TimeUnit.SECONDS);
        shared.leases().close();
    }

    /** Logs accept failures. The acceptor before it in the pipeline pauses for a second after each one. */
    private static final class UnacceptedClients extends ChannelInboundHandlerAdapter {
        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            LOG.warn(
                    "a Redis client could not connect: {}; if there are too many open files, raise the limit of the process"
                            + " (ulimit -n, or LimitNOFILE of a service)",
                    cause.getMessage());
        }
    }
}
