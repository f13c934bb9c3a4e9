package kvstore.cluster.ratis;

import java.io.IOException;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.io.internal.BackgroundThreads;
import kvstore.net.link.Callbacks;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The follower's end of a {@link ReplicationStream}. Reports that a request is still arriving or being stored, so that
 * the leader can treat silence as a broken connection. Sends nothing until the leader has subscribed.
 *
 * <p>On a slow link, heartbeats queue behind a large request. Its arriving bytes therefore count as heartbeats: the
 * follower delivers the subscription's heartbeat to itself. To Raft, that is a duplicated message.
 *
 * <p><b>Threads.</b> Confined to the connection's thread, except for the periodic report.
 */
final class ProgressReporter implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ProgressReporter.class);

    private static final long HEARTBEAT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** A third of the shortest {@link ClusterTiming#unreachableTimeout}. */
    private static final long REPORT_MILLIS = 1_000;

    private static final Set<ProgressReporter> SUBSCRIBED = ConcurrentHashMap.newKeySet();
    private static final ScheduledExecutorService TIMER = BackgroundThreads.pool("kvstore-progress", 1);

    static {
        var _ = TIMER.scheduleWithFixedDelay(
                () -> SUBSCRIBED.forEach(ProgressReporter::reportIfBusy),
                REPORT_MILLIS,
                REPORT_MILLIS,
                TimeUnit.MILLISECONDS);
    }

    private final Connection connection;
    private final Appender appender;
    private final AtomicInteger pending = new AtomicInteger();
    private @Nullable AppendEntriesRequestProto heartbeat;
    private long heartbeatNanos;

    /** Passes a request to its group, and later sends the response as a message of the given kind. */
    @FunctionalInterface
    interface Appender {
        CompletableFuture<?> append(AppendEntriesRequestProto request, MessageKind kind, Connection connection)
                throws IOException;
    }

    ProgressReporter(Connection connection, Appender appender) {
        this.connection = connection;
        this.appender = appender;
    }

    void subscribe(AppendEntriesRequestProto leadersHeartbeat) throws IOException {
        heartbeat = leadersHeartbeat;
        report();
        SUBSCRIBED.add(this);
    }

    /** Reads a message whose first byte has arrived. */
    Connection.Received receive() throws IOException {
        heartbeatNanos = System.nanoTime();
        return connection.receive(this::partArrived);
    }

    private void partArrived() throws IOException {
        if (heartbeat != null && System.nanoTime() - heartbeatNanos > HEARTBEAT_NANOS) {
            append(heartbeat, MessageKind.PROGRESS);
            heartbeatNanos = System.nanoTime();
        }
    }

    /** Passes a request to the {@link Appender}, and reports periodically until it completes. */
    void append(AppendEntriesRequestProto request, MessageKind kind) throws IOException {
        pending.incrementAndGet();
        try {
            Callbacks.whenDone(
                    appender.append(request, kind, connection), (reply, failure) -> pending.decrementAndGet());
        } catch (IOException | RuntimeException e) {
            pending.decrementAndGet();
            throw e;
        }
    }

    private void reportIfBusy() {
        try {
            if (pending.get() > 0) {
                report();
            }
        } catch (IOException | RuntimeException e) { // an uncaught exception would cancel the schedule
            LOG.debug("cannot report progress to the leader", e);
        }
    }

    private void report() throws IOException {
        connection.send(MessageKind.PROGRESS, AppendEntriesReplyProto.getDefaultInstance());
    }

    @Override
    public void close() {
        SUBSCRIBED.remove(this);
    }
}
