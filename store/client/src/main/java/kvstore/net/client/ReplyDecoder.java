package kvstore.net.client;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import kvstore.Entry;
import kvstore.StoreStats;
import kvstore.net.link.Callbacks;
import kvstore.net.link.Failures;
import kvstore.net.link.NetworkThread;
import kvstore.net.v1.Figure;
import kvstore.net.v1.Found;
import kvstore.net.v1.Reply;
import org.jspecify.annotations.Nullable;

/** Converts replies to results and exceptions, for both blocking and asynchronous calls. */
public final class ReplyDecoder {
    static final String OUTCOME_UNKNOWN = "if the request was a write, it may still be applied";

    /** How long an already interrupted thread waits, so that cleanup such as releasing a lock still succeeds. */
    private static final int INTERRUPTED_WAIT_SECONDS = 3;

    private ReplyDecoder() {}

    /** Maps a reply to its result. A failure reply becomes the exception that a local store would have thrown. */
    public static <T extends @Nullable Object> CompletableFuture<T> result(
            CompletableFuture<Reply> reply, Function<Reply, T> read) {
        return result(reply, answer -> {}, read);
    }

    /**
     * Like {@link #result(CompletableFuture, Function)}, but first passes every reply, including failures, to {@code
     * look}.
     */
    public static <T extends @Nullable Object> CompletableFuture<T> result(
            CompletableFuture<Reply> reply, Consumer<Reply> look, Function<Reply, T> read) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Callbacks.whenDone(reply, result, (answer, failure) -> {
            if (failure != null) {
                result.completeExceptionally(failure);
                return;
            }
            look.accept(answer);
            if (answer.hasFailure()) {
                result.completeExceptionally(Failures.exception(answer.getFailure()));
            } else {
                result.complete(read.apply(answer));
            }
        });
        return result;
    }

    /** The value that a reply found, or {@code null}. */
    public static byte @Nullable [] value(Reply reply) {
        return reply.getFound().hasValue() ? reply.getFound().getValue().toByteArray() : null;
    }

    /** The entry that a reply found, or {@code null}. */
    public static @Nullable Entry entry(Reply reply) {
        Found found = reply.getFound();
        long left = found.getTtlMillis();
        return found.hasValue()
                ? new Entry(
                        found.getValue().toByteArray(),
                        expiry(left, found.getDeadlineMillis()),
                        left == 0 ? Optional.empty() : Optional.of(Duration.ofMillis(left)))
                : null;
    }

    /** The statistics in a reply. */
    public static StoreStats stats(Reply reply) {
        StoreStats stats = StoreStats.none();
        for (Figure stat : reply.getFigures().getFiguresList()) {
            stats = stats.with(stat.getName(), stat.getValue(), stat.getUnit());
        }
        return stats;
    }

    /** Returns the expiry time of an entry. Clusters report only the remaining TTL. */
    static Optional<Instant> expiry(long ttlMillis, long deadlineMillis) {
        return deadlineMillis != 0
                ? Optional.of(Instant.ofEpochMilli(deadlineMillis))
                : ttlMillis == 0 ? Optional.empty() : Optional.of(Instant.now().plusMillis(ttlMillis));
    }

    /**
     * Waits for the result of a call. An interrupt during the wait abandons the call at once. If the thread is already
     * interrupted, the call is abandoned only if it takes more than a few seconds. The interrupt status stays set in
     * both cases.
     *
     * @param result must not be shared with other callers, because abandoning the call completes it exceptionally
     * @throws InterruptedIOException if the call was abandoned
     */
    public static <T extends @Nullable Object> T await(CompletableFuture<T> result) throws IOException {
        NetworkThread.checkMayBlock();
        awaitOrAbandon(result);
        try {
            return result.join();
        } catch (CompletionException e) {
            throw thrown(e.getCause() == null ? e : e.getCause());
        }
    }

    /** Pipelines the gets of several keys, and waits for their values. After a failure, abandons the remaining ones. */
    public static List<byte @Nullable []> awaitAll(
            List<byte[]> keys, Function<byte[], CompletableFuture<byte @Nullable []>> get) throws IOException {
        List<CompletableFuture<byte @Nullable []>> calls = new ArrayList<>(keys.size());
        try {
            keys.forEach(key -> calls.add(get.apply(key)));
            List<byte @Nullable []> values = new ArrayList<>(calls.size());
            for (CompletableFuture<byte @Nullable []> call : calls) {
                values.add(await(call));
            }
            return values;
        } catch (IOException | RuntimeException e) {
            calls.forEach(call -> call.completeExceptionally(e));
            throw e;
        }
    }

    private static void awaitOrAbandon(CompletableFuture<?> result) {
        boolean interrupted = Thread.interrupted();
        CountDownLatch done = new CountDownLatch(1);
        Callbacks.whenDone(result, (value, failure) -> done.countDown());
        try {
            if (!interrupted) {
                ForkJoinPool.managedBlock(new LatchBlocker(done));
            } else if (!done.await(INTERRUPTED_WAIT_SECONDS, TimeUnit.SECONDS)) {
                abandon(result);
            }
        } catch (InterruptedException e) {
            interrupted = true;
            abandon(result);
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Lets a pool replace the waiting thread; see {@link kvstore.net.link.Workers#compensating}. */
    private record LatchBlocker(CountDownLatch latch) implements ForkJoinPool.ManagedBlocker {
        @Override
        public boolean block() throws InterruptedException {
            latch.await();
            return true;
        }

        @Override
        public boolean isReleasable() {
            return latch.getCount() == 0;
        }
    }

    private static void abandon(CompletableFuture<?> result) {
        result.completeExceptionally(
                new InterruptedIOException("interrupted while waiting for the server; " + OUTCOME_UNKNOWN));
    }

    /**
     * Abandons {@code source} when {@code dependent} is abandoned after an interrupt, a timeout or a cancellation,
     * which stops its retries.
     *
     * @return {@code dependent}
     */
    public static <T extends @Nullable Object> CompletableFuture<T> abandonTogether(
            CompletableFuture<?> source, CompletableFuture<T> dependent) {
        Callbacks.whenDone(dependent, (value, failure) -> {
            if (failure instanceof InterruptedIOException
                    || failure instanceof CancellationException
                    || failure instanceof TimeoutException) {
                source.completeExceptionally(failure);
            }
        });
        return dependent;
    }

    /** Like {@code thenApply}, but does not wrap a failure, and {@linkplain #abandonTogether abandons} the source. */
    public static <S, T extends @Nullable Object> CompletableFuture<T> map(
            CompletableFuture<S> source, Function<S, T> read) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Callbacks.whenDone(source, result, (value, failure) -> {
            if (failure == null) {
                result.complete(read.apply(value));
            } else {
                result.completeExceptionally(failure);
            }
        });
        return abandonTogether(source, result);
    }

    /**
     * Returns the result of a call with two steps. Unlike with {@code thenCompose}, abandoning the result {@linkplain
     * #abandonTogether abandons} whichever step is running.
     *
     * @param second a dependent of {@code first} that starts the second step
     */
    public static <T extends @Nullable Object> CompletableFuture<T> chain(
            CompletableFuture<?> first, CompletableFuture<CompletableFuture<T>> second) {
        CompletableFuture<T> result = second.thenCompose(step -> step);
        Callbacks.whenDone(second, (step, failure) -> {
            if (failure == null && !step.isDone()) {
                var _ = abandonTogether(step, result);
            }
        });
        return abandonTogether(first, result);
    }

    /** Like {@link #await}, but wraps an {@link IOException} in an {@link UncheckedIOException}. */
    public static <T extends @Nullable Object> T awaitUnchecked(CompletableFuture<T> result) {
        try {
            return await(result);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Rethrows an unchecked exception. Returns a checked one as an {@link IOException} for the caller to throw. */
    static IOException thrown(Throwable failure) {
        return switch (failure) {
            case IOException declared -> declared;
            case RuntimeException undeclared -> throw undeclared;
            case Error error -> throw error;
            default -> new IOException(failure.getMessage(), failure);
        };
    }
}
