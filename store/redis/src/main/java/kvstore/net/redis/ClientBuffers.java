package kvstore.net.redis;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import kvstore.net.link.Callbacks;
import kvstore.net.listen.Listeners;
import kvstore.net.memory.Lease;
import kvstore.net.resp.CommandReader;

/**
 * Charges the commands and the unread replies of one Redis connection to the memory budget, and decides when reading
 * from the client is suspended. A large word is admitted by its declared length, so waiting connections hold only their
 * last read, which {@link ReadSizes} keeps small.
 *
 * <p>Suspending would deadlock a client that sends a whole pipeline before it reads the first reply. So the allowance
 * for its commands doubles for each second in which it reads nothing, until the pipeline fits or {@link ClientMemory}
 * disconnects the client.
 *
 * <p><b>Threads.</b> Confined to the client's network thread, except for the methods of {@link ClientMemory.Holder}.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a write fails only if the client is gone
final class ClientBuffers implements ClientMemory.Holder {
    /** A large reply is written in slices, so that a slow client can be told from a stalled one. */
    private static final int SLICE_BYTES = 64 << 10;

    private final Channel channel;
    private final ClientMemory overdrafts;
    private final Runnable regulate;
    private final Runnable regulateLater;
    private final Lease input;
    private final Lease replies;
    private final int shareBytes;

    /** The input last reported to {@link #overdrafts}. Other threads reset it when they disconnect this client. */
    private final AtomicLong overdrawnBytes = new AtomicLong();

    /** The input, including the declared rest of a large word. */
    private long inputBytes;

    private long unsentBytes;

    /** The number of slices that the socket has accepted. */
    private long sentSlices;

    /** The input that a client that is blocked in a write may have, whatever the budget; 0 for other clients. */
    private long allowanceBytes;

    private boolean isStallCheckScheduled;

    /** @param regulate calls {@link #mayReceive} again */
    ClientBuffers(RedisServer.Shared shared, Channel channel, Runnable regulate) {
        this.channel = channel;
        this.overdrafts = shared.memory();
        this.regulate = regulate;
        this.regulateLater = () -> new ClientLoop(channel).runLater(regulate);
        Runnable abortLater = () -> new ClientLoop(channel).runLater(() -> Listeners.abort(channel));
        this.input = shared.leases().forInput(abortLater);
        this.replies = shared.leases().forReplies(abortLater);
        this.shareBytes = shared.leases().budget().shareBytes();
    }

    /** Records that the client has sent or read some data. */
    void progressed() {
        input.progressed();
        replies.progressed();
    }

    /**
     * Charges the input, and returns whether more may be read.
     *
     * @param partial holds the command that is arriving
     * @param completeBytes the size of the commands that have arrived
     * @param hasCommands whether complete commands are queued or running
     */
    boolean mayReceive(CommandReader partial, long completeBytes, boolean hasCommands) {
        long bytes = completeBytes + partial.heldBytes();
        int declared = partial.unadmittedBytes() < Lease.GRANULE_BYTES ? 0 : partial.unadmittedBytes();
        boolean mayBeGranted = declared > 0 && !hasCommands && bytes + declared == inputBytes;
        if (!mayBeGranted) {
            input.hold(bytes);
        }
        inputBytes = bytes + declared;
        allowanceBytes = hasCommands ? allowanceBytes : 0;
        boolean mayRead = partial.isInAdmittedWord() || admit(bytes, declared, hasCommands);
        if (mayRead && declared > 0) {
            partial.admitWord();
        }
        long overdrawn = allowanceBytes == 0 ? 0 : completeBytes + partial.heldBytes();
        if (overdrawn != overdrawnBytes.get()) {
            overdrafts.changed(this, overdrawnBytes.getAndSet(overdrawn), overdrawn);
        }
        input.awaitClient(hasCommands ? !channel.isWritable() : mayRead);
        if (!mayRead && hasCommands && !isStallCheckScheduled) {
            isStallCheckScheduled = true;
            long sent = sentSlices;
            Callbacks.later(channel.eventLoop(), TimeUnit.SECONDS.toNanos(1), () -> resumeIfStalled(sent));
        }
        return mayRead;
    }

    /** @param declared the rest of a large word, which is charged before it is read */
    private boolean admit(long bytes, int declared, boolean hasCommands) {
        if (bytes + declared < allowanceBytes) {
            input.hold(bytes + declared);
            return true;
        }
        Runnable onTurn = hasCommands ? null : regulateLater;
        if (declared == 0) {
            return input.mayReceive(onTurn) && (!hasCommands || bytes <= shareBytes);
        }
        return (!hasCommands || bytes <= shareBytes) && input.tryReceiveDeclared(bytes, declared, onTurn);
    }

    /** Raises the allowance if the client has read nothing since the check was scheduled. */
    private void resumeIfStalled(long earlierSentSlices) {
        isStallCheckScheduled = false;
        if (unsentBytes > 0 && sentSlices == earlierSentSlices) {
            allowanceBytes = 2 * inputBytes;
        }
        regulate.run();
    }

    /** Writes serialized replies, and charges them until the socket has accepted their last byte. */
    void send(ByteBuf out) {
        int bytes = out.readableBytes();
        changeUnsent(bytes);
        while (out.readableBytes() > SLICE_BYTES) {
            channel.write(out.readRetainedSlice(SLICE_BYTES)).addListener(sent -> sent(0));
        }
        channel.write(out).addListener(sent -> sent(bytes));
        if (bytes > SLICE_BYTES) {
            channel.flush();
        }
    }

    private void sent(int releasedBytes) {
        sentSlices++;
        progressed();
        changeUnsent(-releasedBytes);
    }

    private void changeUnsent(int bytes) {
        unsentBytes += bytes;
        replies.hold(unsentBytes);
        replies.awaitClient(unsentBytes >= Lease.GRANULE_BYTES);
    }

    @Override
    public long heldBytes() {
        return overdrawnBytes.get();
    }

    /**
     * Closes the connection and stops counting its commands immediately. Otherwise it would be chosen for eviction again
     * until the close completes.
     */
    @Override
    public void disconnect() {
        Listeners.abort(channel);
        overdrafts.changed(this, overdrawnBytes.getAndSet(0), 0);
    }

    /** Call once the connection is closed. */
    void close() {
        input.close();
        replies.close();
        overdrafts.changed(this, overdrawnBytes.getAndSet(0), 0);
    }
}
