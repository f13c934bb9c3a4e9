package kvstore.simple.operations;

import static kvstore.simple.operations.Stores.send;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import kvstore.simple.server.Client;
import kvstore.simple.server.Command;
import kvstore.simple.server.Handler;
import kvstore.simple.server.Reply;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SimpleShutdownTest {
    /** Longer than any test, so a drain that returns has not timed out. */
    private static final Duration FOREVER = Duration.ofHours(1);

    private static final Duration SHORT = Duration.ofMillis(20);
    private static final long HANG_SECONDS = 20;
    private static final int RACES = 450;

    /** Each permit lets one SLOW command finish. */
    private final Semaphore finish = new Semaphore(0);

    private final List<String> events = new CopyOnWriteArrayList<>();
    private final Shutdown shutdown = new Shutdown(this::execute);

    @AfterEach
    void finishSlowCommands() {
        finish.release(10);
    }

    @Test
    void idleServerIsDrainedAtOnce() throws Exception {
        assertThat(send(shutdown, "GET")).isEqualTo(Reply.ok());

        assertThat(result(inThread(() -> shutdown.drain(FOREVER)))).isTrue();
    }

    @Test
    void laterCommandIsRejectedWithoutBeingExecutedOrAwaited() throws Exception {
        shutdown.drain(SHORT);

        assertThat(send(shutdown, "SET")).isEqualTo(Shutdown.SHUTTING_DOWN);

        assertThat(events).isEmpty();
        assertThat(shutdown.drain(SHORT)).isTrue();
    }

    @Test
    void failedCommandIsNoLongerInProgress() throws Exception {
        assertThatThrownBy(() -> send(shutdown, "FAIL")).isInstanceOf(IOException.class);

        assertThat(shutdown.drain(SHORT)).isTrue();
    }

    @Test
    void commandRunsWithoutTheLock() throws IOException {
        requireCommandRunsWithoutTheLock();
    }

    private void requireCommandRunsWithoutTheLock() throws IOException {
        assertThat(send(shutdown, "LOCKED")).isEqualTo(new Reply.Status("locked=false"));
    }

    @Test
    void drainGivesUpOnACommandThatHangs() throws Exception {
        var _ = startSlowCommand(shutdown);

        assertThat(result(inThread(() -> shutdown.drain(SHORT)))).isFalse();
    }

    @Test
    void drainRejectsNewCommandsAndWaitsForAllInProgress() throws Exception {
        Future<Reply> first = startSlowCommand(shutdown);
        Future<Reply> second = startSlowCommand(shutdown);
        FutureTask<Boolean> drained = new FutureTask<>(() -> shutdown.drain(FOREVER));
        Thread drainer = start(drained);
        awaitWaiting(drainer);
        assertThat(send(shutdown, "GET")).isEqualTo(Shutdown.SHUTTING_DOWN);

        finish.release();
        Eventually.isTrue(() -> first.isDone() || second.isDone());
        drainer.join(SHORT.toMillis());
        assertThat(drained.isDone()).as("drain has returned during a command").isFalse();
        finish.release();

        assertThat(result(drained)).isTrue();
        assertThat(List.of(result(first), result(second))).containsOnly(Reply.ok());
    }

    /**
     * No test can stop a thread between two synchronized blocks, so this one lets a command and a drain race for the lock,
     * in each order. A right solution passes every race.
     */
    @Test
    void drainNeverMissesACommandThatIsAboutToStart() throws Exception {
        for (int race = 0; race < RACES; race++) {
            CompletableFuture<Boolean> drained = new CompletableFuture<>();
            Shutdown racing = new Shutdown(command -> new Reply.Status("drained=" + drained.join()));
            FutureTask<Reply> reply = new FutureTask<>(() -> send(racing, "SET"));
            FutureTask<Boolean> drain = new FutureTask<>(() -> racing.drain(Duration.ZERO));
            List<List<Runnable>> queues = List.of(List.of(reply), List.of(reply, drain), List.of(drain, reply));

            race(racing, queues.get(race % queues.size()));
            drain.run(); // unless it was queued; then it has started already
            drained.complete(result(drain));

            assertThat(result(reply))
                    .withFailMessage("a command started after drain had reported that none was in progress")
                    .isNotEqualTo(new Reply.Status("drained=true"));
        }
    }

    @Test
    void stopDrainsThenClosesTheConnectionsThenTheStore() throws Exception {
        var _ = startSlowCommand(shutdown);
        FutureTask<Boolean> stopped = new FutureTask<>(() -> stop(FOREVER));
        awaitWaiting(start(stopped));

        finish.release();

        assertThat(result(stopped)).isTrue();
        assertThat(events).containsExactly("SLOW executed", "connections closed", "store closed");
    }

    @Test
    void storeStaysOpenUnderACommandThatHangs() throws Exception {
        var _ = startSlowCommand(shutdown);

        assertThat(result(inThread(() -> stop(SHORT)))).isFalse();

        assertThat(events).containsExactly("connections closed");
    }

    @Test
    void clientReceivesTheReplyToItsCommandInProgress() throws Exception {
        try (Connections connections = new Connections(0, () -> shutdown);
                Client client = new Client(connections.port())) {
            Future<Reply> reply = startSlowCommand(client);
            FutureTask<Boolean> stopped = new FutureTask<>(() -> shutdown.stop(connections, () -> {}, FOREVER));
            awaitWaiting(start(stopped));

            finish.release();

            assertThat(result(reply)).isEqualTo(Reply.ok());
            assertThat(result(stopped)).isTrue();
        }
    }

    private Reply execute(Command command) throws IOException {
        switch (command.name()) {
            case "FAIL" -> throw new IOException("the disk failed");
            case "LOCKED" -> {
                return new Reply.Status("locked=" + Thread.holdsLock(shutdown));
            }
            case "SLOW" -> finish.acquireUninterruptibly();
            default -> {}
        }
        events.add(command.name() + " executed");
        return Reply.ok();
    }

    private boolean stop(Duration timeout) throws IOException, InterruptedException {
        return shutdown.stop(() -> events.add("connections closed"), () -> events.add("store closed"), timeout);
    }

    private Future<Reply> startSlowCommand(Handler handler) throws Exception {
        requireCommandRunsWithoutTheLock(); // or the test would deadlock
        int waiting = finish.getQueueLength();
        Future<Reply> reply = inThread(() -> send(handler, "SLOW"));
        Eventually.isTrue(() -> finish.getQueueLength() > waiting);
        return reply;
    }

    /** Queues the tasks for a lock, and releases it. Returns just as a single task gets the lock, to race with it. */
    private static void race(Object lock, List<Runnable> tasks) {
        List<Thread> threads = new ArrayList<>();
        synchronized (lock) {
            for (Runnable task : tasks) {
                Thread thread = start(task);
                threads.add(thread);
                while (thread.getState() == Thread.State.RUNNABLE) {
                    LockSupport.parkNanos(1);
                }
            }
        }
        while (threads.size() == 1 && threads.get(0).getState() == Thread.State.BLOCKED) {
            Thread.onSpinWait();
        }
    }

    private static void awaitWaiting(Thread thread) throws Exception {
        Eventually.isTrue(
                () -> thread.getState() != Thread.State.RUNNABLE && thread.getState() != Thread.State.BLOCKED);
    }

    private static <T> Future<T> inThread(Callable<T> call) {
        FutureTask<T> task = new FutureTask<>(call);
        start(task);
        return task;
    }

    private static Thread start(Runnable task) {
        Thread thread = new Thread(task);
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    private static <T> T result(Future<T> future) throws Exception {
        return future.get(HANG_SECONDS, TimeUnit.SECONDS);
    }
}
