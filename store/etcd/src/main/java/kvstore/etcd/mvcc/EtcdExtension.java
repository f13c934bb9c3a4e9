package kvstore.etcd.mvcc;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.Reader;
import kvstore.cluster.state.Extension;
import kvstore.cluster.state.InitialRevision;
import kvstore.etcd.v1.KeyVersion;
import kvstore.net.v1.Entry;

/** Plugs the etcd key space into a cluster's first Raft group. */
public final class EtcdExtension implements Extension {
    /** Called by {@link ServiceLoader}. */
    public EtcdExtension() {}

    @Override
    public Machine open(Reader store, Map<String, ByteString> settings) throws IOException {
        return new EtcdMachine(store, settings);
    }

    @Override
    public boolean isLiveKey(byte[] key, byte[] value) throws IOException {
        return key[1] == StoredKeys.HEAD && MvccKeys.isLive(KeyVersion.parseFrom(value));
    }

    @Override
    public long liveBytes(Reader store) throws IOException {
        long bytes = 0;
        try (Cursor heads = store.scan(KeyRange.prefix(StoredKeys.first(StoredKeys.HEAD)))) {
            while (heads.next()) {
                KeyVersion version = KeyVersion.parseFrom(heads.value());
                bytes += MvccKeys.isLive(version) ? heads.key().length + (long) version.getValueBytes() : 0;
            }
        }
        return bytes;
    }

    @Override
    public boolean hasKeylessData(Reader store) throws IOException {
        try (Cursor leases = store.scan(KeyRange.prefix(StoredKeys.first(StoredKeys.LEASE)))) {
            return leases.next();
        }
    }

    /**
     * The new cluster is compacted at its first revision. Every watch of the earlier cluster is therefore canceled, and
     * caches such as Kubernetes' reload instead of keeping writes that the restore has undone.
     */
    @Override
    public long restore(Reader source, KeyValueStore target, Restore restore) throws IOException {
        MvccKeys keys = new MvccKeys(source, Budget.UNLIMITED);
        keys.adoptFormat(restore.settings());
        BulkLoader loader = new BulkLoader(target, restore.clockMillis());
        if (restore.withData()) {
            BulkReader.leases(keys, loader::addLease);
            BulkReader.liveKeys(keys, KeySpan.ALL, loader::add);
        }
        boolean isShort = keys.state().getShortRevisions();
        return loader.finish(
                isShort ? InitialRevision.shortAbove(keys.revision(), restore.time()) : restore.revision(), isShort);
    }

    @Override
    public List<Entry> opening(Reader restored, long revision, Instant time) throws IOException {
        MvccKeys keys = new MvccKeys(restored, Budget.UNLIMITED);
        boolean isShort = keys.state().getShortRevisions();
        long first = isShort ? InitialRevision.shortAbove(keys.revision(), time) : revision;
        return List.of(Entry.newBuilder()
                .setKey(ByteString.copyFrom(StoredKeys.state()))
                .setValue(BulkLoader.stateAt(first, isShort).toByteString())
                .build());
    }
}
