package kvstore.cluster.contacts;

import java.io.InterruptedIOException;
import java.util.concurrent.TimeUnit;

/** A delay between retries. */
public final class RetryDelay {
    private RetryDelay() {}

    /**
     * Sleeps.
     *
     * @param before the awaited event, for the error message if the thread is interrupted
     */
    public static void millis(long millis, String before) throws InterruptedIOException {
        try {
            TimeUnit.MILLISECONDS.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted before " + before);
        }
    }
}
