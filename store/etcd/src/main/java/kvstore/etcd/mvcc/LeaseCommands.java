package kvstore.etcd.mvcc;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import kvstore.etcd.v1.Command;
import kvstore.etcd.v1.LeaseRecord;
import kvstore.etcd.v3.LeaseGrantRequest;
import kvstore.etcd.v3.LeaseGrantResponse;
import kvstore.etcd.v3.LeaseKeepAliveRequest;
import kvstore.etcd.v3.LeaseKeepAliveResponse;
import kvstore.etcd.v3.LeaseRevokeResponse;
import kvstore.etcd.v3.LeaseTimeToLiveResponse;
import kvstore.etcd.v3.ResponseHeader;

/**
 * Applies the commands for leases, and revokes the leases that have expired. Time is the Raft group's logical clock and
 * a renewal is a log entry, so a lease survives elections and restarts, and a deposed leader cannot extend it.
 */
final class LeaseCommands {
    private static final int MAX_EXPIRIES_PER_ENTRY = 500;

    private final MvccKeys keys;
    private final Leases leases;

    /** A lower bound of the earliest deadline. It decides when the index is scanned, but never what expires. */
    private long dueMillis;

    private long clockMillis;

    LeaseCommands(MvccKeys keys) throws IOException {
        this.keys = keys;
        this.leases = new Leases(keys);
        List<Leases.Deadline> first = leases.deadlines(0, 0, 0);
        this.dueMillis = first.isEmpty() ? Long.MAX_VALUE : first.get(0).millis();
    }

    long dueMillis() {
        return dueMillis;
    }

    /** Advances the clock, and revokes expired leases until the log entry is full. */
    void advance(long nowMillis, BooleanSupplier isEntryFull) throws IOException {
        clockMillis = nowMillis;
        if (dueMillis >= clockMillis || keys.hasPendingRevision()) {
            return;
        }
        int expired = 0;
        for (Leases.Deadline next : leases.deadlines(dueMillis, clockMillis, MAX_EXPIRIES_PER_ENTRY)) {
            if (next.millis() >= clockMillis || expired++ == MAX_EXPIRIES_PER_ENTRY || isEntryFull.getAsBoolean()) {
                dueMillis = next.millis();
                return;
            }
            leases.revoke(next.lease(), leases.keysOf(next.lease()));
        }
        dueMillis = Long.MAX_VALUE;
    }

    LeaseGrantResponse grant(LeaseGrantRequest request) throws IOException {
        if (request.getID() == Leases.NONE) {
            throw EtcdError.LEASE_NOT_FOUND.exception();
        }
        if (request.getTTL() > EtcdLimits.MAX_TTL_SECONDS) {
            throw EtcdError.LEASE_TTL_TOO_LARGE.exception();
        }
        if (leases.find(request.getID()) != null) {
            throw EtcdError.LEASE_EXISTS.exception();
        }
        LeaseRecord lease = leases.renew(request.getID(), request.getTTL(), clockMillis);
        dueMillis = Math.min(dueMillis, lease.getDeadlineMillis());
        return LeaseGrantResponse.newBuilder()
                .setHeader(header())
                .setID(request.getID())
                .setTTL(lease.getTtlSeconds())
                .build();
    }

    LeaseKeepAliveResponse keepAlive(LeaseKeepAliveRequest request) throws IOException {
        LeaseRecord lease = leases.find(request.getID());
        long ttl = lease == null
                ? 0
                : leases.renew(request.getID(), lease.getTtlSeconds(), clockMillis)
                        .getTtlSeconds();
        return LeaseKeepAliveResponse.newBuilder()
                .setHeader(header())
                .setID(request.getID())
                .setTTL(ttl)
                .build();
    }

    LeaseRevokeResponse revoke(Command command) throws IOException {
        long id = command.getRevoke().getID();
        leases.revoke(id, allowedKeysOf(id, command));
        return LeaseRevokeResponse.newBuilder().setHeader(header()).build();
    }

    LeaseTimeToLiveResponse timeToLive(Command command) throws IOException {
        long id = command.getTimeToLive().getID();
        LeaseTimeToLiveResponse.Builder response =
                LeaseTimeToLiveResponse.newBuilder().setHeader(header()).setID(id);
        LeaseRecord lease = leases.find(id);
        if (lease == null) {
            return response.setTTL(-1).build();
        }
        if (command.getTimeToLive().getKeys()) {
            keys.records().budget().hold(lease.getKeyBytes());
            response.addAllKeys(allowedKeysOf(id, command));
        }
        return response.setGrantedTTL(lease.getTtlSeconds())
                .setTTL(TimeUnit.MILLISECONDS.toSeconds(Math.max(0, lease.getDeadlineMillis() - clockMillis)))
                .build();
    }

    /** Rejects a command that renews, or attaches a key to, a lease with keys that its user may not write. */
    void checkUse(Command command) throws IOException {
        if (keys.isUpgraded()
                && command.hasAllowed()
                && !leases.haveOnlyKeysUnder(
                        Leases.usedBy(command), command.getAllowed().getPrefixesList())) {
            throw EtcdError.PERMISSION_DENIED.exception();
        }
    }

    /** The permission is checked here and not by the server, because the keys may change until the command runs. */
    private List<ByteString> allowedKeysOf(long id, Command command) throws IOException {
        List<ByteString> attached = leases.keysOf(id);
        List<ByteString> prefixes = command.getAllowed().getPrefixesList();
        if (command.hasAllowed()
                && !attached.stream().allMatch(key -> prefixes.stream().anyMatch(key::startsWith))) {
            throw EtcdError.PERMISSION_DENIED.exception();
        }
        return attached;
    }

    private ResponseHeader header() {
        return MvccKeys.header(keys.revision());
    }
}
