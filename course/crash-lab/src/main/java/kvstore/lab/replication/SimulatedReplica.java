package kvstore.lab.replication;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.LongSupplier;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.io.sim.SimulatedDisk;
import kvstore.replication.LeaderAwayException;
import kvstore.replication.LeaderLink;
import kvstore.replication.LeaderOptions;
import kvstore.replication.LeadingStore;
import kvstore.replication.RefusedStandbyException;
import kvstore.replication.Standby;
import kvstore.replication.Standbys;
import kvstore.replication.v1.FetchReply;
import kvstore.replication.v1.FetchRequest;
import org.jspecify.annotations.Nullable;

/**
 * A simulated replica: a machine with a disk whose store is a leader or a standby. A request to the leader and its
 * response take one step each.
 */
final class SimulatedReplica {
    /** Looked up once, because a lookup scans the class path and takes longer than a simulated history. */
    private static final StorageEngine ENGINE = StorageEngine.named("map");

    private static final Path DIRECTORY = Path.of("/store");
    private static final long KEEP_BYTES = 1 << 20;

    final String name;
    private final LongSupplier ids;
    private SimulatedDisk disk;
    private @Nullable LeadingStore leading;
    private @Nullable Standby standby;
    private @Nullable SimulatedReplica leader;
    private @Nullable FetchRequest request;
    private @Nullable FetchReply reply;

    /** Whether the replica is reachable. */
    boolean connected = true;

    SimulatedReplica(String name, SimulatedDisk disk, LongSupplier ids) {
        this.name = name;
        this.disk = disk;
        this.ids = ids;
    }

    private StoreOptions options() {
        return StoreOptions.defaults().withDisk(disk);
    }

    private KeyValueStore open() throws IOException {
        return ENGINE.open(DIRECTORY, options());
    }

    void lead(int confirmations) throws IOException {
        LeaderOptions options = LeaderOptions.defaults()
                .withConfirmations(confirmations)
                .withPatience(Duration.ZERO)
                .withKeepBytes(KEEP_BYTES)
                .withIds(ids);
        leading = LeadingStore.open(open(), DIRECTORY, options(), options);
    }

    LeadingStore leading() {
        if (leading == null) {
            throw new IllegalStateException("it does not lead: copy=" + name);
        }
        return leading;
    }

    /**
     * Follows another replica. If the leader rejects this one, resyncs from an empty disk, as the error message
     * instructs an operator to.
     */
    void follow(SimulatedReplica other) throws IOException {
        close();
        leader = other;
        Link link = new Link(other);
        try {
            standby = Standby.open(open(), DIRECTORY, options(), KEEP_BYTES, link, ids);
            standby.apply(link.fetch(standby.request(0)));
        } catch (RefusedStandbyException e) {
            recopy(link);
        }
        if (standby != null && standby.isCopying()) {
            standby.copy(link, entries -> {});
        }
    }

    private void recopy(Link link) throws IOException {
        close();
        disk = new SimulatedDisk();
        standby = Standby.open(open(), DIRECTORY, options(), KEEP_BYTES, link, ids);
    }

    long position() {
        return standby == null ? -1 : standby.position();
    }

    /** Promotes this standby to leader. */
    void promote(int confirmations) throws IOException {
        close();
        try (KeyValueStore store = open()) {
            Standbys.promote(store, DIRECTORY, options(), ids);
        }
        lead(confirmations);
    }

    /**
     * Advances one step: sends a request, delivers it to the leader, or applies the response. Requests across a
     * partition are dropped.
     */
    void step() throws IOException {
        Standby follower = standby;
        SimulatedReplica to = leader;
        if (follower == null || to == null) {
            return;
        }
        FetchRequest asked = request;
        FetchReply answered = reply;
        request = null;
        reply = null;
        if (answered != null) {
            follower.apply(answered);
        } else if (asked == null) {
            request = follower.request(0);
        } else if (connected && to.connected && to.leading != null) {
            reply = to.leading.fetch(asked);
        }
    }

    /** Closes the store and returns its disk. */
    SimulatedDisk closed() throws IOException {
        close();
        return disk;
    }

    void close() throws IOException {
        request = null;
        reply = null;
        LeadingStore one = leading;
        Standby other = standby;
        leading = null;
        standby = null;
        try (one;
                other) {
            return;
        }
    }

    /** Synchronous link to the leader, for operations that an operator waits for. */
    private final class Link implements LeaderLink {
        private final SimulatedReplica to;

        Link(SimulatedReplica to) {
            this.to = to;
        }

        private LeadingStore reached() throws LeaderAwayException {
            if (!connected || !to.connected || to.leading == null) {
                throw new LeaderAwayException(to.name + " is cut off", new IOException("cut off"));
            }
            return to.leading;
        }

        @Override
        public FetchReply fetch(FetchRequest fetched) throws IOException {
            return reached().fetch(fetched);
        }

        @Override
        public Cursor scan(KeyRange range) throws IOException {
            return reached().scan(range);
        }

        @Override
        public String address() {
            return to.name;
        }

        @Override
        public void close() {}
    }
}
