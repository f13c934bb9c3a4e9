package kvstore.net.link;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import kvstore.KeyRange;
import kvstore.Limits;
import kvstore.ReadSet.Read;
import kvstore.net.v1.Condition;
import kvstore.net.v1.Unchanged;
import kvstore.net.v1.Write;

/** Converts the reads of a transaction to and from {@link Unchanged} conditions. */
public final class ReadConditions {
    /** The name in {@code HelloReply.features} of the support for these conditions. */
    public static final String FEATURE = "transactions";

    private static final ByteString SMALLEST_KEY = ByteString.copyFrom(new byte[] {0});

    private ReadConditions() {}

    /** Encodes the read of a range that is not empty. */
    public static Condition of(Read read) {
        KeyRange range = read.range();
        Unchanged.Builder unchanged = Unchanged.newBuilder().setEntries(read.entries());
        if (range.onlyKey() == null) {
            byte[] to = range.to();
            unchanged.setTo(to == null ? ByteString.EMPTY : ByteString.copyFrom(to));
        }
        return Condition.newBuilder()
                .setKey(start(range))
                .setUnchanged(unchanged)
                .build();
    }

    /** Returns the smallest key at or after the lower bound of a range. */
    static ByteString start(KeyRange range) {
        byte[] from = range.from();
        return from == null || from.length == 0 ? SMALLEST_KEY : ByteString.copyFrom(from);
    }

    /**
     * Returns the keys that a condition of any kind reads.
     *
     * @throws IllegalArgumentException if the range ends before its start
     */
    public static KeyRange range(Condition condition) {
        byte[] key = condition.getKey().toByteArray();
        if (!condition.getUnchanged().hasTo()) {
            return KeyRange.only(key);
        }
        ByteString to = condition.getUnchanged().getTo();
        return KeyRange.of(
                condition.getKey().equals(SMALLEST_KEY) ? null : key, to.isEmpty() ? null : to.toByteArray());
    }

    /** Returns whether a write is the commit of a transaction, that is, has an {@link Unchanged} condition. */
    public static boolean isCommit(Write write) {
        for (int i = 0; i < write.getConditionsCount(); i++) {
            if (write.getConditions(i).hasUnchanged()) {
                return true;
            }
        }
        return false;
    }

    /**
     * Decodes and validates the conditions of a {@linkplain #isCommit commit}, in order.
     *
     * @throws IllegalArgumentException if the commit is malformed or reads too many entries
     */
    public static List<Read> reads(Write commit) {
        if (commit.hasReadPoint() == (commit.getReadPointsCount() > 0) || commit.getApart()) {
            throw new IllegalArgumentException(
                    "the commit of a transaction needs the read point of its snapshot, in one field, and cannot set 'apart'");
        }
        List<Read> reads = new ArrayList<>(commit.getConditionsCount());
        long cost = 0;
        for (Condition condition : commit.getConditionsList()) {
            if (!condition.hasUnchanged()) {
                throw new IllegalArgumentException(
                        "the commit of a transaction cannot have other kinds of conditions; read the key instead");
            }
            KeyRange range = range(condition);
            if (condition.getKey().isEmpty() || range.isEmpty()) {
                throw new IllegalArgumentException(
                        "a condition needs a key of at least one byte, and a range must end after that key");
            }
            int entries = condition.getUnchanged().getEntries();
            cost += Math.max(1, Integer.toUnsignedLong(entries));
            Limits.checkTransactionReads(cost);
            reads.add(new Read(range, entries));
        }
        return reads;
    }
}
