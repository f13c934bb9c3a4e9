package kvstore.cluster.state;

import com.google.protobuf.InvalidProtocolBufferException;
import java.util.List;
import kvstore.cluster.v1.Step;
import kvstore.net.Slots;
import kvstore.net.link.ReadConditions;
import kvstore.net.v1.Change;
import kvstore.net.v1.Condition;
import kvstore.net.v1.Write;

/**
 * Encodes the steps of two-phase commit as writes, so that they are batched into log entries like any other. The step is
 * a change of a new kind, so that no replica can mistake it for a plain write.
 */
public final class Steps {

    private Steps() {}

    /** Returns the write for a step that carries a shard's part of a transaction. */
    public static Write of(Step.Builder step, Write part) {
        return part.toBuilder()
                .addChanges(
                        0,
                        Change.newBuilder()
                                .setKind(Change.Kind.STEP)
                                .setValue(step.build().toByteString()))
                .build();
    }

    /** Returns the write for a step without a part. */
    public static Write of(Step.Builder step) {
        return of(step, Write.getDefaultInstance());
    }

    public static boolean isStep(Write write) {
        return write.getChangesCount() > 0 && write.getChanges(0).getKind() == Change.Kind.STEP;
    }

    /** Returns whether a write is a step of an unfinished transaction, and not the cleanup of finished ones. */
    public static boolean isUrgent(Write write) {
        try {
            return isStep(write) && !step(write).hasForget();
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("a step of two-phase commit is malformed", e);
        }
    }

    public static Step step(Write write) throws InvalidProtocolBufferException {
        return Step.parseFrom(write.getChanges(0).getValue());
    }

    /** Returns the write without its step. */
    public static Write part(Write write) {
        return write.toBuilder().removeChanges(0).build();
    }

    /** Returns whether a condition is on a range of which every shard may have a share. */
    public static boolean spansShards(Condition condition) {
        return condition.getUnchanged().hasTo()
                && Slots.ofRange(ReadConditions.range(condition)).isEmpty();
    }

    /**
     * Converts the position of a refusal in a part to its position in the whole write.
     *
     * @param positions as in {@code Decide.positions}
     */
    public static int positionInWhole(int position, Write part, List<Integer> positions) {
        int conditions = Math.min(position, part.getConditionsCount());
        long touches = part.getChangesList().subList(0, position - conditions).stream()
                .filter(change -> change.getKind() == Change.Kind.TOUCH)
                .count();
        return positions.get(conditions + (int) touches - 1);
    }
}
