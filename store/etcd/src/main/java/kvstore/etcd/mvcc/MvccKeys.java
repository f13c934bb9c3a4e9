package kvstore.etcd.mvcc;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import kvstore.Reader;
import kvstore.cluster.state.Settings;
import kvstore.etcd.v1.KeyChange;
import kvstore.etcd.v1.KeySpaceState;
import kvstore.etcd.v1.KeyVersion;
import kvstore.etcd.v3.KeyValue;
import kvstore.etcd.v3.ResponseHeader;

/**
 * Reads the multi-version key space. Each key has a head, which describes its latest version. Each change has the value
 * and the key's previous version, so the versions of a key form a chain from the newest to the oldest.
 *
 * <p>The heads of deleted keys are stored apart, so that a scan of the latest revision does not read them. Before the
 * key space is {@linkplain #isUpgraded upgraded}, and until {@link TombstoneMigration} ends, they are among the others.
 *
 * <p>Not thread-safe.
 */
public final class MvccKeys {
    /** The revision at which every change is visible, including those of a transaction in progress. */
    static final long LATEST = Long.MAX_VALUE;

    private static final KeySpaceState EMPTY =
            KeySpaceState.newBuilder().setRevision(1).setCompactRevision(-1).build();

    private final Records records;
    private KeySpaceState state;

    /** Receives the keys of a span. It must not change any. */
    @FunctionalInterface
    interface KeyVisitor {
        /** Returns whether the iteration should continue. */
        boolean visit(ByteString key, KeyVersion version) throws IOException;
    }

    /** @param store a snapshot, or a store that no other thread changes */
    public MvccKeys(Reader store, Budget budget) throws IOException {
        this.records = new Records(store, budget);
        byte[] stored = store.get(StoredKeys.state());
        this.state = stored == null ? EMPTY : KeySpaceState.parseFrom(stored);
    }

    Records records() {
        return records;
    }

    KeySpaceState state() {
        return state;
    }

    void setState(KeySpaceState next) {
        state = next;
    }

    /** Upgrades a new or bulk-loaded key space, which has nothing to migrate. Its first change stores that state. */
    void adoptFormat(Map<String, ByteString> settings) {
        if (Settings.hasUpgradedExtension(settings) && !isUpgraded()) {
            state = state.toBuilder()
                    .setUpgraded(true)
                    .setShortRevisions(state.getShortRevisions() || revision() == 1)
                    .build();
        }
    }

    /**
     * Returns whether cluster format 5 applies. If not, a command must read and write exactly the records that it did
     * when it was first applied, because the budgets count them.
     */
    boolean isUpgraded() {
        return state.getUpgraded();
    }

    /** Returns whether {@link LargeDeletions} is still writing the next revision, which reads must not see. */
    boolean hasPendingRevision() {
        return state.getPendingDeletionsCount() > 0;
    }

    /** Returns whether {@link Heads#scan} visits exactly the keys that exist at a revision of this snapshot. */
    boolean hasOneHeadPerKeyAt(long revision) {
        return revision == revision()
                && !hasPendingRevision()
                && isUpgraded()
                && state.getMigrateFrom().isEmpty();
    }

    /** Returns the revision of the last request that changed a key. */
    public long revision() {
        return state.getRevision();
    }

    /** Returns the oldest revision that can be read. */
    public long compactRevision() {
        return state.getCompactRevision();
    }

    /** Rejects a revision that cannot be read. 0 and negative numbers stand for the current revision. */
    void checkReadable(long revision) {
        if (revision > revision()) {
            throw EtcdError.FUTURE_REVISION.exception();
        }
        if (revision > 0 && revision < compactRevision()) {
            throw EtcdError.COMPACTED.exception();
        }
    }

    /** Returns whether a version is a put, as opposed to a tombstone or no version at all. */
    static boolean isLive(KeyVersion version) {
        return version.getVersion() > 0;
    }

    /** Returns the latest version of a key, or the default instance if it has none. */
    KeyVersion head(ByteString key) throws IOException {
        byte[] stored = records.get(StoredKeys.head(key));
        if (stored == null && isUpgraded()) {
            stored = records.get(StoredKeys.head(StoredKeys.TOMBSTONE, key));
        }
        KeyVersion head = stored == null ? KeyVersion.getDefaultInstance() : KeyVersion.parseFrom(stored);
        return hasPendingRevision() ? versionAt(head, revision()) : head;
    }

