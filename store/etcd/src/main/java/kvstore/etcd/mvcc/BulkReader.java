package kvstore.etcd.mvcc;

import java.io.IOException;
import kvstore.etcd.v1.KeyChange;
import kvstore.etcd.v1.KeyVersion;
import kvstore.etcd.v1.LeaseRecord;
import kvstore.etcd.v3.KeyValue;

/** Streams a whole key space without its history, in constant memory. The counterpart of {@link BulkLoader}. */
public final class BulkReader {
    private BulkReader() {}

    /** Receives versions of keys. */
    @FunctionalInterface
    public interface VersionConsumer {
        /** Receives a version. A tombstone has the version number 0. */
        void accept(KeyValue pair) throws IOException;
    }

    /** Receives leases, each with the TTL that it was granted. */
    @FunctionalInterface
    public interface LeaseConsumer {
        void accept(long id, long ttlSeconds) throws IOException;
    }

    /**
     * Reads what a compaction at the current revision keeps, in revision order: the latest version of each live key,
     * and the tombstones of that revision.
     */
    public static void versions(MvccKeys keys, VersionConsumer consumer) throws IOException {
        byte[] end = StoredKeys.change(keys.revision() + 1, 0);
        keys.records().scan(StoredKeys.first(StoredKeys.CHANGE), end, (key, stored) -> {
            KeyChange change = MvccKeys.parseChange(stored);
            KeyVersion version = change.getCurrent();
            boolean isKept = MvccKeys.isLive(version)
                    ? version.equals(keys.head(change.getKey()))
                    : version.getModRevision() == keys.revision() && !MvccKeys.isLive(keys.head(change.getKey()));
            if (isKept) {
                consumer.accept(keys.keyValue(change.getKey(), version, change.getValue()));
            }
            return true;
        });
    }

    /** Reads the latest version of each key that exists in a span, in key order. */
    public static void liveKeys(MvccKeys keys, KeySpan span, VersionConsumer consumer) throws IOException {
        keys.forEach(span, MvccKeys.LATEST, (key, version) -> {
            consumer.accept(keys.keyValue(key, version, keys.value(version)));
            return true;
        });
    }

    /** Returns whether any key exists in a span. */
    public static boolean hasAny(MvccKeys keys, KeySpan span) throws IOException {
        boolean[] found = {false};
        keys.forEach(span, MvccKeys.LATEST, (key, version) -> {
            found[0] = true;
            return false;
        });
        return found[0];
    }

    /** Reads the leases, in the unsigned order of their IDs. */
    public static void leases(MvccKeys keys, LeaseConsumer consumer) throws IOException {
        keys.records().scan(StoredKeys.first(StoredKeys.LEASE), StoredKeys.end(StoredKeys.LEASE), (key, lease) -> {
            consumer.accept(
                    StoredKeys.number(key, 0), LeaseRecord.parseFrom(lease).getTtlSeconds());
            return true;
        });
    }
}
