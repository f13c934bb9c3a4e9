package kvstore.lab.damage;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import kvstore.io.AppendFile;
import kvstore.io.Disk;
import kvstore.io.ForwardingDisk;

/**
 * A disk that blocks file creation by all threads but its creator until {@link #open} is called. This lets a store be
 * killed before background work, such as a flush, has started.
 */
final class BackgroundGate extends ForwardingDisk {
    private final Thread owner = Thread.currentThread();
    private final CountDownLatch open = new CountDownLatch(1);

    BackgroundGate(Disk disk) {
        super(disk);
    }

    void open() {
        open.countDown();
    }

    @Override
    public AppendFile create(Path file) throws IOException {
        if (Thread.currentThread() != owner) {
            try {
                open.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted before " + file + " was created");
            }
        }
        return super.create(file);
    }
}