    /** Replaces the head of a key. */
    void setHead(ByteString key, KeyVersion head, KeyVersion previous) {
        byte kind = kindOf(head);
        if (previous.getModRevision() > 0 && kindOf(previous) != kind) {
            records.delete(StoredKeys.head(kindOf(previous), key));
        }
        records.put(StoredKeys.head(kind, key), head.toByteArray());
    }

    private byte kindOf(KeyVersion head) {
        return isUpgraded() && !isLive(head) ? StoredKeys.TOMBSTONE : StoredKeys.HEAD;
    }

    /** Deletes the head of a key, wherever it is stored. */
    void deleteHead(ByteString key) {
        records.delete(StoredKeys.head(key));
        if (isUpgraded()) {
            records.delete(StoredKeys.head(StoredKeys.TOMBSTONE, key));
        }
    }

    /** Returns the change that created a version. */
    KeyChange change(KeyVersion version) throws IOException {
        return parseChange(storedChange(version));
    }

    private byte[] storedChange(KeyVersion version) throws IOException {
        byte[] stored = records.get(StoredKeys.change(version));
        if (stored == null) {
            throw new IOException("the etcd key space lacks change " + version.getPosition() + " of revision "
                    + version.getModRevision() + "; run 'kv cluster check', and replace this node");
        }
        return stored;
    }

    /** Parses a change without copying its key and value. */
    static KeyChange parseChange(byte[] stored) throws IOException {
        return KeyChange.parseFrom(aliasing(stored));
    }

    private static CodedInputStream aliasing(byte[] stored) {
        CodedInputStream input = UnsafeByteOperations.unsafeWrap(stored).newCodedInput();
        input.enableAliasing(true);
        return input;
    }

    /**
     * Returns the newest version of a key at a revision, which may be a tombstone or the default instance.
     *
     * @param newer any version of the key that is not older than the wanted one
     */
    KeyVersion versionAt(KeyVersion newer, long revision) throws IOException {
        KeyVersion version = newer;
        while (version.getModRevision() > revision) {
            version = change(version).getPrevious();
        }
        return version;
    }

    /** Visits the keys of a span that exist at a revision, in order. Reads no value unless a key has changed since. */
    void forEach(KeySpan span, long revision, KeyVisitor visitor) throws IOException {
        long visible = hasPendingRevision() ? Math.min(revision, revision()) : revision;
        if (span.isSingleKey()) {
            visit(span.key(), head(span.key()), visible, visitor);
        } else if (!span.isEmpty()) {
            boolean mayHaveLaterChanges =
                    visible < revision() || hasPendingRevision() || (visible != LATEST && records.hasChanges());
            KeyVisitor heads = (key, head) -> visit(key, head, visible, visitor);
            if (isUpgraded() && mayHaveLaterChanges) {
                Heads.scanWithTombstones(records, span, heads);
            } else {
                Heads.scan(records, span, records.budget(), heads);
            }
        }
    }

    private boolean visit(ByteString key, KeyVersion head, long revision, KeyVisitor visitor) throws IOException {
        // Writes need no past version.
        KeyVersion version =
                revision == LATEST ? head : versionAt(VersionIndex.seek(this, key, head, revision), revision);
        return !isLive(version) || visitor.visit(key, version);
    }

    /** Returns the latest value of a key, if it exists. */
    public Optional<KeyValue> latest(ByteString key) throws IOException {
        KeyVersion head = head(key);
        return isLive(head) ? Optional.of(keyValue(key, head, value(head))) : Optional.empty();
    }

    /** Reads the value of a live version, without parsing the rest of its change. */
    ByteString value(KeyVersion version) throws IOException {
        if (version.getValueBytes() > 0) {
            CodedInputStream change = aliasing(storedChange(version));
            for (int tag = change.readTag(); tag != 0; tag = change.readTag()) {
                if (WireFormat.getTagFieldNumber(tag) == KeyChange.VALUE_FIELD_NUMBER) {
                    return change.readBytes();
                }
                change.skipField(tag);
            }
        }
        return ByteString.EMPTY;
    }

    /** Builds a key-value pair for a response, and charges it to the budget. */
    KeyValue keyValue(ByteString key, KeyVersion version, ByteString value) {
        records.budget().hold((long) Budget.OBJECT_BYTES + key.size() + value.size());
        return KeyValue.newBuilder()
                .setKey(key)
                .setValue(value)
                .setCreateRevision(version.getCreateRevision())
                .setModRevision(version.getModRevision())
                .setVersion(version.getVersion())
                .setLease(version.getLease())
                .build();
    }

    /** Returns the header of a response at a revision. The server adds the IDs of the cluster and the member. */
    public static ResponseHeader header(long revision) {
        return ResponseHeader.newBuilder().setRevision(revision).build();
    }
}
