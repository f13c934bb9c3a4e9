package kvstore.base;

import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;

/**
 * Briefly delays a group commit for the writers that the previous commit has just released, since they are likely to
 * write again immediately. Without the delay, writers split into two alternating groups, each with its own fsync.
 *
 * <p><b>Threads.</b> Used only by the thread that commits next.
 */
public final class CommitDelay {
    private final IntSupplier present;
    private final BooleanSupplier pause;

    /**
     * Creates the delay, which allocates nothing afterwards.
     *
     * @param present returns the number of writers in the next group so far
     * @param pause yields briefly, and returns whether it is worth waiting longer
     */
    public CommitDelay(IntSupplier present, BooleanSupplier pause) {
        this.present = present;
        this.pause = pause;
    }

    /**
     * Waits for the expected writers, for at most half the duration of the last group. Does not wait if there was a
     * single writer.
     *
     * @param writers the number of concurrent writers when the last group finished
     */
    public void await(int writers, long lastGroupNanos) {
        if (writers > 1 && lastGroupNanos > 0) {
            long started = System.nanoTime();
            boolean patient = true;
            while (patient && present.getAsInt() < writers && System.nanoTime() - started < lastGroupNanos / 2) {
                patient = pause.getAsBoolean();
            }
        }
    }
}
