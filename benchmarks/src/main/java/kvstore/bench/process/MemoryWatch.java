package kvstore.bench.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/**
 * Samples this process's memory use every 20 ms, because the kernel tracks only the total peak, not the peaks of
 * anonymous and file-backed memory. Spikes between samples are missed.
 */
public final class MemoryWatch implements AutoCloseable {
    private static final long EVERY_MILLIS = 20;

    private final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "memory-watch");
        thread.setDaemon(true);
        return thread;
    });
    private final ScheduledFuture<?> looking;
    private long anonymousBytes;
    private long fileBytes;

    /** Starts sampling. */
    public MemoryWatch() {
        looking = executor.scheduleAtFixedRate(this::look, 0, EVERY_MILLIS, TimeUnit.MILLISECONDS);
    }

    private synchronized void look() {
        try {
            ProcessMemory memory = ProcessMemory.now();
            anonymousBytes = Math.max(anonymousBytes, memory.anonymousBytes());
            fileBytes = Math.max(fileBytes, memory.fileBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Adds the peaks so far to the metrics.
     *
     * @throws IllegalStateException if sampling has failed
     */
    public synchronized void addTo(Measurements measured) throws IOException {
        if (looking.isDone()) {
            throw new IllegalStateException("the process's memory could not be read");
        }
        look();
        measured.add("peakResidentBytes", (double) ProcessMemory.now().peakResidentBytes());
        measured.add("peakAnonymousBytes", (double) anonymousBytes);
        measured.add("peakFileBytes", (double) fileBytes);
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }
}
