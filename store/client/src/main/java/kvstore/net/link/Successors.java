package kvstore.net.link;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import kvstore.net.v1.Change;
import kvstore.net.v1.Request;
import kvstore.net.v1.Successor;
import kvstore.net.v1.Write;

/** The rules for {@code Request.successors}, which both the client and the leader apply. */
public final class Successors {
    /** The maximum number of successors in a request. */
    public static final int MAX_COUNT = 1_000;

    /** The maximum encoded size of a write together with its successors. Well below the size of a Raft log entry. */
    public static final int MAX_BYTES = 1 << 20;

    private Successors() {}

    /**
     * Returns whether two writes may share a request. Unconditional puts and deletes of one key have the same shard,
     * locks and permissions, so a log entry cannot reject the first and apply the second.
     */
    public static boolean mayFollow(Write first, Write next) {
        return isPutOrDelete(first)
                && isPutOrDelete(next)
                && first.getChanges(0).getKey().equals(next.getChanges(0).getKey());
    }

    private static boolean isPutOrDelete(Write write) {
        if (write.getConditionsCount() > 0 || write.getChangesCount() != 1) {
            return false;
        }
        Change.Kind kind = write.getChanges(0).getKind();
        return kind == Change.Kind.PUT || kind == Change.Kind.DELETE;
    }

    /** Returns a request's successors as ordinary writes, up to the first that breaks a rule or is not admitted. */
    public static List<Write> of(Request request, Predicate<Write> isAdmitted) {
        Write first = request.getWrite();
        if (first.getClient() == 0 || !isPutOrDelete(first)) {
            return List.of();
        }
        List<Write> writes = new ArrayList<>();
        long bytes = first.getSerializedSize();
        long lastNumber = first.getNumber();
        for (Successor successor : request.getSuccessorsList()) {
            Write next = first.toBuilder()
                    .setNumber(successor.getNumber())
                    .setChanges(0, successor.getChange())
                    .build();
            bytes += next.getSerializedSize();
            boolean isNew = next.getNumber() > lastNumber; // a repeated number would be dropped as a duplicate
            if (writes.size() == MAX_COUNT
                    || bytes > MAX_BYTES
                    || !isNew
                    || !mayFollow(first, next)
                    || !isAdmitted.test(next)) {
                break;
            }
            writes.add(next);
            lastNumber = next.getNumber();
        }
        return List.copyOf(writes);
    }
}
