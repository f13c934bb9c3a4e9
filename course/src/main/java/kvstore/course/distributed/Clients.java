package kvstore.course.distributed;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Sessions that work concurrently, each on a thread of its own. */
record Clients(List<Session> sessions) implements Closeable {
    /** The work of one client. */
    @FunctionalInterface
    interface Work {
        void run(Session session) throws IOException, InterruptedException;
    }

    static Clients of(int count, Supplier<Session> session) {
        return new Clients(Stream.generate(session).limit(count).toList());
    }

    /** Returns a view of the first client. */
    Clients first() {
        return new Clients(sessions.subList(0, 1));
    }

    /** Runs the work in every session, and waits for all. Throws the first failure. */
    void run(Work work) throws IOException, InterruptedException {
        List<Callable<Boolean>> tasks = sessions.stream()
                .<Callable<Boolean>>map(session -> () -> {
                    work.run(session);
                    return true;
                })
                .toList();
        try (ExecutorService threads = Executors.newFixedThreadPool(tasks.size())) {
            for (Future<Boolean> task : threads.invokeAll(tasks)) {
                task.get();
            }
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException failure) {
                throw failure;
            }
            throw new IllegalStateException("a client failed", e.getCause());
        }
    }

    @Override
    public void close() throws IOException {
        for (Session session : sessions) {
            session.close();
        }
    }
}
