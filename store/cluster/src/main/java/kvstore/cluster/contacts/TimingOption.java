package kvstore.cluster.contacts;

import java.time.Duration;

/**
 * The timeouts, delays and intervals of {@link ClusterTiming} that do not depend on the election timeout, with their
 * defaults.
 */
public enum TimingOption {
    // Replication

    /** How long a leader waits for a response, and a follower for its previous append. It allows for a slow disk. */
    APPEND_TIMEOUT(30),
    /** How long a read or write on a Raft connection may block in the middle of a message. */
    SOCKET_TIMEOUT(10),
    /** How long an incoming Raft connection may be idle. A leader sends heartbeats several times a second. */
    IDLE_TIMEOUT(60),
    /** How long a rejected Raft connection has to send its request, and then to read the reason. */
    REJECTION_TIMEOUT(2),
    /** How long a snapshot transfer may deliver nothing after another node has become the leader. */
    SNAPSHOT_STALL_TIMEOUT(2),
    /** The delay before a snapshot that did not fit on the disk is requested again, unless space is freed earlier. */
    SNAPSHOT_RETRY_DELAY(60),
    /** How long a request waits for a replica to catch up, before the caller can try another node. */
    CATCH_UP_TIMEOUT(30),
    /** The timeout of the flush before a shard is split, and of a placement change. */
    MAINTENANCE_TIMEOUT(60),
    /** The time since the last flush after which a log of several segments is flushed, even below its size limit. */
    MAX_LOG_AGE(5 * 60),
    /** The interval between the checksums with which replicas detect divergence. */
    CHECKSUM_INTERVAL(6 * 3600),
    /** The delay before a follower retries the comparison of a checksum with the leader's. */
    CHECKSUM_RETRY_DELAY(5),

    // Corruption

    /** The interval between the starts of two scrubs of a replica. Corruption is found within twice this time. */
    SCRUB_INTERVAL(12 * 3600),

    /** The first delay between two repairs of a replica, or two attempts at one. It doubles with each further one. */
    REPAIR_BACKOFF(1),

    /** How long the source of a repair may send nothing. It first flushes its memtable, and verifies each table. */
    REPAIR_STALL_TIMEOUT(30),

    /** How long a node whose store cannot be opened waits for an intact replica, before it fails to start. */
    STARTUP_REPAIR_TIMEOUT(60),

    // Calls between nodes

    /** The timeout of a call that changes nothing, or only a node's address. */
    CALL_TIMEOUT(30),
    /** The timeout of a leadership transfer, rebalance or setting change, which may wait for another change. */
    CHANGE_TIMEOUT(2 * 60),
    /** The timeout of a join, during which the new node receives all data. */
    JOIN_TIMEOUT(12 * 3600),
    /** The timeout of a node's removal. In a sharded cluster, its replicas move to other nodes first. */
    LEAVE_TIMEOUT(3600),

    // Membership

    /** How long a membership change waits for the previous leader's change to finish. */
    RECONFIGURATION_TIMEOUT(10),
    /** How long a new member whose disk is stalled may make no progress, before the leader stops adding it. */
    STALLED_JOIN_TIMEOUT(20),
    /** The same for any other new member. The time that verifying the group's data takes is added. */
    IDLE_JOIN_TIMEOUT(90),
    /** How long the name of a joining node stays reserved. The node may need a long time to catch up. */
    NAME_RESERVATION(3600),
    /** The staleness at which a replica starts to check whether it is still a member of its group. */
    MEMBERSHIP_CHECK_DELAY(10),
    /** The interval between those checks. */
    MEMBERSHIP_CHECK_INTERVAL(3),
    /** The interval between searches for the new addresses of unreachable nodes. */
    DISCOVERY_INTERVAL(2),
    /**
     * How long a stopped replica may remain a member before it counts as failed. One that has been removed
     * is deleted sooner.
     */
    REPLICA_FAILURE_TIMEOUT(20),
    /** How long closing a replica waits for Ratis to stop. */
    REPLICA_CLOSE_TIMEOUT(60),

    // Sharding and rebalancing

    /** How long a node must be unreachable, or a shard leaderless, before the balancer plans without it. */
    DOWN_TIMEOUT(30),
    /** How long a restarted node declines the leadership of shards, while its JIT compiler warms up. */
    WARM_UP(30),
    /** How long a node declines the leadership of shards after an operator has moved its leadership away. */
    LEADERSHIP_PAUSE(10 * 60),
    /**
     * How long a shard's new leader waits before it transfers leadership to the preferred one, because each leader
     * change briefly stalls the shard.
     */
    MIN_LEADER_TENURE(3),
    /** The delay before that transfer is retried, because writes block during each attempt. */
    TRANSFER_RETRY_DELAY(30),
    /** The longest interval between the starts of new shards. Each start blocks the writes to its keys. */
    MAX_SHARD_START_INTERVAL(10),
    /** The delay before a new shard deletes the keys of other shards from its files. */
    CLEANUP_DELAY(5);

    private final Duration defaultValue;

    TimingOption(long defaultSeconds) {
        this.defaultValue = Duration.ofSeconds(defaultSeconds);
    }

    Duration defaultValue() {
        return defaultValue;
    }
}
