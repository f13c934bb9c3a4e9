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
        return sharded
                ? ofSeveral(servers, login)
                : ofOne(servers, login, note, part -> {
                    throw new IllegalArgumentException(part);
                });
    }

    /** Like {@link #open}, but allows reading a single shard, with a warning. */
    static KeyValueStore openToRead(String servers, Login login, boolean sharded, Consumer<String> note)
            throws IOException {
        return sharded ? ofSeveral(servers, login) : ofOne(servers, login, note, part -> note.accept("kv: " + part));
    }

    private static KeyValueStore ofSeveral(String servers, Login login) throws IOException {
        return new ShardedBatches(ShardedStore.connect(servers, login));
    }

    private static KeyValueStore ofOne(String address, Login login, Consumer<String> note, Consumer<String> hasPart)
            throws IOException {
        KvClient client = KvClient.connect(address, login);
        try {
            if (client.engine().equals(StandbyService.ENGINE)) {
                note.accept("kv: " + address + " is a standby: reads may be stale");
            }
            sharing(client).map(RemoteStores::hasPart).ifPresent(hasPart);
            return new ShardedBatches(client);
        } catch (IOException | RuntimeException | Error e) {
            client.close();
            throw e;
        }
    }

    /** Returns the servers of the sharded store that this server belongs to, if any. */
    private static Optional<ServerList> sharing(KvClient client) throws IOException {
        return client.engine().equals("cluster") ? Optional.empty() : ShardedStore.sharing(client);
    }

    /**
     * Connects for versions, conditional writes and watches.
     *
     * @throws IllegalArgumentException if the server is one shard of a store and {@code sharded} is false
     */
    static ClusterStore openWithVersions(String servers, Login login, boolean sharded) throws IOException {
        if (sharded) {
            return ShardedStore.connect(servers, login);
        }
        KvClient client = KvClient.connect(servers, login);
        try {
            Optional<String> part = sharing(client).map(RemoteStores::hasPart);
            if (part.isPresent()) {
                throw new IllegalArgumentException(part.get());
            }
            return client;
        } catch (IOException | RuntimeException | Error e) {
            client.close();
            throw e;
        }
    }

    private static String hasPart(ServerList all) {
        return "this server holds only one shard; for all entries, use --sharded --connect " + all;
    }
}
