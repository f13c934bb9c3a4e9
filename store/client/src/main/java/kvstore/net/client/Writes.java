package kvstore.net.client;

import com.google.protobuf.ByteString;
import java.util.List;
import kvstore.ReadSet;
import kvstore.WriteBatch;
import kvstore.codec.ExpiringValue;
import kvstore.codec.OperationCursor;
import kvstore.internal.WriteBatchInternal;
import kvstore.net.link.ReadConditions;
import kvstore.net.link.WriteLimits;
import kvstore.net.v1.Change;
import kvstore.net.v1.Condition;
import kvstore.net.v1.ReadPoint;
import kvstore.net.v1.Write;
import org.jspecify.annotations.Nullable;

/** Builds {@code Write} messages and validates them against the server's limits. */
public final class Writes {
    private Writes() {}

    public static Write.Builder put(byte[] key, byte[] value, WriteLimits limits) {
        limits.check(key.length, value.length);
        limits.checkWrite(WriteLimits.bytes(key.length, value.length));
        return Write.newBuilder()
                .addChanges(Change.newBuilder().setKey(ByteString.copyFrom(key)).setValue(ByteString.copyFrom(value)));
    }

    public static Write.Builder delete(byte[] key, WriteLimits limits) {
        limits.checkKey(key.length);
        return Write.newBuilder()
                .addChanges(Change.newBuilder().setKind(Change.Kind.DELETE).setKey(ByteString.copyFrom(key)));
    }

    /**
     * Builds a batch that is conditional on the value of a key.
     *
     * @param value the expected value, or {@code null} if the key must be absent
     */
    public static Write.Builder batchIf(
            byte[] key, byte @Nullable [] value, WriteBatch batch, HandshakeState greeting) {
        Condition.Builder condition = Condition.newBuilder().setKey(ByteString.copyFrom(key));
        return batch(batch, greeting)
                .addConditions(
                        value == null ? condition.setAbsent(true) : condition.setValue(ByteString.copyFrom(value)));
    }

    /**
     * Builds the commit of a transaction. Without reads, that is a plain batch.
     *
     * @param readPoints that of the transaction's shard, or those of all shards if it spans several
     */
    static Write.Builder commit(ReadSet reads, List<ReadPoint> readPoints, WriteBatch batch, HandshakeState greeting) {
        Write.Builder write = batch(batch, greeting);
        for (ReadSet.Read read : reads.reads()) {
            if (!read.range().isEmpty()) {
                write.addConditions(ReadConditions.of(read));
            }
        }
        if (write.getConditionsCount() > 0) {
            if (readPoints.size() == 1) {
                write.setReadPoint(readPoints.get(0));
            } else {
                write.addAllReadPoints(readPoints);
            }
            greeting.limits().checkCommit(write.build());
        }
        return write;
    }

    /** Rejects a batch with a range deletion, which the protocol cannot express, as unsupported. */
    public static void checkNoRanges(WriteBatch batch) {
        if (WriteBatchInternal.hasRanges(batch)) {
            throw new UnsupportedOperationException("this call does not accept a batch with a range deletion, because"
                    + " the range must be read first; use write(batch), deleteRange(range) or a transaction");
        }
    }

    public static Write.Builder batch(WriteBatch batch, HandshakeState greeting) {
        checkNoRanges(batch);
        WriteLimits limits = greeting.limits();
        Write.Builder write = Write.newBuilder();
        long writeBytes = 0;
        OperationCursor operations = new OperationCursor().reset(WriteBatchInternal.operations(batch));
        while (operations.next()) {
            byte[] bytes = operations.bytes();
            int valueOffset = operations.valueOffset();
            boolean expires = ExpiringValue.is(bytes, valueOffset, operations.valueLength());
            int header = expires ? ExpiringValue.HEADER_BYTES : 0;
            int valueLength = operations.valueLength() - header;
            limits.check(operations.keyLength(), valueLength);
            writeBytes += WriteLimits.bytes(operations.keyLength(), valueLength);
            limits.checkWrite(writeBytes);
            Change.Builder change = Change.newBuilder()
                    .setKey(ByteString.copyFrom(bytes, operations.keyOffset(), operations.keyLength()));
            if (expires) {
                setDeadline(change, ExpiringValue.deadline(bytes, valueOffset), greeting);
            }
            write.addChanges(
                    switch (operations.kind()) {
                        case PUT -> change.setValue(ByteString.copyFrom(bytes, valueOffset + header, valueLength));
                        case DELETE -> change.setKind(Change.Kind.DELETE);
                        case DELETE_RANGE -> throw operations.kind().unsupported();
                    });
        }
        return write;
    }

    /** @param deadlineMillis a deadline, or a negated TTL that starts on the server; see {@link ExpiringValue} */
    private static void setDeadline(Change.Builder change, long deadlineMillis, HandshakeState greeting) {
        if (deadlineMillis == ExpiringValue.KEEP) {
            change.setKeepTtl(true);
        } else if (deadlineMillis < 0) {
            change.setTtlMillis(-deadlineMillis);
        } else if (deadlineMillis != ExpiringValue.NEVER && greeting.has("deadline")) {
            change.setDeadlineMillis(Math.max(1, deadlineMillis));
        } else if (deadlineMillis != ExpiringValue.NEVER) {
            change.setTtlMillis(Math.max(1, deadlineMillis - System.currentTimeMillis()));
        }
    }
}
