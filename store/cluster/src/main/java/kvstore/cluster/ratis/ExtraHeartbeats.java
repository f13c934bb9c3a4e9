package kvstore.cluster.ratis;

import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import kvstore.io.internal.BackgroundThreads;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends heartbeats on separate connections while a follower is busy with a request, so that a slow disk does not trigger
 * an election. They are sent in the background, and their failure does not affect the {@link ReplicationStream}.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class ExtraHeartbeats {
    private static final Logger LOG = LoggerFactory.getLogger(ExtraHeartbeats.class);
    private static final Executor THREADS = BackgroundThreads.named("kvstore-heartbeat");

    private final Transport transport;
    private final AtomicBoolean inFlight = new AtomicBoolean();

    ExtraHeartbeats(Transport transport) {
        this.transport = transport;
    }

    /** Sends a heartbeat, unless the previous one is still in flight. */
    void send(AppendEntriesRequestProto heartbeat, Consumer<AppendEntriesReplyProto> listener) {
        if (inFlight.compareAndSet(false, true)) {
            THREADS.execute(() -> {
                try {
                    listener.accept(transport.appendEntries(heartbeat));
                } catch (IOException e) {
                    LOG.debug("a heartbeat has failed", e);
                } finally {
                    inFlight.set(false);
                }
            });
        }
    }
}
