package kvstore.cluster.recipes;

import java.io.IOException;
import java.io.InterruptedIOException;

/** Reports an interrupt in the same way whether a blocking recipe was waiting for a watch or for a response. */
final class Interrupts {
    @FunctionalInterface
    interface Blocking<T> {
        T call() throws IOException, InterruptedException;
    }

    private Interrupts() {}

    /**
     * Runs a call, and converts a request that was abandoned because of an interrupt to an
     * {@link InterruptedException}.
     */
    static <T> T translate(Blocking<T> blocking) throws IOException, InterruptedException {
        try {
            return blocking.call();
        } catch (InterruptedIOException e) {
            if (!Thread.interrupted()) {
                throw e; // a timeout, not an interrupt
            }
            InterruptedException interrupted = new InterruptedException(e.getMessage());
            interrupted.initCause(e);
            throw interrupted;
        }
    }
}
