package kvstore.course.gym.run;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import kvstore.course.gym.Failure;

/**
 * Records the first failure reported by any component and aborts the run.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class FailureLatch {
    /** Thrown by the waiting methods once the run has failed. */
    static final class StoppedException extends Exception {
        private static final long serialVersionUID = 1;
    }

    private final CompletableFuture<Failure> first = new CompletableFuture<>();

    /** Reports an error in the program under test. */
    void fail(Failure failure) {
        first.complete(failure);
    }

    /** Aborts the run for a reason unrelated to the program under test. */
    void stop(Throwable reason) {
        first.completeExceptionally(reason);
    }

    /** Waits for a result, or throws as soon as the run fails. */
    <T> T await(CompletableFuture<T> result) throws StoppedException, IOException, InterruptedException {
        try {
            CompletableFuture.anyOf(result, first).get();
        } catch (ExecutionException e) {
            throw unexpected(e);
        }
        if (first.isDone()) {
            throw new StoppedException();
        }
        return result.join();
    }

    /** Sleeps for the given time, or throws as soon as the run fails. */
    void await(Duration time) throws StoppedException, IOException, InterruptedException {
        try {
            first.get(time.toNanos(), TimeUnit.NANOSECONDS);
            throw new StoppedException();
        } catch (TimeoutException e) {
            return; // the normal case: no failure
        } catch (ExecutionException e) {
            throw unexpected(e);
        }
    }

    /** Returns the first error found in the program, if any. */
    Optional<Failure> failure() {
        return first.isDone() && !first.isCompletedExceptionally() ? Optional.of(first.join()) : Optional.empty();
    }

    private static IOException unexpected(ExecutionException e) {
        Throwable reason = e.getCause() == null ? e : e.getCause();
        if (reason instanceof RuntimeException bug) {
            throw bug;
        }
        if (reason instanceof Error error) {
            throw error;
        }
        return new IOException("the run could not continue: " + reason.getMessage(), reason);
    }
}
