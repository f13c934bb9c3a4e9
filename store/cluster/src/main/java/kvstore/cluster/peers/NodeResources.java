package kvstore.cluster.peers;

import java.io.Closeable;
import java.io.IOException;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.cluster.group.ThreadTimer;
import kvstore.cluster.group.Timer;
import kvstore.cluster.health.DiskCalls;
import kvstore.cluster.ratis.Receiver;
import kvstore.net.Address;
import kvstore.net.link.Encryption;

/**
 * Resources shared by all Raft groups of a node.
 *
 * @param receiver receives the Raft messages of all groups
 * @param forwarder forwards requests to other nodes
 * @param links carry the probes of all groups
 * @param readers threads that may block on disk I/O
 * @param room whether the disk is full
 * @param diskCalls whether the disk hangs
 * @param timer outlives the replicas, so that a request that waits on it is answered even if its replica is removed
 */
public record NodeResources(
        Receiver receiver,
        Forwarder forwarder,
        PeerLinks links,
        ExecutorService readers,
        DiskFullState room,
        DiskCalls diskCalls,
        Timer timer)
        implements Closeable {
    /**
     * Creates the resources and starts listening for Raft traffic.
     *
     * @param cluster the ID of the node's cluster
     */
    public static NodeResources listeningAt(Address forLog, UUID cluster, Encryption encryption) throws IOException {
        return listeningAt(forLog, cluster, encryption, ClusterTiming.DEFAULT);
    }

    /** Like {@link #listeningAt(Address, UUID, Encryption)}, with the given timing instead of the default. */
    public static NodeResources listeningAt(Address forLog, UUID cluster, Encryption encryption, ClusterTiming timing)
            throws IOException {
        Receiver receiver = Receiver.listen(forLog, encryption, timing);
        return new NodeResources(
                receiver,
                new Forwarder(receiver.contacts(), cluster),
                new PeerLinks(receiver.contacts()),
                Executors.newFixedThreadPool(Math.max(2, Runtime.getRuntime().availableProcessors()), work -> {
                    Thread thread = new Thread(null, work, "kvstore-read", 0, false);
                    thread.setDaemon(true);
                    return thread;
                }),
                new DiskFullState(),
                new DiskCalls(System::nanoTime),
                new ThreadTimer());
    }

    @Override
    public void close() throws IOException {
        links.monitor().close();
        forwarder.close();
        timer.close();
        readers.shutdown();
        receiver.close();
    }
}
