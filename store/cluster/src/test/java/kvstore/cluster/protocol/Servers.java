package kvstore.cluster.protocol;

import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.cluster.node.TestCluster;
import kvstore.net.KvServer;
import kvstore.net.Moment;
import kvstore.net.ServedStore;
import kvstore.net.StoreService;
import kvstore.replication.Progress;
import kvstore.replication.StandbyService;

/** One running server of each kind. */
final class Servers {
    /** The least staleness of the standby. */
    static final Duration STANDBY_LAG = Duration.ofMinutes(1);

    private final Path directory;
    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private final Map<ServerKind, ManagedChannel> channels = new EnumMap<>(ServerKind.class);

    Servers(Path directory) {
        this.directory = directory;
    }

    /** Starts the servers. The standby reads the single server's store, so tests need not wait for replication. */
    void start() throws Exception {
        ServedStore single = store("single");
        String primary = serve(single);
        connect(ServerKind.SINGLE, primary);

        Moment freshAt = Moment.now().plusMillis(-STANDBY_LAG.toMillis());
        Progress progress = new Progress(Progress.Phase.FOLLOWING, 0, 0, 0, "", freshAt);
        connect(ServerKind.STANDBY, serve(new StandbyService(single, primary, () -> progress)));

        TestCluster cluster = own(TestCluster.started(3, directory.resolve("cluster"), TestCluster.STABLE));
        connect(ServerKind.CLUSTER, cluster.address(cluster.follower()));
        connect(
                ServerKind.SHARDED_CLUSTER,
                own(TestCluster.sharded(directory.resolve("shards"))).address("n1"));
    }

    private ServedStore store(String name) throws IOException {
        KeyValueStore store =
                own(StorageEngine.named("leveled").open(directory.resolve(name), StoreOptions.defaults()));
        return own(new ServedStore(store, "leveled"));
    }

    private String serve(StoreService service) throws IOException {
        return own(KvServer.start(service, "127.0.0.1", 0)).address();
    }

    private void connect(ServerKind kind, String address) {
        ManagedChannel channel = Grpc.newChannelBuilder(address, InsecureChannelCredentials.create())
                .build();
        resources.push(channel::shutdownNow);
        channels.put(kind, channel);
    }

    private <T extends AutoCloseable> T own(T resource) {
        resources.push(resource);
        return resource;
    }

    /** Returns a client with keys of its own. */
    TextClient client(ServerKind kind) {
        ServerKind writable = kind == ServerKind.STANDBY ? ServerKind.SINGLE : kind;
        return new TextClient(
                Objects.requireNonNull(channels.get(kind)), Objects.requireNonNull(channels.get(writable)));
    }

    void stop() throws Exception {
        while (!resources.isEmpty()) {
            resources.pop().close();
        }
    }
}
