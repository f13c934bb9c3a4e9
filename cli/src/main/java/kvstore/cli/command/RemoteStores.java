package kvstore.cli.command;

import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;
import kvstore.KeyValueStore;
import kvstore.cli.store.ShardedBatches;
import kvstore.net.ClusterStore;
import kvstore.net.KvClient;
import kvstore.net.Login;
import kvstore.replication.StandbyService;
import kvstore.sharded.ServerList;
import kvstore.sharded.ShardedStore;

/** Connects to the store that {@code --connect} names: a server, a cluster, or a set of sharded servers. */
final class RemoteStores {
    private RemoteStores() {}

    /**
     * Connects for reads and writes.
     *
     * @param sharded whether the keys are partitioned across the servers; otherwise each server has all keys
     * @param note receives warnings for the user
     * @throws IllegalArgumentException if the server is one shard of a store and {@code sharded} is false
     */
    static KeyValueStore open(String servers, Login login, boolean sharded, Consumer<String> note) throws IOException {
        if (sharded) {
            return new ShardedBatches(ShardedStore.connect(servers, login));
        }
        KvClient client = connectToWhole(servers, login);
        if (client.engine().equals(StandbyService.ENGINE)) {
            note.accept("kv: " + servers + " is a standby: reads may be stale");
        }
        return new ShardedBatches(client);
    }

    /** Like {@link #open}, for versions, conditional writes and watches. */
    static ClusterStore openWithVersions(String servers, Login login, boolean sharded) throws IOException {
        return sharded ? ShardedStore.connect(servers, login) : connectToWhole(servers, login);
    }

    /** Rejects a shard at once, before the command has changed a file or opened a shell. */
    private static KvClient connectToWhole(String servers, Login login) throws IOException {
        KvClient client = KvClient.connect(servers, login);
        try {
            Optional<ServerList> all =
                    client.engine().equals("cluster") ? Optional.empty() : ShardedStore.sharing(client);
            if (all.isPresent()) {
                throw new IllegalArgumentException(hasPart(all.get()));
            }
            return client;
        } catch (IOException | RuntimeException | Error e) {
            client.close();
            throw e;
        }
    }

    private static String hasPart(ServerList all) {
        return "this server holds only one shard; use --sharded --connect " + all;
    }
}
