package kvstore.cluster.node;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Deque;
import java.util.concurrent.FutureTask;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.io.sim.SimulatedDisk;
import kvstore.net.KvServer;
import kvstore.net.ServedStore;
import kvstore.net.server.QuorumReads;
import kvstore.replication.Following;
import kvstore.replication.LeaderOptions;
import kvstore.replication.LeadingStore;
import kvstore.replication.RemoteLeader;
import kvstore.replication.ReplicationEndpoint;
import kvstore.replication.Standby;
import kvstore.sharded.ShardedStore;

/** The deployments that a contract test runs against. */
enum StoreKind {
    MAP,
    LSM,
    LEVELED,
    SERVER,
    SERVER_WITH_STANDBY,
    SHARDED_SERVERS,
    CLUSTER,
    SHARDED_CLUSTER;

    private static final Path DIRECTORY = Path.of("/data");

    /**
     * Starts the deployment and returns its store or client.
     *
     * @param shared the cluster for {@link #CLUSTER}
     * @param directory for the files of {@link #SHARDED_CLUSTER}
     * @param opened receives everything that must be closed, the last one first
     */
    KeyValueStore start(TestCluster shared, Path directory, Deque<AutoCloseable> opened) throws Exception {
        KeyValueStore store = switch (this) {
            case MAP -> open("map", options());
            case LSM -> open("lsm", options());
            case LEVELED -> open("leveled", options());
            case SERVER -> TestCluster.connect(server(opened));
            case SERVER_WITH_STANDBY -> TestCluster.connect(serverWithStandby(opened));
            case SHARDED_SERVERS -> ShardedStore.connect(server(opened) + "," + server(opened));
            case CLUSTER -> shared.client();
            case SHARDED_CLUSTER -> keep(TestCluster.sharded(directory), opened).client();
        };
        return keep(store, opened);
    }

    private static StoreOptions options() {
        return TestCluster.options().withDisk(new SimulatedDisk());
    }

    private static KeyValueStore open(String engine, StoreOptions options) throws IOException {
        return StorageEngine.named(engine).open(DIRECTORY, options);
    }

    private static String server(Deque<AutoCloseable> opened) throws IOException {
        return keep(SingleServer.in(DIRECTORY, options()), opened).address();
    }

    private static String serverWithStandby(Deque<AutoCloseable> opened) throws IOException {
        StoreOptions options = options();
        LeaderOptions synchronous = LeaderOptions.defaults().withConfirmations(1);
        LeadingStore primary =
                keep(LeadingStore.open(open("leveled", options), DIRECTORY, options, synchronous), opened);
        QuorumReads service = new QuorumReads(keep(new ServedStore(primary, "leveled"), opened), primary::confirmLead);
        ReplicationEndpoint endpoint = new ReplicationEndpoint(primary);
        KvServer server = keep(KvServer.start(service, "127.0.0.1", 0, endpoint), opened);
        opened.push(endpoint);
        follow(keep(new RemoteLeader(server.address()), opened), opened);
        return server.address();
    }

    private static void follow(RemoteLeader link, Deque<AutoCloseable> opened) throws IOException {
        StoreOptions options = options();
        Standby standby = keep(
                Standby.open(open("leveled", options), DIRECTORY, options, LeaderOptions.MIN_KEEP_BYTES, link, () -> 1),
                opened);
        standby.copy(link, entries -> {});
        Following following = new Following(standby, link);
        FutureTask<Boolean> replication = new FutureTask<>(() -> {
            following.run();
            return true;
        });
        new Thread(replication, "standby").start();
        opened.push(replication::get);
        opened.push(following);
    }

    private static <T extends Closeable> T keep(T resource, Deque<AutoCloseable> opened) {
        opened.push(resource);
        return resource;
    }
}
