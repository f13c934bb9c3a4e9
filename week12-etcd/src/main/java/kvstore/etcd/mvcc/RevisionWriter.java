package kvstore.etcd.mvcc;

import com.google.protobuf.ByteString;
import java.io.IOException;
import kvstore.etcd.v1.KeyChange;
import kvstore.etcd.v1.KeyVersion;

/** Writes the changes of one request, which all get the next revision. A request that changes nothing gets none. */
final class RevisionWriter {
    private final MvccKeys keys;
    private final Leases leases;
    private final long revision;

    private int changes;
    private long keyBytes;
    private long replacedValueBytes;

    RevisionWriter(MvccKeys keys) {
        this.keys = keys;
        this.leases = new Leases(keys);
        this.revision = keys.revision() + 1;
    }

    /** Returns the revision that the key space has if the request ends now. */
    long currentRevision() {
        return changes == 0 ? revision - 1 : revision;
    }

    /**
     * Writes a new version of a key.
     *
     * @param previous the key's head, which may be a tombstone or the default instance
     */
    void put(ByteString key, ByteString value, long lease, KeyVersion previous) throws IOException {
        KeyVersion.Builder next = nextChange().setLease(lease).setValueBytes(value.size());
        // exercise week12/put
        next.setCreateRevision(MvccKeys.isLive(previous) ? previous.getCreateRevision() : revision);
        next.setVersion(previous.getVersion() + 1);
        append(key, value, next.build(), previous);
        // exercise ends
    }

    /** Writes a tombstone for a key, given its live head. */
    void delete(ByteString key, KeyVersion previous) throws IOException {
        append(key, ByteString.EMPTY, nextChange().build(), previous);
    }

    private KeyVersion.Builder nextChange() {
        return KeyVersion.newBuilder().setModRevision(revision).setPosition(changes);
    }

    private void append(ByteString key, ByteString value, KeyVersion current, KeyVersion previous) throws IOException {
        keyBytes += key.size();
        replacedValueBytes += previous.getValueBytes();
        EtcdLimits.checkRevision(++changes, keyBytes, replacedValueBytes);
        leases.detach(key, previous);
        leases.attach(key, current);
        write(keys.records(), key, value, current, previous);
    }

    /** Writes a change, and makes it the head of its key. */
    static void write(Records records, ByteString key, ByteString value, KeyVersion current, KeyVersion previous) {
        KeyChange change = KeyChange.newBuilder()
                .setKey(key)
                .setValue(value)
                .setCurrent(current)
                .setPrevious(previous)
                .build();
        records.put(StoredKeys.change(current), change.toByteArray());
        records.put(StoredKeys.head(key), current.toByteArray());
    }

    /** Publishes the revision, if anything was changed. */
    void commit() {
        if (changes > 0) {
            keys.setState(keys.state().toBuilder().setRevision(revision).build());
        }
    }
}
