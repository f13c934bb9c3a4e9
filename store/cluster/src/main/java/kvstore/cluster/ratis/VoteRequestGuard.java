package kvstore.cluster.ratis;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import kvstore.io.internal.BackgroundThreads;

/**
 * Abandons a vote request as soon as this member is no longer a candidate.
 *
 * <p>A candidate steps down when it learns of a better one. But Ratis responds to that candidate only after its own
 * election has ended, which waits for all members, including a leader that has just died. The vote would arrive too
 * late and force another election.
 */
final class VoteRequestGuard {
    private static final Executor QUESTIONS = BackgroundThreads.named("kvstore-vote");
    private static final int LOOK_MILLIS = 10;

    private VoteRequestGuard() {}

    /**
     * Runs the request on another thread, because a thread blocked on a socket cannot be woken.
     *
     * @throws IOException if the request fails, or if the member stops being a candidate before the response arrives
     */
    static <T> T askWhile(BooleanSupplier isCandidate, Callable<T> question) throws IOException {
        FutureTask<T> answer = new FutureTask<>(question);
        QUESTIONS.execute(answer);
        try {
            while (true) {
                try {
                    return answer.get(LOOK_MILLIS, TimeUnit.MILLISECONDS);
                } catch (TimeoutException notYet) {
                    if (!isCandidate.getAsBoolean()) {
                        throw new IOException("this member is no longer a candidate", notYet);
                    }
                }
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the election is over");
        } finally {
            answer.cancel(true);
        }
    }
}
