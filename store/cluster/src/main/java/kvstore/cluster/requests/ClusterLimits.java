package kvstore.cluster.requests;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import kvstore.KeyRange;
import kvstore.ReadSet.Read;
import kvstore.cluster.group.TouchCounter;
import kvstore.cluster.state.ExtensionState;
import kvstore.net.Slots;
import kvstore.net.link.ReadConditions;
import kvstore.net.link.SingleShard;
import kvstore.net.store.ClearWrite;
import kvstore.net.store.WriteRules;
import kvstore.net.v1.Change;
import kvstore.net.v1.Condition;
import kvstore.net.v1.Write;

/**
 * Validates writes before they are proposed, so that a new rule does not change the replay of a log. A log entry larger than the replication message limit would cost the group
 * its leader.
 */
public final class ClusterLimits {
    public static final int MAX_KEY_BYTES = 8 << 10;
    public static final int MAX_VALUE_BYTES = 1 << 20;
    static final int MAX_WRITE_BYTES = 3 << 20;

    /** Allows for the user's rights, which a node adds to an extension's request. */
    private static final int MAX_COMMAND_BYTES = MAX_WRITE_BYTES + (128 << 10);

    /** A hundred years. */
    static final long MAX_TTL_MILLIS = TimeUnit.DAYS.toMillis(36_500);

    private ClusterLimits() {}

    /** Rejects a write that exceeds a limit or has a field that would be ignored, with a message that names it. */
    static void check(Write write) {
        if (ExtensionState.isCommand(write) && write.getSerializedSize() <= MAX_COMMAND_BYTES) {
            return; // the extension validates its commands
        }
        checkNumbers(write);
        if (ClearWrite.is(write)) {
            return;
        }
        write.getConditionsList().forEach(ClusterLimits::check);
        write.getChangesList().forEach(ClusterLimits::check);
        // The node adds the caller and user fields, so they do not count toward the client's size limit.
        if (write.getSerializedSize() > MAX_WRITE_BYTES
                && write.toBuilder().clearCaller().clearUser().build().getSerializedSize() > MAX_WRITE_BYTES) {
            throw new IllegalArgumentException("a batch in a cluster has at most " + MAX_WRITE_BYTES
                    + " bytes (3 MiB); split it: batchBytes=" + write.getSerializedSize());
        }
        int touches = TouchCounter.in(write);
        if (touches > TouchCounter.MAX_IN_WRITE) {
            throw new IllegalArgumentException("a batch in a cluster renews at most " + TouchCounter.MAX_IN_WRITE
                    + " TTLs; split it: touches=" + touches);
        }
        if (ReadConditions.isCommit(write)) {
            checkCommit(write);
        }
    }

    /** Rejects the numbers with which a new write would be dropped as a duplicate, or a retry applied twice. */
    private static void checkNumbers(Write write) {
        long number = write.getNumber();
        long waitingFrom = write.getWaitingFrom();
        if (write.getClient() == 0 && (number != 0 || waitingFrom != 0)) {
            throw new IllegalArgumentException("a numbered write needs the client ID that Hello returns: client=0");
        }
        if (write.getClient() != 0 && number <= 0) {
            throw new IllegalArgumentException("a write with a client ID needs a sequence number from 1 to 2^63 - 1;"
                    + " count the client's writes in Write.number: number=" + Long.toUnsignedString(number));
        }
        if (Long.compareUnsigned(waitingFrom, number) > 0) {
            throw new IllegalArgumentException("a client awaits the reply to the write that it sends, so waiting_from"
                    + " is at most its number: number=" + number + ", waitingFrom="
                    + Long.toUnsignedString(waitingFrom));
        }
    }

    private static void check(Condition condition) {
        checkKey(condition.getKey());
        checkValue(condition.getValue());
        int endBytes = condition.getUnchanged().getTo().size();
        if (endBytes > MAX_KEY_BYTES + 1) { // a range that ends after a key has one more byte
            throw new IllegalArgumentException("the end of a range that a transaction reads in a cluster has at most "
                    + (MAX_KEY_BYTES + 1) + " bytes: endBytes=" + endBytes);
        }
        if (condition.getHoldsCase() == Condition.HoldsCase.HOLDS_NOT_SET) {
            throw new UnsupportedOperationException(
                    "this node is older than the client and does not know such a condition");
        }
    }

