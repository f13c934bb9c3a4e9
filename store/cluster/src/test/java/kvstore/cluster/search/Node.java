package kvstore.cluster.search;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import kvstore.cluster.hosting.HostedGroup;
import kvstore.cluster.members.NodeIdentity;
import kvstore.cluster.ratis.TestGroup;
import kvstore.cluster.state.StateDirectories;
import kvstore.cluster.v1.Member;
import kvstore.io.RealDisk;
import org.jspecify.annotations.Nullable;

/** A node that starts, stops and recreates its replica. Thread-safe. */
final class Node {

    private static final long CLOSE_TIMEOUT_SECONDS = 60;
    private static final int POLL_MILLIS = 10;
    private static final int MAX_FAILED_WRITE_MILLIS = 1_000;

    final Member self;
    private final ReplicaDisk files;
    private final Network network;
    private final Invariants invariants;
    private final Trace trace;
    private NodeIdentity identity;
    private volatile @Nullable Replica replica;

    Node(NodeIdentity identity, Path directory, Network network, Invariants invariants, Trace trace) {
        this.identity = identity;
        this.self = identity.self();
        this.files = new ReplicaDisk(directory, identity.group());
        this.network = network;
        this.invariants = invariants;
        this.trace = trace;
    }

    String id() {
        return self.getId();
    }

    Optional<Replica> replica() {
        return Optional.ofNullable(replica).filter(Replica::isUp);
    }

    /** Gives a first voter the state with which a shard begins. A shard's log therefore never starts at entry 0. */
    synchronized void seed() throws IOException {
        if (!identity.firstMembers().isEmpty()) {
            TestGroup.writeStore(
                    new StateDirectories(files.directory().resolve(HostedGroup.STORE), RealDisk.instance()).current(),
                    1,
                    1);
        }
    }

    synchronized void start() throws Exception {
        if (replica == null) {
            Replica started = new Replica(identity, files, network);
            replica = started;
            trace.add("start " + started);
            invariants.started(started);
            network.attach(started);
        }
    }

    synchronized void stop() throws Exception {
        Replica running = replica;
        if (running != null) {
            replica = null;
            trace.add("stop " + id());
            running.disconnect();
            Search.THREADS
                    .submit(() -> {
                        running.close();
                        return running;
                    })
                    .get(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        }
    }

    synchronized void losePower() throws Exception {
        Replica running = replica;
        if (running != null) {
            running.fsync.close();
            running.disconnect();
            ReplicaDisk.Image image = files.capture();
            long synced = running.ratis.getRaftLog().getFlushIndex();
            trace.add(id() + " loses power with entry " + synced + " synced");
            if (synced >= 0 && synced < running.member.lastIndex()) {
                trace.count(Coverage.LOSS_OF_UNSYNCED_ENTRIES);
            }
            stop();
            files.losePowerAt(image);
        }
    }

    /**
     * Fails the next write of a file with the term and the vote. Stops the replica if it gives up, which it may do only if
     * that file is the durable one.
     */
    synchronized void failVoteWrite(String file) throws Exception {
        Replica running = replica;
        if (running == null) {
            return;
        }
        long term = running.member.term();
        running.mayStop = file.equals(ReplicaDisk.DURABLE_VOTE);
        trace.add(id() + " cannot write " + file);
        try (var _ = files.failWritesOf(file)) {
            int waited = 0;
            while (running.member.isAlive() && waited < MAX_FAILED_WRITE_MILLIS && running.member.term() == term) {
                trace.runFor(POLL_MILLIS);
                waited += POLL_MILLIS;
            }
            trace.runFor(POLL_MILLIS); // Ratis changes its term first
        }
        if (running.mayStop) {
            if (!running.member.isAlive()) {
                trace.count(Coverage.STOP_AFTER_A_FAILED_WRITE);
            }
            stop(); // a write that began before the fault ended may still fail
        } else if (running.member.term() > term) {
            trace.count(Coverage.FAILED_WRITE_OF_A_TERM);
        }
    }

    /** Replaces a running replica with an empty one. */
    synchronized void recreate() throws Exception {
        if (replica().isPresent()) {
            stop();
            files.delete();
            trace.add("delete " + id());
            trace.count(Coverage.RECREATED_REPLICA);
            identity = new NodeIdentity(identity.cluster(), identity.group(), self, List.of());
            start();
        }
    }

    /** Flushes the store and purges the log, as a node does when it has enough data. */
    synchronized void compact() throws IOException {
        Replica running = replica;
        if (running != null && running.member.isAlive()) {
            running.member.use(store -> {
                store.flush();
                return store;
            });
            running.member.shortenLog();
        }
    }

    @Override
    public String toString() {
        return replica().map(Replica::toString).orElse(id() + " is down");
    }
}
