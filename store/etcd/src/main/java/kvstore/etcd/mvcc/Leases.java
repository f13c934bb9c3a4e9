package kvstore.etcd.mvcc;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import kvstore.KeyRange;
import kvstore.etcd.v1.Command;
import kvstore.etcd.v1.KeyVersion;
import kvstore.etcd.v1.LeaseRecord;
import kvstore.etcd.v3.LeaseLeasesResponse;
import kvstore.etcd.v3.LeaseStatus;
import org.jspecify.annotations.Nullable;

/**
 * The records of leases, their attached keys and their deadlines. A lease never holds more than one revision can
 * delete, so revoking it cannot fail.
 */
public final class Leases {
    /** The lease ID of a key that has no lease. */
    static final long NONE = 0;

    private static final byte[] EMPTY = new byte[0];

    private final MvccKeys keys;
    private final Records records;

    public Leases(MvccKeys keys) {
        this.keys = keys;
        this.records = keys.records();
    }

    @Nullable
    LeaseRecord find(long id) throws IOException {
        byte[] stored = records.get(StoredKeys.lease(id));
        return stored == null ? null : LeaseRecord.parseFrom(stored);
    }

    LeaseRecord require(long id) throws IOException {
        LeaseRecord lease = find(id);
        if (lease == null) {
            throw EtcdError.LEASE_NOT_FOUND.exception();
        }
        return lease;
    }

    /** Creates or renews a lease, so that it expires one TTL after the given time. Returns its record. */
    LeaseRecord renew(long id, long ttlSeconds, long clockMillis) throws IOException {
        LeaseRecord before = find(id);
        if (before != null) {
            records.delete(StoredKeys.deadline(before.getDeadlineMillis(), id));
        }
        long ttl = Math.max(ttlSeconds, EtcdLimits.MIN_TTL_SECONDS);
        LeaseRecord lease = (before == null ? LeaseRecord.newBuilder() : before.toBuilder())
                .setTtlSeconds(ttl)
                .setDeadlineMillis(clockMillis + TimeUnit.SECONDS.toMillis(ttl))
                .build();
        records.put(StoredKeys.lease(id), lease.toByteArray());
        records.put(StoredKeys.deadline(lease.getDeadlineMillis(), id), EMPTY);
        return lease;
    }

    /** Attaches a new version to its lease, if it has one. */
    void attach(ByteString key, KeyVersion version) throws IOException {
        if (version.getLease() != NONE) {
            count(key, version, 1);
            records.put(StoredKeys.attachment(version.getLease(), key), EMPTY);
        }
    }

    /** Detaches a replaced version from its lease, if it has one. */
    void detach(ByteString key, KeyVersion version) throws IOException {
        if (version.getLease() != NONE) {
            count(key, version, -1);
            records.delete(StoredKeys.attachment(version.getLease(), key));
        }
    }

    private void count(ByteString key, KeyVersion version, int sign) throws IOException {
        LeaseRecord.Builder lease = require(version.getLease()).toBuilder();
        lease.setKeys(lease.getKeys() + sign)
                .setKeyBytes(lease.getKeyBytes() + (long) sign * key.size())
                .setValueBytes(lease.getValueBytes() + (long) sign * version.getValueBytes());
        EtcdLimits.checkRevision(lease.getKeys(), lease.getKeyBytes(), lease.getValueBytes());
        records.put(StoredKeys.lease(version.getLease()), lease.build().toByteArray());
    }

    /** Returns the keys of a lease, in order. */
    List<ByteString> keysOf(long id) throws IOException {
        List<ByteString> attached = new ArrayList<>();
        records.scan(
                StoredKeys.attachment(id, ByteString.EMPTY),
                endOfAttachments(id, ByteString.EMPTY),
                (key, empty) -> attached.add(StoredKeys.userKey(key, 1)));
        return attached;
    }

