package kvstore.cluster.scatter;

import java.util.List;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.cluster.v1.PlacedGroup;
import kvstore.net.RefusedException;
import kvstore.net.VersionedSnapshot;
import kvstore.net.link.Failures;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.ReadPoint;

/**
 * Replaces the snapshot of a shard that could not be opened, so that transactions in the other shards can proceed. Every
 * read fails as {@code UNAVAILABLE}.
 */
record UnavailableShard(PlacedGroup shard, Throwable cause) implements VersionedSnapshot {
    /** The revision is never validated, because a transaction cannot read from this shard. */
    @Override
    public List<ReadPoint> readPoints() {
        return List.of(ReadPoint.newBuilder()
                .setFirstSlot(shard.getFirstSlot())
                .setSlots(shard.getSlots())
                .build());
    }

    @Override
    public byte[] get(byte[] key) throws RefusedException {
        throw unavailable();
    }

    @Override
    public Cursor scan(KeyRange range) throws RefusedException {
        throw unavailable();
    }

    @Override
    public Cursor scanReverse(KeyRange range) throws RefusedException {
        throw unavailable();
    }

    private RefusedException unavailable() {
        return new RefusedException(
                Reason.UNAVAILABLE,
                "the shard of these keys was unavailable when the transaction began: "
                        + Failures.of(cause).getMessage());
    }

    @Override
    public void close() {}
}
