package kvstore.lab.experiments;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import kvstore.io.AppendFile;
import kvstore.io.Disk;
import kvstore.io.ForwardingDisk;
import org.jspecify.annotations.Nullable;

/**
 * A disk that makes concurrent writers share a group commit, regardless of the machine's load. It pauses the first
 * writer in its fsync until all others are queued, so that they form the next group.
 */
final class GroupScheduler extends ForwardingDisk {
    private static final long POLL_NANOS = 50_000;

    /** Set in writer threads only, so that background work is never paused. */
    private static final ThreadLocal<@Nullable CompletableFuture<Boolean>> ALL_STARTED = new ThreadLocal<>();

    GroupScheduler(Disk disk) {
        super(disk);
    }

    /** Starts each writer in its own thread once the previous one has blocked or finished. Does not wait for results. */
    void start(List<? extends FutureTask<?>> writers) {
        CompletableFuture<Boolean> allStarted = new CompletableFuture<>();
        try {
            for (FutureTask<?> writer : writers) {
                Thread thread = new Thread(
                        () -> {
                            ALL_STARTED.set(allStarted);
                            writer.run();
                        },
                        "lab-writer");
                thread.setDaemon(true);
                thread.start();
                while (thread.getState() == Thread.State.RUNNABLE) {
                    LockSupport.parkNanos(POLL_NANOS);
                }
            }
        } finally {
            allStarted.complete(true);
        }
    }

    @Override
    public AppendFile create(Path file) throws IOException {
        return new PausingFile(super.create(file));
    }

    @Override
    public AppendFile openLog(Path file, long end) throws IOException {
        return new PausingFile(super.openLog(file, end));
    }

    private record PausingFile(AppendFile file) implements AppendFile {
        @Override
        public void append(byte[] bytes, int offset, int length) throws IOException {
            file.append(bytes, offset, length);
        }

        @Override
        public long size() {
            return file.size();
        }

        @Override
        public void force() throws IOException {
            CompletableFuture<Boolean> allStarted = ALL_STARTED.get();
            if (allStarted != null) {
                allStarted.join();
            }
            file.force();
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