    /** Returns the leases that a command renews, or attaches keys to in any of its branches. */
    public static Set<Long> usedBy(Command command) {
        Set<Long> ids = new HashSet<>();
        ids.add(
                command.hasKeepAlive()
                        ? command.getKeepAlive().getID()
                        : command.getPut().getLease());
        var _ = RequestValidator.anyOperation(command.getTxn(), operation -> {
            ids.add(operation.getRequestPut().getLease());
            return false;
        });
        ids.remove(NONE);
        return ids;
    }

    /** Returns whether every key of the leases has one of the prefixes. Seeks past each prefix instead of reading it. */
    public boolean haveOnlyKeysUnder(Set<Long> ids, List<ByteString> prefixes) throws IOException {
        for (long id : ids) {
            ByteString key = firstKey(id, StoredKeys.attachment(id, ByteString.EMPTY));
            while (key != null) {
                Optional<ByteString> prefix =
                        prefixes.stream().filter(key::startsWith).findFirst();
                if (prefix.isEmpty()) {
                    return false;
                }
                key = firstKey(id, endOfAttachments(id, prefix.get()));
            }
        }
        return true;
    }

    /** Returns the key of a lease's first attachment record from a stored key on. */
    private @Nullable ByteString firstKey(long id, byte[] from) throws IOException {
        List<ByteString> first = new ArrayList<>(1);
        records.scan(from, endOfAttachments(id, ByteString.EMPTY), (key, empty) -> {
            first.add(StoredKeys.userKey(key, 1));
            return false;
        });
        return first.isEmpty() ? null : first.get(0);
    }

    private static byte[] endOfAttachments(long id, ByteString prefix) {
        return Objects.requireNonNull(
                KeyRange.prefix(StoredKeys.attachment(id, prefix)).to());
    }

    /** Deletes a lease, and the keys that {@link #keysOf} has returned for it in one revision. */
    void revoke(long id, List<ByteString> attached) throws IOException {
        LeaseRecord lease = require(id);
        RevisionWriter writer = new RevisionWriter(keys);
        for (ByteString key : attached) {
            writer.delete(key, keys.head(key));
        }
        writer.commit();
        records.delete(StoredKeys.lease(id));
        records.delete(StoredKeys.deadline(lease.getDeadlineMillis(), id));
    }

    /** An entry of the expiry index. */
    record Deadline(long millis, long lease) {}

    /**
     * Returns the deadlines that have passed, up to a limit, followed by the next one. Ignores pending changes.
     *
     * @param fromMillis a lower bound of all deadlines, which lets the scan skip the tombstones of earlier ones
     */
    List<Deadline> deadlines(long fromMillis, long clockMillis, int limit) throws IOException {
        List<Deadline> deadlines = new ArrayList<>();
        // Not charged: whether a replica scans at all depends on a hint in its memory, and budgets must agree.
        Records stored = records.unmetered();
        stored.scan(StoredKeys.deadline(fromMillis, 0), StoredKeys.end(StoredKeys.DEADLINE), (key, empty) -> {
            Deadline next = new Deadline(StoredKeys.number(key, 0), StoredKeys.number(key, 1));
            byte[] lease = stored.get(StoredKeys.lease(next.lease()));
            if (lease == null || LeaseRecord.parseFrom(lease).getDeadlineMillis() != next.millis()) {
                return true; // left by a restore of 0.7.0 that overwrote the lease
            }
            deadlines.add(next);
            return deadlines.size() <= limit && next.millis() < clockMillis;
        });
        return deadlines;
    }

    /** Returns the IDs of all leases. */
    public LeaseLeasesResponse list() throws IOException {
        LeaseLeasesResponse.Builder response =
                LeaseLeasesResponse.newBuilder().setHeader(MvccKeys.header(keys.revision()));
        records.scan(StoredKeys.first(StoredKeys.LEASE), StoredKeys.end(StoredKeys.LEASE), (key, lease) -> {
            records.budget().hold(Budget.OBJECT_BYTES / 2);
            response.addLeases(LeaseStatus.newBuilder().setID(StoredKeys.number(key, 0)));
            return true;
        });
        return response.build();
    }
}
