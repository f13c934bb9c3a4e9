package kvstore.cluster.peers;

import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.Closeable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import kvstore.cluster.group.MovingAverage;
import kvstore.cluster.peers.ProbeStream.Probe;
import kvstore.cluster.v1.ConfirmRequest;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeGrpc;
import kvstore.net.Address;
import kvstore.net.Login;
import kvstore.net.link.Authentication;
import kvstore.net.link.Channels;
import kvstore.net.link.ClientLoop;
import kvstore.net.link.NetworkThread;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connection over which all groups of this node probe another node. Probes that are due together share a message,
 * so that the number of messages depends on the nodes rather than on the shards.
 *
 * <p>Thread-safe.
 */
final class PeerLink implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(PeerLink.class);

    /** How long a periodic probe waits for those of the other groups. */
    private static final long BATCH_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private final Member member;
    private final Duration timeout;
    private final ClientLoop loop = ClientLoop.forForwarding();
    private final ManagedChannel channel;
    private final MovingAverage roundTrip = new MovingAverage();

    // Guarded by this.
    private List<Probe> queued = new ArrayList<>();
    private @Nullable ProbeStream stream;

    /** The status with which the last stream ended, or OK if the node has replied since. */
    private volatile Status ending = Status.OK;

    /** @param timeout the time without a reply after which the connection is replaced */
    PeerLink(Member member, Login login, Duration timeout) {
        this.timeout = timeout;
        this.member = member;
        this.channel = Channels.toNode(
                Address.parse(member.getAddress()), login, loop.eventLoop(), Authentication.asNodeTo(member.getId()));
    }

    /** Sends a probe that a read waits for, together with those that the current network thread is about to add. */
    synchronized void send(Probe probe) {
        queued.add(probe);
        NetworkThread.defer(this::flush, loop);
    }

    /** Sends a probe that nothing waits for. */
    synchronized void sendSoon(Probe probe) {
        queued.add(probe);
        if (queued.size() == 1) {
            loop.later(BATCH_DELAY_NANOS, this::flush);
        }
    }

    private synchronized void flush() {
        if (queued.isEmpty()) {
            return;
        }
        List<Probe> due = queued;
        queued = new ArrayList<>();
        if (stream != null && stream.isOpen() && stream.isStalledFor(timeout)) {
            stream.cancel();
            channel.enterIdle(); // the next call reconnects, which passes a firewall that has forgotten the connection
        }
        if (stream == null || !stream.isOpen()) {
            channel.resetConnectBackoff();
            stream = new ProbeStream(this::call, this::failed);
        }
        stream.send(due);
    }

    /** Uses the root context, or gRPC would cancel the stream together with the client call that triggered it. */
    private StreamObserver<ConfirmRequest> call(ProbeStream replies) {
        Context previous = Context.ROOT.attach();
        try {
            return NodeGrpc.newStub(channel).confirm(replies);
        } finally {
            Context.ROOT.detach(previous);
        }
    }

    private void failed(Status status) {
        if (status.getCode() == Status.Code.FAILED_PRECONDITION && ending.getCode() != status.getCode()) {
            LOG.warn("{} is not at {}: {}", member.getId(), member.getAddress(), status.getDescription());
        }
        ending = status;
    }

    /** Records a reply to a probe that was sent at the given {@link System#nanoTime}. */
    void replied(long sentNanos) {
        ending = Status.OK;
        roundTrip.add(System.nanoTime() - sentNanos);
    }

    Status ending() {
        return ending;
    }

    long roundTripNanos() {
        return roundTrip.get();
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
