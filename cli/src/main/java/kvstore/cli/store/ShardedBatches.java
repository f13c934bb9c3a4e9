package kvstore.cli.store;

import java.io.IOException;
import kvstore.KeyValueStore;
import kvstore.WriteBatch;
import kvstore.explain.Trace;
import kvstore.net.KvClient;
import kvstore.net.link.Features;
import kvstore.sharded.ShardedStore;
import org.jspecify.annotations.Nullable;

/**
 * Wraps a remote store so that batches may be split across shards. Commands such as import use batches only for
 * throughput, and do not need atomicity.
 */
public final class ShardedBatches extends TransparentStore {
    private interface Writer {
        void writeEach(WriteBatch batch) throws IOException;
    }

    private final Writer writer;

    private final boolean mayHaveEtcd;

    /** @param store a set of sharded servers */
    public ShardedBatches(ShardedStore store) {
        this(store, store::writeEach, false);
    }

    /** @param store a single server, or a cluster that may be sharded */
    public ShardedBatches(KvClient store) {
        this(store, store::writeEach, store.engine().equals("cluster") && !store.hasFeature(Features.NO_ETCD));
    }

    private ShardedBatches(KeyValueStore store, Writer writer, boolean mayHaveEtcd) {
        super(store);
        this.writer = writer;
        this.mayHaveEtcd = mayHaveEtcd;
    }

    /** Returns whether the store is a cluster that has not ruled out keys of the etcd API. */
    public boolean mayHaveEtcd() {
        return mayHaveEtcd;
    }

    /** Returns the wrapped store, if it is known to have no shards. */
    public @Nullable KeyValueStore unsharded() {
        return store instanceof KvClient client
                        && (!client.engine().equals("cluster") || client.hasFeature(Features.UNSHARDED))
                ? store
                : null;
    }

    @Override
    public void write(WriteBatch batch) throws IOException {
        writer.writeEach(batch);
    }

    @Override
    public void write(WriteBatch batch, @Nullable Trace trace) throws IOException {
        writer.writeEach(batch);
    }
}
