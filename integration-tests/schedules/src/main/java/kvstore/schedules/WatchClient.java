package kvstore.schedules;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import kvstore.net.ServedStore;
import kvstore.net.WatchReceiver;
import kvstore.net.v1.Event;
import kvstore.net.v1.Failure;
import kvstore.net.v1.WatchCursor;
import kvstore.net.v1.WatchReply;
import kvstore.net.v1.WatchRequest;
import org.jspecify.annotations.Nullable;

/**
 * Mirrors all keys through a watch that starts during the writes, stalls, and may reconnect. Every state of the mirror
 * must be a state of the store. Every put must arrive once and in order, and the mirror must converge.
 */
final class WatchClient {
    /** In Fray's virtual time, which passes quickly only while no thread can run. */
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final ServedStore server;
    private final CallHistory history;
    private final SplittableRandom random;
    private final int start;
    private WatchReceiver.Source source = WatchReceiver.NOTHING;
    private volatile boolean ready = true;

    // Guarded by this.
    private final Map<String, Value> mirror = new TreeMap<>();
    private final Set<Long> received = new TreeSet<>();
    private final List<String> violations = new ArrayList<>();
    private @Nullable WatchCursor cursor;
    private int connections;
    private long resetRevision;

    WatchClient(ServedStore server, CallHistory history, SplittableRandom random) {
        this.server = server;
        this.history = history;
        this.random = random;
        this.start = history.stamp();
    }

    /** Runs beside the writers. */
    void run() {
        connect();
        await(() -> cursor != null);
        ready = false;
        if (random.nextBoolean()) {
            source.close();
            connect();
        }
        ready = true;
        source.proceed();
    }

    /** Waits until the mirror has received all puts and equals the final contents, and closes the watch. */
    void verify(Map<String, Value> contents, Set<Long> putVersions) {
        await(() -> mirror.equals(contents)
                && putVersions.stream().allMatch(version -> version <= resetRevision || received.contains(version)));
        source.close();
    }

    private void connect() {
        WatchRequest.Builder request = WatchRequest.newBuilder().setPrefix(ByteString.EMPTY);
        int connection;
        synchronized (this) {
            connection = ++connections;
            Optional.ofNullable(cursor).ifPresent(request::setAfter);
        }
        source = server.watch(request.build(), new WatchReceiver() {
            @Override
            public boolean isReady() {
                return ready;
            }

            @Override
            public void send(WatchReply reply) {
                receive(connection, reply);
            }

            @Override
            public void fail(Failure failure) {
                receive(connection, WatchReply.newBuilder().setFailure(failure).build());
            }
        });
    }

    private synchronized void receive(int connection, WatchReply reply) {
        if (connection != connections) {
            return;
        }
        notifyAll();
        if (reply.hasFailure()) {
            violations.add(reply.getFailure().getMessage());
            return;
        }
        if (reply.getReset()) { // the few entries fit into this reply
            mirror.clear();
            resetRevision = revision(reply.getCursor());
        }
        for (Event event : reply.getEventsList()) {
            if (!reply.getReset() && (cursor == null || event.getVersion() <= revision(cursor))) {
                violations.add("version " + event.getVersion() + " is repeated or out of order");
            }
            received.add(event.getVersion());
            if (event.getKind() == Event.Kind.PUT) {
                mirror.put(
                        event.getKey().toStringUtf8(),
                        Value.decode(event.getValue().toByteArray()));
            } else {
                mirror.remove(event.getKey().toStringUtf8());
            }
        }
        cursor = reply.getCursor();
        Map<String, Value> state = new TreeMap<>(mirror);
        // An expiry event may be late, so the mirror may still have expired keys.
        history.add(
                "WATCH",
                start,
                CallHistory.Effect.read(
                        state.toString(),
                        model -> new Model(state, 0).liveAt(model.now()).equals(model.liveAt(model.now()))));
    }

    private synchronized void await(BooleanSupplier condition) {
        long began = System.nanoTime();
        while (violations.isEmpty() && !condition.getAsBoolean()) {
            if (System.nanoTime() - began > TIMEOUT_NANOS) {
                throw new AssertionError("the watch missed an event, and stays at " + mirror);
            }
            try {
                TimeUnit.NANOSECONDS.timedWait(this, TIMEOUT_NANOS);
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        }
        if (!violations.isEmpty()) {
            throw new AssertionError("the watch failed: " + violations);
        }
    }

    private static long revision(WatchCursor position) {
        return position.getRevisions(0).getRevision();
    }
}
