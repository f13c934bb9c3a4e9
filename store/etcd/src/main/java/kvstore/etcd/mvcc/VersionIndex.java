package kvstore.etcd.mvcc;

import com.google.protobuf.ByteString;
import java.io.IOException;
import kvstore.etcd.v1.KeyVersion;

/**
 * A sparse index into the version chains, by key and revision. A read of the past takes one seek and at most {@link
 * #INTERVAL} steps along the chain, and most writes add no entry. A missing entry only makes a read slower.
 */
final class VersionIndex {
    static final int INTERVAL = 8;

    private VersionIndex() {}

    /** Call when a version is replaced. */
    static void add(MvccKeys keys, ByteString key, KeyVersion replaced) {
        if (isIndexed(keys, replaced)) {
            keys.records().put(entry(key, replaced), replaced.toByteArray());
        }
    }

    /** Call when the change that replaced a version is collected. */
    static void remove(MvccKeys keys, ByteString key, KeyVersion replaced) {
        if (isIndexed(keys, replaced)) {
            keys.records().delete(entry(key, replaced));
        }
    }

    /** Includes tombstones, whose version is 0, because a key that is often deleted never reaches the interval. */
    private static boolean isIndexed(MvccKeys keys, KeyVersion version) {
        return keys.isUpgraded() && version.getModRevision() > 0 && version.getVersion() % INTERVAL == 0;
    }

    private static byte[] entry(ByteString key, KeyVersion version) {
        return StoredKeys.index(key, version.getModRevision(), version.getPosition());
    }

    /** Returns a version from which the key's version at a revision is only a few steps back. */
    static KeyVersion seek(MvccKeys keys, ByteString key, KeyVersion head, long revision) throws IOException {
        if (!keys.isUpgraded() || head.getModRevision() - revision <= INTERVAL) {
            return head;
        }
        Records records = keys.records();
        try (Records.Scan later =
                records.open(StoredKeys.index(key, revision + 1, 0), entry(key, head), records.budget())) {
            return later.next() ? KeyVersion.parseFrom(later.value()) : head;
        }
    }
}
