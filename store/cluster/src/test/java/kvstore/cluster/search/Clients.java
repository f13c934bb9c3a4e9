package kvstore.cluster.search;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import kvstore.cluster.state.Outcome;
import kvstore.net.v1.Change;
import kvstore.net.v1.Write;

/** Writes distinct keys, and checks that reads see the acknowledged ones. Thread-safe. */
final class Clients {

    private final Trace trace;
    private final AtomicLong keys = new AtomicLong();
    private final Deque<ByteString> acknowledged = new ConcurrentLinkedDeque<>();

    Clients(Trace trace) {
        this.trace = trace;
    }

    /** Completes with whether the write was acknowledged. */
    CompletableFuture<Boolean> write(Replica leader) {
        ByteString key = ByteString.copyFromUtf8("k" + keys.incrementAndGet());
        Write put = Write.newBuilder()
                .addChanges(Change.newBuilder().setKey(key).setValue(key))
                .build();
        return leader.member.write(put).handle((outcome, failure) -> {
            boolean isAcknowledged = failure == null && outcome.kind() == Outcome.Kind.DONE && leader.isUp();
            if (isAcknowledged) {
                acknowledged.add(key);
                trace.count(Coverage.ACKNOWLEDGED_WRITE);
            }
            return isAcknowledged;
        });
    }

    /** Returns whether a write is acknowledged within a second. */
    boolean commits(Replica leader) {
        return write(leader)
                .copy()
                .completeOnTimeout(false, 1, TimeUnit.SECONDS)
                .join();
    }

    void read(Replica leader) {
        ByteString key = acknowledged.getLast();
        var _ = leader.member.fresh().thenRun(() -> {
            trace.count(Coverage.LINEARIZABLE_READ);
            if (!has(leader, key) && leader.isUp()) {
                trace.violate("a read on " + leader.id + " misses the acknowledged write " + key.toStringUtf8());
            }
        });
    }

    boolean hasAllWrites(Replica replica) {
        return acknowledged.stream().allMatch(key -> has(replica, key));
    }

    private boolean has(Replica replica, ByteString key) {
        try {
            return replica.member.get(key).getValue().equals(key);
        } catch (IOException | RuntimeException e) {
            if (replica.isUp()) {
                trace.violate("a read on " + replica.id + " fails: " + e);
            }
            return false;
        }
    }
}
