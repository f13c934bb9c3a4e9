package kvstore.raft.sim;

import java.util.List;

/**
 * An independent pseudorandom stream for one subject, such as the messages between two nodes. Each number is a hash of
 * the seed, the subject and a counter, so drawing more or fewer numbers from one stream does not affect any other.
 */
final class RandomStream {
    private static final long GOLDEN = 0x9E3779B97F4A7C15L;

    private final long start;
    private long counter;

    RandomStream(long seed, long subject) {
        this.start = mix(seed * GOLDEN + mix(subject + 1));
    }

    /** The SplitMix64 finalizer, in which every input bit affects all output bits. */
    static long mix(long number) {
        long mixed = (number ^ (number >>> 30)) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
        return mixed ^ (mixed >>> 31);
    }

    /** Returns a number from 0 (inclusive) to {@code bound} (exclusive). */
    int below(int bound) {
        return (int) Long.remainderUnsigned(mix(start + ++counter * GOLDEN), bound);
    }

    /** Returns a number from {@code least} to {@code most}, inclusive. */
    int between(int least, int most) {
        return least + below(most - least + 1);
    }

    <T> T oneOf(List<T> all) {
        return all.get(below(all.size()));
    }

    /** Returns true with a probability of {@code chance} percent. */
    boolean percent(int chance) {
        return below(100) < chance;
    }
}
