package kvstore.lab.experiments;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import kvstore.io.AppendFile;
import kvstore.io.Disk;
import kvstore.io.ForwardingDisk;

/**
 * A disk that pauses background work. Only the thread that made it can create and delete files; every other thread
 * blocks there until {@link #release}.
 */
final class PausedDisk extends ForwardingDisk {
    private static final int MAX_SECONDS = 20;

    private final Thread free = Thread.currentThread();
    private final CountDownLatch arrived = new CountDownLatch(1);
    private final CountDownLatch released = new CountDownLatch(1);

    PausedDisk(Disk disk) {
        super(disk);
    }

    void release() {
        released.countDown();
    }

    /** Blocks until another thread is paused, or until a time limit has passed. */
    void awaitPaused() throws IOException {
        try {
            arrived.await(MAX_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for a thread to be paused", e);
        }
    }

    private void pause() throws IOException {
        if (Thread.currentThread() != free) {
            arrived.countDown();
            try {
                released.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted while paused", e);
            }
        }
    }

    @Override
    public AppendFile create(Path file) throws IOException {
        pause();
        return super.create(file);
    }

    @Override
    public void delete(Path file) throws IOException {
        pause();
        super.delete(file);
    }
}
