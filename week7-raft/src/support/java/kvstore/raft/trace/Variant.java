package kvstore.raft.trace;

/**
 * A run that differs from the original in the delivery of one message.
 *
 * @param frame the frame of the original trace at which the variant differs
 * @param difference what happens to the message: {@code lost}, {@code late} or {@code twice}
 * @param outcome the check that fails in this variant, or empty
 */
public record Variant(int frame, String difference, String outcome, RunTrace trace) {}
