package kvstore.net.redis;

import com.google.protobuf.ByteString;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.ChannelFutureListener;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.socket.ChannelInputShutdownEvent;
import io.grpc.netty.shaded.io.netty.channel.socket.SocketChannel;
import io.grpc.netty.shaded.io.netty.util.NetUtil;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import kvstore.net.link.Callbacks;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes the commands of one Redis connection in order. Pipelined commands are executed as one batch
 * ({@link OptimisticBatch}), and their replies are sent together.
 *
 * <p><b>Memory.</b> If a client does not read its replies, the server first stops executing its commands and then stops
 * reading from it; see {@link ClientBuffers}.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a write fails only if the client is gone
final class ClientConnection extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(ClientConnection.class);

    /** The maximum number of commands in a batch. */
    private static final int MAX_TOGETHER = 256;

    private static final int TYPICAL_REPLY_BYTES = 128;
    private static final int FULL_BUFFER_BYTES = 256 << 10;

    private static final int SECONDS_TO_LEAVE = 1;

    private final Interpreter interpreter;
    private final ServerInfo info;
    private final ClientBuffers buffers;
    private final FlushGate gate;
    private final Runnable executeLater;
    private final SocketChannel channel;
    private final ClientLoop loop;
    private final CommandDecoder decoder;
    private final Session session;
    private final RespWriter writer = new RespWriter();

    /** Decoded commands as lists of words, possibly followed by a {@link CommandException}. */
    private final Queue<Object> waiting = new ArrayDeque<>();

    /** The actions that are executing or prepared for execution. */
    private final List<Action> actions = new ArrayList<>();

    /** The size of the commands in {@link #waiting}. */
    private long waitingBytes;

    /** The size of all complete commands that have no reply yet, and of the open transaction. */
    private long receivedBytes;

    /** The number of actions in the next batch. It falls if only some fitted, because the others were read in vain. */
    private int together = MAX_TOGETHER;

    private boolean running;
    private boolean proceeding;
    private boolean draining;
    private boolean ended;

    ClientConnection(RedisServer.Shared shared, AuthState access, SocketChannel channel, CommandDecoder decoder) {
        this.interpreter = shared.interpreter();
        this.info = shared.info();
        this.buffers = new ClientBuffers(shared, channel, this::regulateInput);
        this.channel = channel;
        this.loop = new ClientLoop(channel);
        this.gate = shared.gate();
        this.executeLater = () -> loop.runLater(this::execute);
        this.decoder = decoder;
        this.session = info.connected(addressOf(channel), access);
        decoder.afterRead(() -> {
            buffers.progressed();
            regulateInput();
        });
    }

    private static String addressOf(SocketChannel channel) {
        InetSocketAddress address = channel.remoteAddress();
        return address == null ? "gone" : NetUtil.toSocketAddressString(address);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (ended) {
            return;
        }
        waiting.add(message);
        long bytes = message instanceof CommandException ? 0 : CommandDecoder.bytes(words(message));
        waitingBytes += bytes;
        receivedBytes += bytes;
    }

    /** Charges the input, and suspends or resumes reading. */
    private void regulateInput() {
        if (!ended && channel.isActive()) {
            boolean hasCommands = !waiting.isEmpty() || !actions.isEmpty();
            boolean mayRead = buffers.mayReceive(decoder.reader(), receivedBytes, hasCommands);
            channel.config().setAutoRead(mayRead && !draining);
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        proceed();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        proceed();
    }

    /** Handles a half-close, as sent by netcat at the end of its input. The client still reads the replies. */
    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (!(event instanceof ChannelInputShutdownEvent)) {
            context.fireUserEventTriggered(event);
        } else if (!ended) {
            drain();
        } else if (channel.isOutputShutdown()) {
            channel.close();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        waiting.clear();
        session.finish();
        info.disconnected(session);
        closeBuffersIfIdle();
    }

    /** A running batch still holds its commands. */
    private void closeBuffersIfIdle() {
        if (!running && !channel.isActive()) {
            buffers.close();
        }
    }

    /** Closes the connection. I/O errors such as a reset are routine; other errors are logged. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (!(cause instanceof IOException)) {
            LOG.warn(
                    "a Redis client was disconnected after an error; please report it: client={}",
                    session.address(),
                    cause);
        }
        channel.close();
    }

    /** Replies to the commands already received, then closes the connection. */
    void drain() {
        draining = true;
        if (!running && waiting.isEmpty() && actions.isEmpty()) {
            // Close only after the last replies have been flushed.
            channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
        } else {
            channel.config().setAutoRead(false);
            proceed();
        }
    }

    /** Executes queued commands while the client keeps up with the replies. */
    private void proceed() {
        if (proceeding) {
            return; // Reentrant call: a command completed synchronously, and the loop below continues.
        }
        proceeding = true;
        while (!running && channel.isWritable() && (!actions.isEmpty() || prepareSome())) {
            running = true;
            execute();
        }
        proceeding = false;
        channel.flush();
        if (!running && actions.isEmpty() && (session.isEnding() || (draining && waiting.isEmpty()))) {
            end();
        }
        regulateInput();
    }

    /**
     * Closes the connection after the last reply, with a lingering close. Further input is discarded until the client
     * half-closes or a short timeout expires, because closing with unread input makes the client's system drop the last
     * replies.
     */
    private void end() {
        if (ended) {
            return;
        }
        ended = true;
        waiting.clear();
        channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(written -> {
            if (channel.isInputShutdown()) {
                channel.close();
                return;
            }
            channel.shutdownOutput();
            channel.config().setAutoRead(true);
            channel.eventLoop().schedule(() -> channel.close(), SECONDS_TO_LEAVE, TimeUnit.SECONDS);
        });
    }

    /** Prepares the next batch of commands. Returns {@code false} if there are none. */
    private boolean prepareSome() {
        while (!waiting.isEmpty() && actions.size() < MAX_TOGETHER && !session.isEnding()) {
            if (waiting.peek() instanceof CommandException problem) {
                waiting.remove();
                session.end();
                actions.add(Action.answer(problem.answer()));
                break;
            }
            List<ByteString> words = words(waiting.peek());
            boolean alone = interpreter.isAlone(words);
            if (alone && !actions.isEmpty()) {
                break;
            }
            waiting.remove();
            waitingBytes -= CommandDecoder.bytes(words);
            actions.add(interpreter.action(words, session));
            if (alone) {
                break;
            }
        }
        return !actions.isEmpty();
    }

    @SuppressWarnings("unchecked") // the decoder produces no other type
    private static List<ByteString> words(Object message) {
        return (List<ByteString>) message;
    }

    private void execute() {
        if (!gate.tryEnter(executeLater)) {
            return;
        }
        try {
            start();
        } catch (RuntimeException | Error e) {
            stopRunning(); // the connection is closed next, and must not keep a flush waiting
            throw e;
        }
    }

    private void stopRunning() {
        if (running) {
            running = false;
            gate.leave();
        }
    }

    private void start() {
        if (actions.get(0) instanceof Action.Slow slow) {
            Callbacks.whenDone(slow.work().get(), (answer, failure) -> {
                Answer told = answer == null ? RedisErrors.of(failure).answer() : answer;
                loop.run(() -> finish(List.of(told)));
            });
            return;
        }
        int count = Math.min(actions.size(), together);
        List<Action.OnEntries> batch = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            batch.add((Action.OnEntries) actions.get(i));
        }
        OptimisticBatch.start(session.access().shared(), loop, batch, answers -> {
            together = answers.size() < count ? answers.size() : Math.min(MAX_TOGETHER, together + together / 2 + 1);
            finish(answers);
        });
    }

    private void finish(List<Answer> some) {
        info.executed(some.size());
        session.markActive();
        actions.subList(0, some.size()).clear();
        if (actions.isEmpty()) {
            receivedBytes = waitingBytes + session.heldBytes();
        }
        stopRunning();
        closeBuffersIfIdle();
        send(some);
        proceed();
    }

    private void send(List<Answer> answers) {
        Iterator<Answer> rest = answers.iterator();
        while (rest.hasNext() && channel.isActive()) {
            ByteBuf out = channel.alloc().buffer(TYPICAL_REPLY_BYTES * answers.size());
            writer.to(out);
            try {
                while (rest.hasNext() && out.readableBytes() < FULL_BUFFER_BYTES) {
                    Answer answer = rest.next();
                    out.ensureWritable((int) answer.bytes()); // growing in steps would copy a large reply repeatedly
                    answer.write(writer);
                }
            } catch (RuntimeException | Error e) {
                out.release(); // growing the buffer may have failed
                throw e;
            }
            buffers.send(out);
        }
    }
}
