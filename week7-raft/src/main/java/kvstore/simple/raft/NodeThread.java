package kvstore.simple.raft;

import java.io.IOException;
import java.util.Locale;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import kvstore.raft.Event;
import kvstore.raft.Role;
import kvstore.raft.Status;
import kvstore.raft.store.Replica;
import org.jspecify.annotations.Nullable;

/**
 * The single-threaded event loop of a Raft node. Executes queued work in order and ticks every 10 ms.
 *
 * <p><b>Threads.</b> One thread calls {@link #run}; any thread may call the other methods.
 */
public final class NodeThread {
    /** A task to run on the node's thread. */
    @FunctionalInterface
    public interface Work {
        void on(Replica replica) throws IOException;
    }

    private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final int ENTRIES_BETWEEN_SNAPSHOTS = 1000;

    private final BlockingQueue<Work> waiting = new LinkedBlockingQueue<>();

    private volatile @Nullable String followedLeader;

    // Confined to the node's thread.
    private long nextTick = System.nanoTime();
    private boolean tickWaits;
    private boolean ends;

    /** Enqueues a task. */
    public void execute(Work work) {
        waiting.add(work);
    }

    /** Enqueues an event for the node. */
    public void submit(Event event) {
        execute(replica -> replica.step(event));
    }

    /** Returns the leader that this node follows, if any. */
    @Nullable
    String followedLeader() {
        return followedLeader;
    }

    /** Makes {@link #run} return after the work already queued. */
    public void end() {
        execute(replica -> ends = true);
    }

    /**
     * Runs the event loop until {@link #end} is called.
     *
     * @param log receives a line for each change of role, term or leader
     * @throws IOException if the disk fails. The process must then exit; on restart, the node recovers its persistent
     *     state
     */
    public void run(Replica replica, Consumer<String> log) throws IOException, InterruptedException {
        String logged = "";
        long compacted = replica.status().commit();
        while (!ends) {
            Work work = waiting.poll(Math.max(0, nextTick - System.nanoTime()), TimeUnit.NANOSECONDS);
            if (work != null) {
                work.on(replica);
            }
            if (!tickWaits && nextTick - System.nanoTime() <= 0) {
                // Queue the tick after pending messages, so that a slow disk is not mistaken for a dead leader.
                tickWaits = true;
                execute(this::tick);
            }
            Status status = replica.status();
            followedLeader = status.role() == Role.FOLLOWER ? status.leader() : null;
            String current = describe(status);
            if (!current.equals(logged)) {
                log.accept(current);
                logged = current;
            }
            long committed = status.commit();
            if (committed - compacted >= ENTRIES_BETWEEN_SNAPSHOTS) {
                replica.compact();
                compacted = committed;
            }
        }
    }

    private static String describe(Status status) {
        boolean follows = status.role() == Role.FOLLOWER && status.leader() != null;
        return status.role().name().toLowerCase(Locale.ROOT).replace('_', '-')
                + (follows ? " of " + status.leader() : "") + " in term " + status.term();
    }

    private void tick(Replica replica) throws IOException {
        replica.step(new Event.Tick());
        // Skip missed ticks; catching up would trigger premature elections.
        nextTick = System.nanoTime() + TICK_NANOS;
        tickWaits = false;
    }
}