    private static void check(Change change) {
        checkKey(change.getKey());
        checkValue(change.getValue());
        long ttlMillis = change.getTtlMillis();
        if (ttlMillis < 0 || ttlMillis > MAX_TTL_MILLIS) {
            throw new IllegalArgumentException("a time to live in a cluster has at most " + MAX_TTL_MILLIS
                    + " ms (100 years); omit it for a key that never expires: ttlMillis="
                    + Long.toUnsignedString(ttlMillis));
        }
        if (change.getDeadlineMillis() != 0) {
            throw new UnsupportedOperationException("a cluster has a logical clock, and accepts no deadline; set only"
                    + " ttl_millis: deadlineMillis=" + Long.toUnsignedString(change.getDeadlineMillis()));
        }
        if (change.getKind() == Change.Kind.SETTING) {
            throw new IllegalArgumentException(
                    "a setting cannot be written as a key; change it with 'kv users' or 'kv cluster set'");
        }
        if (change.getKind() == Change.Kind.EXTENSION) {
            throw notAKey();
        }
        if (change.getKind() == Change.Kind.STEP) {
            throw new IllegalArgumentException(
                    "only nodes write the steps of a two-phase commit; send a batch instead");
        }
        if (change.getKind() == Change.Kind.CLEAR) {
            throw clearsAll();
        }
        if (change.getKind() == Change.Kind.UNRECOGNIZED) {
            throw new UnsupportedOperationException(
                    "this node is older than the client and does not know such a change");
        }
        WriteRules.check(change);
    }

    /** Returns the error for a client that sends an extension's command. */
    static IllegalArgumentException notAKey() {
        return new IllegalArgumentException("an etcd request cannot be written as a key; send it to the etcd port");
    }

    /** Returns the error for a client that sends the change that deletes all keys. */
    static IllegalArgumentException clearsAll() {
        return new IllegalArgumentException(
                "only nodes write the deletion of all keys; send FLUSHDB to the Redis port");
    }

    private static void checkKey(ByteString key) {
        int keyBytes = key.size();
        if (keyBytes == 0 || keyBytes > MAX_KEY_BYTES) {
            throw new IllegalArgumentException(
                    "a key in a cluster has 1 to " + MAX_KEY_BYTES + " bytes (8 KiB): keyBytes=" + keyBytes);
        }
    }

    private static void checkValue(ByteString value) {
        int valueBytes = value.size();
        if (valueBytes > MAX_VALUE_BYTES) {
            throw new IllegalArgumentException(
                    "a value in a cluster has at most " + MAX_VALUE_BYTES + " bytes (1 MiB): valueBytes=" + valueBytes);
        }
    }

    /**
     * Requires all keys and ranges of a transaction with one read point to be in its shard. That shard applies the commit
     * only if it still has the same slots.
     */
    private static void checkCommit(Write commit) {
        List<Read> reads = ReadConditions.reads(commit);
        int first = commit.getReadPoint().getFirstSlot();
        int count = commit.getReadPoint().getSlots();
        if (commit.getReadPointsCount() > 0 || (first == 0 && count == Slots.COUNT)) {
            return;
        }
        List<KeyRange> ranges = Stream.concat(
                        reads.stream().map(Read::range),
                        commit.getChangesList().stream()
                                .map(change -> KeyRange.only(change.getKey().toByteArray())))
                .toList();
        boolean valid = first >= 0 && count > 0 && count <= Slots.COUNT - first;
        if (!valid || SingleShard.of(ranges, slot -> slot >= first && slot < first + count ? 1 : 0) == 0) {
            throw new IllegalArgumentException("the read point is not that of the transaction's shard; send the one"
                    + " from the snapshot's lease that has the slot of its keys: firstSlot="
                    + Integer.toUnsignedString(first) + ", slots=" + Integer.toUnsignedString(count));
        }
    }
}
