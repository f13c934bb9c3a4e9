package kvstore.etcd.mvcc;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import kvstore.etcd.v1.KeyChange;
import kvstore.etcd.v1.KeyVersion;
import kvstore.etcd.v1.PendingDeletion;

/** Writes the changes of one request, which all get the next revision. A request that changes nothing gets none. */
final class RevisionWriter {
    private final MvccKeys keys;
    private final Leases leases;
    private final long revision;
    private final List<PendingDeletion> pending = new ArrayList<>();

    /** The position of the next change. Unlike {@link #changes}, it includes the keys of large deletions. */
    private int position;

    private int changes;
    private long keyBytes;
    private long replacedValueBytes;

    RevisionWriter(MvccKeys keys) {
        this(keys, 0);
    }

    /** Continues a pending revision. */
    RevisionWriter(MvccKeys keys, int position) {
        this.position = position;
        this.keys = keys;
        this.leases = new Leases(keys);
        this.revision = keys.revision() + 1;
    }

    /** Returns the revision that the key space has if the request ends now. */
    long currentRevision() {
        return position == 0 ? revision - 1 : revision;
    }

    int position() {
        return position;
    }

    /**
     * Writes a new version of a key.
     *
     * @param previous the key's head, which may be a tombstone or the default instance
     */
    void put(ByteString key, ByteString value, long lease, KeyVersion previous) throws IOException {
        KeyVersion.Builder next = nextChange().setLease(lease).setValueBytes(value.size());
        next.setCreateRevision(MvccKeys.isLive(previous) ? previous.getCreateRevision() : revision);
        next.setVersion(previous.getVersion() + 1);
        append(key, value, next.build(), previous);
    }

    /** Writes a tombstone for a key, given its live head. */
    void delete(ByteString key, KeyVersion previous) throws IOException {
        append(key, ByteString.EMPTY, nextChange().build(), previous);
    }

    /** Returns whether further changes would make this revision more than one log entry should write. */
    boolean exceedsStep(int moreKeys, long moreKeyBytes) {
        return Heads.exceedsStep((long) changes + moreKeys, keyBytes + moreKeyBytes);
    }

    /** Leaves a range to {@link LargeDeletions}, and returns the number of its keys. They stay live for this request. */
    long deleteLater(KeySpan span) throws IOException {
        long count = LargeDeletions.count(keys, span);
        if (position + count > Integer.MAX_VALUE - EtcdLimits.MAX_REVISION_KEYS) {
            throw EtcdError.TOO_LARGE.exception();
        }
        pending.add(PendingDeletion.newBuilder()
                .setKey(span.key())
                .setRangeEnd(span.end())
                .setPosition(position)
                .build());
        position += (int) count;
        return count;
    }

    private KeyVersion.Builder nextChange() {
        return KeyVersion.newBuilder().setModRevision(revision).setPosition(position);
    }

    private void append(ByteString key, ByteString value, KeyVersion current, KeyVersion previous) throws IOException {
        keyBytes += key.size();
        replacedValueBytes += previous.getValueBytes();
        EtcdLimits.checkRevision(++changes, keyBytes, keys.isUpgraded() ? 0 : replacedValueBytes);
        position++;
        leases.detach(key, previous);
        leases.attach(key, current);
        write(keys, key, value, current, previous);
    }

    /** Writes a change, and makes it the head of its key. */
    static void write(MvccKeys keys, ByteString key, ByteString value, KeyVersion current, KeyVersion previous) {
        KeyChange change = KeyChange.newBuilder()
                .setKey(key)
                .setValue(value)
                .setCurrent(current)
                .setPrevious(previous)
                .build();
        keys.records().put(StoredKeys.change(current), change.toByteArray());
        keys.setHead(key, current, previous);
        VersionIndex.add(keys, key, previous);
    }

    /** Publishes the revision, if anything was changed and nothing remains to be deleted. */
    void commit() {
        if (!pending.isEmpty()) {
            keys.setState(
                    keys.state().toBuilder().addAllPendingDeletions(pending).build());
        } else if (position > 0 && !keys.hasPendingRevision()) {
            keys.setState(keys.state().toBuilder().setRevision(revision).build());
        }
    }
}
