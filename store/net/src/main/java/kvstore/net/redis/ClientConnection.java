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
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import kvstore.net.link.Callbacks;
import kvstore.net.link.Listeners;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes the commands of one Redis connection in order. Pipelined commands are executed as one batch
 * ({@link OptimisticBatch}), and their replies are sent together.
 *
 * <p><b>Memory.</b> If a client does not read its replies, the server first stops executing its commands and then stops
 * reading from it: see {@link RedisServer#MAX_HELD_BYTES}. That alone would deadlock a client that sends a whole
 * pipeline before it reads the first reply. So the limit on buffered commands doubles for each second in which the
 * client reads nothing, until the pipeline fits or {@link ClientMemory} disconnects the client.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a write fails only if the client is gone
final class ClientConnection extends ChannelInboundHandlerAdapter implements ClientMemory.Holder {
    private static final Logger LOG = LoggerFactory.getLogger(ClientConnection.class);

    /** The maximum number of commands in a batch. */
    private static final int MAX_TOGETHER = 256;

    private static final int TYPICAL_REPLY_BYTES = 128;
    private static final int FULL_BUFFER_BYTES = 256 << 10;

    /** Smaller changes in memory use are not reported to {@link ClientMemory}. */
    private static final int NOTABLE_BYTES = 64 << 10;

    private static final int SECONDS_TO_LEAVE = 1;

    /**
     * A client that reads no reply for this long, while its commands are not read either, is assumed to be blocked in a
     * write.
     */
    private static final int STALL_SECONDS = 1;

    private final Interpreter interpreter;
    private final ServerInfo info;
    private final ClientMemory memory;
    private final SocketChannel channel;
    private final ClientLoop loop;
    private final CommandDecoder decoder;
    private final Session session;
    private final RespWriter writer = new RespWriter();

    /** Decoded commands as lists of words, possibly followed by a {@link CommandException}. */
    private final Queue<Object> waiting = new ArrayDeque<>();

    /** The actions that are executing or prepared for execution. */
    private final List<Action> actions = new ArrayList<>();

    /** Replies that have not been sent yet. */
    private final Queue<Answer> answers = new ArrayDeque<>();

    /** The size of the commands received since the connection was last idle. */
    private long waitingBytes;

    /** Reading is suspended when {@link #waitingBytes} exceeds this limit. */
    private long maxWaitingBytes = RedisServer.MAX_HELD_BYTES;

    /** The memory use last reported. Other threads read it, and reset it when they disconnect this client. */
    private final AtomicLong heldBytes = new AtomicLong();

    /** The number of replies written to the channel. */
    private long sentReplies;

    private boolean running;
    private boolean proceeding;
    private boolean draining;
    private boolean ended;
    private boolean awaitsSending;
    private boolean stallCheckScheduled;

    ClientConnection(RedisServer.Shared shared, AuthState access, SocketChannel channel, CommandDecoder decoder) {
        this.interpreter = shared.interpreter();
        this.info = shared.info();
        this.memory = shared.memory();
        this.channel = channel;
        this.loop = new ClientLoop(channel);
        this.decoder = decoder;
        this.session = info.connected(addressOf(channel), access);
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
        waitingBytes += message instanceof CommandException ? 0 : CommandDecoder.bytes(words(message));
        if (waitingBytes > maxWaitingBytes) {
            channel.config().setAutoRead(false);
            scheduleStallCheck();
        }
    }

    private void scheduleStallCheck() {
        if (!stallCheckScheduled) {
            stallCheckScheduled = true;
            long backlog = channel.bytesBeforeWritable();
            long sent = sentReplies;
            channel.eventLoop().schedule(() -> resumeIfStalled(backlog, sent), STALL_SECONDS, TimeUnit.SECONDS);
        }
    }

    /** Resumes reading if the client has consumed no reply since the check was scheduled. */
    private void resumeIfStalled(long earlierBacklog, long earlierSentReplies) {
        stallCheckScheduled = false;
        if (!channel.isActive() || draining || ended || channel.config().isAutoRead()) {
            return;
        }
        boolean progressed = sentReplies != earlierSentReplies || channel.bytesBeforeWritable() != earlierBacklog;
        if (channel.isWritable() || progressed) {
            scheduleStallCheck();
        } else {
            maxWaitingBytes = 2 * waitingBytes;
            channel.config().setAutoRead(true);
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
        answers.clear();
        session.finish();
        info.disconnected(session);
        report(0);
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
        if (!running && waiting.isEmpty() && actions.isEmpty() && answers.isEmpty()) {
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
        sendAnswers();
        while (!running && answers.isEmpty() && channel.isWritable() && (!actions.isEmpty() || prepareSome())) {
            running = true;
            execute();
            sendAnswers();
        }
        proceeding = false;
        channel.flush();
        if (!running && actions.isEmpty() && answers.isEmpty()) {
            endOrReadOn();
        }
        reportHeld();
    }

    private void reportHeld() {
        if (!channel.isActive() || channel.isOutputShutdown()) {
            return; // The buffer sizes of a closing channel are meaningless.
        }
        long unsentBytes = channel.isWritable()
                ? RedisServer.UNSENT.high() - channel.bytesBeforeUnwritable()
                : RedisServer.UNSENT.low() + channel.bytesBeforeWritable();
        report(decoder.heldBytes() + waitingBytes + session.heldBytes() + unsentBytes);
        if (unsentBytes > NOTABLE_BYTES && !awaitsSending) {
            awaitsSending = true;
            // Report again after the flush: the client may read its replies without sending another command.
            channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(sent -> {
                awaitsSending = false;
                reportHeld();
            });
        }
    }

    private void endOrReadOn() {
        if (session.isEnding() || (draining && waiting.isEmpty())) {
            end();
        } else if (waiting.isEmpty()) {
            waitingBytes = 0;
            maxWaitingBytes = RedisServer.MAX_HELD_BYTES;
            if (!draining) {
                channel.config().setAutoRead(true);
            }
        }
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

    private void report(long bytes) {
        long now = bytes < NOTABLE_BYTES ? 0 : bytes;
        if (Math.abs(now - heldBytes.get()) >= NOTABLE_BYTES) {
            memory.changed(this, heldBytes.getAndSet(now), now);
        }
    }

    @Override
    public long heldBytes() {
        return heldBytes.get();
    }

    /**
     * Closes the connection and stops counting its memory immediately. Otherwise it would be chosen for eviction again
     * until the close completes.
     */
    @Override
    public void disconnect() {
        Listeners.abort(channel);
        memory.changed(this, heldBytes.getAndSet(0), 0);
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
        if (actions.get(0) instanceof Action.Slow slow) {
            Callbacks.whenDone(slow.work().get(), (answer, failure) -> {
                Answer told = answer == null ? RedisErrors.of(failure).answer() : answer;
                loop.run(() -> finish(List.of(told)));
            });
            return;
        }
        List<Action.OnEntries> together = new ArrayList<>(actions.size());
        for (Action action : actions) {
            together.add((Action.OnEntries) action);
        }
        OptimisticBatch.start(session.access().shared(), loop, together, this::finish);
    }

    private void finish(List<Answer> some) {
        info.executed(some.size());
        session.markActive();
        actions.subList(0, some.size()).clear();
        answers.addAll(some);
        running = false;
        proceed();
    }

    /**
     * Serializes replies only while the channel is writable, because large replies take no extra memory until they are
     * serialized.
     */
    private void sendAnswers() {
        while (!answers.isEmpty() && channel.isWritable()) {
            ByteBuf out = channel.alloc().buffer(TYPICAL_REPLY_BYTES * answers.size());
            writer.to(out);
            try {
                while (!answers.isEmpty() && out.readableBytes() < FULL_BUFFER_BYTES) {
                    answers.remove().write(writer);
                    sentReplies++;
                }
            } catch (RuntimeException | Error e) {
                out.release(); // growing the buffer may have failed
                throw e;
            }
            boolean full = out.readableBytes() >= FULL_BUFFER_BYTES;
            channel.write(out);
            if (full) {
                channel.flush();
            }
        }
    }
}
