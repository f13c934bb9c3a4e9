package kvstore.simple.operations;

import static kvstore.simple.operations.Stores.send;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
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
        assertThat(send(shutdown, "LOCKED")).isEqualTo(new Reply.Status("locked=false"));
    }

    @Test
    void drainGivesUpOnACommandThatHangs() throws Exception {
        var unused = startSlowCommand(shutdown);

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

    @Test
    void stopDrainsThenClosesTheConnectionsThenTheStore() throws Exception {
        var unused = startSlowCommand(shutdown);
        FutureTask<Boolean> stopped = new FutureTask<>(() -> stop(FOREVER));
        awaitWaiting(start(stopped));

        finish.release();

        assertThat(result(stopped)).isTrue();
        assertThat(events).containsExactly("SLOW executed", "connections closed", "store closed");
    }

    @Test
    void storeStaysOpenUnderACommandThatHangs() throws Exception {
        var unused = startSlowCommand(shutdown);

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
        commandRunsWithoutTheLock(); // or the test would deadlock
        int waiting = finish.getQueueLength();
        Future<Reply> reply = inThread(() -> send(handler, "SLOW"));
        Eventually.isTrue(() -> finish.getQueueLength() > waiting);
        return reply;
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
