package kvstore.sharded;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import kvstore.Entry;
import kvstore.KeyValueStore;
import kvstore.WriteBatch;
import kvstore.net.ClusterStore;
import kvstore.net.KvClient;
import kvstore.net.Login;
import kvstore.net.Update;
import org.jspecify.annotations.Nullable;

/** A shard on a remote server. It connects lazily, so a server that is down does not affect calls to other servers. */
final class ServedShard implements Shard {
    private final Server server;
    private final Login login;

    // Guarded by this.
    private @Nullable KvClient client;
    private boolean closed;

    ServedShard(Server server) {
        this(server, Login.NONE);
    }

    ServedShard(Server server, Login login) {
        this.login = login;
        this.server = server;
    }

    @Override
    public KeyValueStore store() throws IOException {
        return client();
    }

    @Override
    public ClusterStore withVersions() throws IOException {
        return client();
    }

    private synchronized KvClient client() throws IOException {
        if (closed) {
            throw new IllegalStateException("the store is closed");
        }
        if (client == null) {
            KvClient connected = KvClient.connectToShard(server.address(), login);
            if (connected.engine().equals("cluster")) {
                connected.close();
                throw new IllegalArgumentException(server.address()
                        + " is a node of a cluster, which spreads its keys by itself; leave out --sharded");
            }
            client = connected;
        }
        return client;
    }

    @Override
    public boolean write(WriteBatch batch, byte[] record) throws IOException {
        return client().writeIf(ReservedKeys.record(), record, batch);
    }

    @Override
    public boolean replaceRecord(byte @Nullable [] expected, byte[] next) throws IOException {
        return client().writeIf(ReservedKeys.record(), expected, new WriteBatch().put(ReservedKeys.record(), next));
    }

    /** A server reports its revision only in response to a write, so this deletes a key that never exists. */
    @Override
    public long revision() throws IOException {
        KvClient connected = client();
        return connected.hasTimesToLive()
                ? connected.update(new Update().delete(ReservedKeys.absent())).version()
                : 0;
    }

    @Override
    public List<byte @Nullable []> values(List<byte[]> keys) throws IOException {
        KvClient connected = client();
        List<CompletableFuture<@Nullable Entry>> answers =
                keys.stream().map(connected::findAsync).toList();
        List<byte @Nullable []> values = new ArrayList<>(keys.size());
        try {
            for (CompletableFuture<@Nullable Entry> answer : answers) {
                values.add(Batches.stored(answer.join()));
            }
        } catch (CompletionException e) {
            throw new IOException(
                    e.getCause() == null ? e.getMessage() : e.getCause().getMessage(), e);
        }
        return values;
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (client != null) {
            client.close();
        }
    }
}
