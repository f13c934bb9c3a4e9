package kvstore.cluster.ratis;

import static kvstore.cluster.contacts.TimingOption.APPEND_TIMEOUT;

import java.io.Closeable;
import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.io.internal.BackgroundThreads;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.jspecify.annotations.Nullable;

/**
 * The leader's end of a replication connection. It distinguishes a slow follower from a connection that delivers
 * nothing, by the reports of the follower's {@link ProgressReporter}.
 *
 * <p><b>Threads.</b> Confined to the sender's thread, except for {@link #close}.
 */
final class ReplicationStream implements Closeable {
    private static final Executor WRITERS = BackgroundThreads.named("kvstore-large-append");

    private final Connection connection;
    private final ClusterTiming timing;
    private final Consumer<AppendEntriesReplyProto> heartbeatListener;

    private boolean established;

    /** When a request was last sent or answered, or a part of one has arrived. */
    private long advancedNanos;

    private long aliveNanos;
    private volatile @Nullable IOException writeFailure;

    /** The connection is open, but delivers nothing. */
    static final class StalledException extends IOException {
        private static final long serialVersionUID = 1;

        StalledException() {
            super(
                    "the connection to its Raft port delivers nothing; if the node is running, check firewalls and the MTU");
        }
    }

    /** @param heartbeatListener receives the follower's responses to the heartbeat of {@link #start} */
    ReplicationStream(
            Connection connection, ClusterTiming timing, Consumer<AppendEntriesReplyProto> heartbeatListener) {
        this.connection = connection;
        this.timing = timing;
        this.heartbeatListener = heartbeatListener;
    }

    /** Subscribes to progress reports, with a heartbeat that names no entry and therefore stays valid for the term. */
    void start(RaftRpcRequestProto header, long term) throws IOException {
        AppendEntriesRequestProto heartbeat = AppendEntriesRequestProto.newBuilder()
                .setServerRequest(header)
                .setLeaderTerm(term)
                .setInitializing(true) // otherwise it would end the initialization of a joining member
                .build();
        connection.send(MessageKind.PROGRESS, Padding.addTo(heartbeat));
    }

    /** Returns whether the follower has received the {@linkplain Padding padded} first message. */
    boolean isEstablished() {
        return established;
    }

    /**
     * Sends a request. One that exceeds the socket buffers is written in the background, so that the caller can send
     * heartbeats meanwhile. It fills the {@link AppendWindow}, so no later request overtakes it.
     */
    void send(AppendEntriesRequestProto request) throws IOException {
        if (request.getSerializedSize() <= AppendWindow.MAX_BYTES) {
            connection.send(MessageKind.APPEND, request);
        } else {
            WRITERS.execute(() -> {
                try {
                    connection.send(MessageKind.APPEND, request);
                } catch (IOException e) {
                    writeFailure = e;
                }
            });
        }
        advancedNanos = System.nanoTime();
        aliveNanos = advancedNanos;
    }

    /** Returns the next response, or null after the timeout or a progress report. */
    @Nullable
    AppendEntriesReplyProto poll(int millis) throws IOException {
        if (timing.hasElapsed(APPEND_TIMEOUT, advancedNanos)) {
            throw new IOException("no answer");
        }
        if (!connection.awaitMessage(millis)) {
            checkAlive();
            return null;
        }
        aliveNanos = System.nanoTime();
        if (!established) {
            var _ = Transport.answer(connection); // acknowledges the subscription
            established = true;
            return null;
        }
        Connection.Received message = Transport.answer(connection);
        boolean isReport = message.kind() == MessageKind.PROGRESS.code();
        if (isReport && message.content().isEmpty()) {
            return null;
        }
        advancedNanos = aliveNanos;
        AppendEntriesReplyProto reply = AppendEntriesReplyProto.parseFrom(message.input());
        if (isReport) {
            heartbeatListener.accept(reply);
            return null;
        }
        return reply;
    }

    private void checkAlive() throws IOException {
        IOException failure = writeFailure;
        if (failure != null) {
            throw failure;
        }
        if (System.nanoTime() - aliveNanos > timing.unreachableTimeout().toNanos()) {
            throw new StalledException();
        }
    }

    @Override
    public void close() throws IOException {
        connection.close();
    }
}
