package kvstore.history;

import java.util.Locale;

/**
 * One period of lock ownership, as seen by the holder.
 *
 * @param began when the holder learned that it had acquired the lock
 * @param ended when it released the lock; if it lost the lock, its deadline for stopping; 0 if that deadline had passed
 *     from the start
 * @param saw the fencing token with which the guarded data it found had been written; 0 if there was no data
 * @param written the version of its last write with its own token; 0 if there was none
 */
public record LockTenure(String lock, String program, long token, long began, long ended, long saw, long written)
        implements Witness {
    @Override
    public String describe() {
        return String.format(
                Locale.ROOT,
                "%s had %s for %.1f ms: token %d, found data of token %d, wrote version %d",
                program,
                lock,
                Math.max(0, ended - began) / 1e6,
                token,
                saw,
                written);
    }
}
