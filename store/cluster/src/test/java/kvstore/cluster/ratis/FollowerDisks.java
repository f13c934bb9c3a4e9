package kvstore.cluster.ratis;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.util.CodeInjectionForTesting;

/** Simulates slow disks on all followers in this process, until it is closed. Heartbeats are not delayed. */
public final class FollowerDisks implements AutoCloseable {
    private static final String BEFORE_APPEND = "RaftServerImpl.appendEntries";

    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile boolean hasDelayed;

    /** Delays the acknowledgement of all further log entries. */
    public void slowDown(Duration latency) {
        slowDown("", latency);
    }

    /** Like {@link #slowDown(Duration)}, for the followers whose ID has a prefix. */
    public void slowDown(String idPrefix, Duration latency) {
        CodeInjectionForTesting.put(BEFORE_APPEND, (local, remote, more) -> {
            if (((AppendEntriesRequestProto) more[1]).getEntriesCount() == 0
                    || !local.toString().startsWith(idPrefix)) {
                return false;
            }
            hasDelayed = true;
            try {
                return closed.await(latency.toMillis(), TimeUnit.MILLISECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            }
        });
    }

    /** Returns whether any acknowledgement has been delayed. */
    public boolean hasDelayed() {
        return hasDelayed;
    }

    @Override
    public void close() {
        CodeInjectionForTesting.remove(BEFORE_APPEND);
        closed.countDown();
    }
}
