package kvstore.cluster.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.net.ClusterStore;
import kvstore.net.Update;
import kvstore.net.UpdateResult;
import kvstore.net.Watch;
import kvstore.net.WatchQuery;

/**
 * A distributed, approximately FIFO work queue. If a worker fails, another worker gets its task when the claim expires.
 * No task is lost, but a task can be started twice; {@link Task#finish} decides whose result counts.
 *
 * <p>A task and its claim are two keys in the same slot: <code>{queue}/task/7</code> and <code>{queue}/claim/7</code>.
 */
public final class WorkQueue {
    private final ClusterStore store;
    private final String tasks;
    private final String claims;
    private final UniqueIds numbers;

    /** @param name the queue's name, without braces */
    public WorkQueue(ClusterStore store, String name) {
        this.store = store;
        this.tasks = "{" + name + "}/task/";
        this.claims = "{" + name + "}/claim/";
        this.numbers = new UniqueIds(store, ("{" + name + "}/numbers").getBytes(UTF_8));
    }

    /** A task claimed by this worker. */
    public final class Task {
        private final byte[] key;
        private final byte[] claim;
        private final long token;
        private final byte[] content;

        private Task(byte[] key, byte[] claim, long token, byte[] content) {
            this.key = key;
            this.claim = claim;
            this.token = token;
            this.content = content;
        }

        public byte[] content() {
            return content.clone();
        }

        /** Extends the claim. Returns {@code false} if it has expired, so that another worker may have the task. */
        public boolean extend(Duration time) throws IOException {
            return store.update(new Update().ifVersion(claim, token).touch(claim, time))
                    .isDone();
        }

        /**
         * Removes the task. Returns {@code false} if the claim has expired, in which case another worker's result
         * counts.
         */
        public boolean finish() throws IOException {
            return store.update(new Update().ifVersion(claim, token).delete(key).delete(claim))
                    .isDone();
        }
    }

    public void add(byte[] content) throws IOException {
        store.put(key(tasks, String.format(Locale.ROOT, "%019d", numbers.next())), content);
    }

    /**
     * Claims the first unclaimed task, if there is one.
     *
     * @param time the duration of the claim, after which another worker can take the task
     */
    public Optional<Task> tryTake(Duration time) throws IOException {
        try (Cursor cursor = store.scan(KeyRange.prefix(tasks.getBytes(UTF_8)))) {
            while (cursor.next()) {
                byte[] task = cursor.key();
                byte[] claim = key(claims, new String(task, UTF_8).substring(tasks.length()));
                UpdateResult claimed = store.update(
                        new Update().ifPresent(task).ifAbsent(claim).put(claim, new byte[0], time));
                if (claimed.isDone()) {
                    return Optional.of(new Task(task, claim, claimed.version(), cursor.value()));
                }
            }
        }
        return Optional.empty();
    }

    /**
     * Blocks until a task can be claimed.
     *
     * @throws InterruptedException if the thread is interrupted. A request that was in flight may still claim a task,
     *     which another worker takes when the claim expires
     */
    public Task take(Duration time) throws IOException, InterruptedException {
        return Interrupts.translate(() -> await(time));
    }

    private Task await(Duration time) throws IOException, InterruptedException {
        Optional<Task> taken = tryTake(time);
        if (taken.isPresent()) {
            return taken.get();
        }
        String both = tasks.substring(0, tasks.indexOf('/') + 1);
        try (Watch watch = store.watch(WatchQuery.prefix(both.getBytes(UTF_8)))) {
            while (taken.isEmpty()) {
                watch.next();
                taken = tryTake(time);
            }
            return taken.get();
        }
    }

    private static byte[] key(String prefix, String number) {
        return (prefix + number).getBytes(UTF_8);
    }
}
