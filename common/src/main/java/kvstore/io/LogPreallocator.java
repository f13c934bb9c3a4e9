package kvstore.io;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import kvstore.io.internal.BackgroundThreads;
import kvstore.io.internal.OverwritingFileSystems;
import org.jspecify.annotations.Nullable;

/**
 * Preallocates zero-filled space after the end of a {@link LogFile}, in extents ("steps") proportional to the file's
 * size. While the log fills one extent, a background thread prepares the next, so that appends need not wait.
 *
 * <p>Extents are memory-mapped only on {@link OverwritingFileSystems}. The first write to each mapped page causes a
 * page fault of a microsecond or more, so the background thread touches the pages in advance.
 *
 * <p>Linux can cache zeros written in a single call in one 2 MB huge page, which takes one fault instead of 512 (on
 * ext4 since 6.16). Large extents are therefore written in pieces of that size.
 *
 * <p><b>Threads.</b> Not thread-safe. The background threads are an internal detail.
 */
final class LogPreallocator {
    private static final long PAGE_BYTES = 4 << 10;
    private static final long MAX_STEP_BYTES = 4 << 20;

    /** Smaller logs are not preallocated, so that a command that writes one key starts no thread. */
    static final long SMALLEST_LOG_WITH_ROOM = 64 << 10;

    private static final int LARGE_PAGE_BYTES = AppendFile.LARGE_PIECE_BYTES;

    private static final ByteBuffer ZEROS = ByteBuffer.allocateDirect(64 << 10).asReadOnlyBuffer();

    /** A single thread shared by all logs of the process, which exits when idle. */
    private static final Executor BACKGROUND = backgroundThread("kvstore-log-room");

    /** Unmapping waits for every thread of the JVM, so it must delay neither an append nor the next extent. */
    private static final Executor UNMAPPING = backgroundThread("kvstore-log-unmap");

    private final Path path;
    private final UninterruptibleFile file;
    private long end;

    /**
     * The next extent. Not a {@code CompletableFuture}, which may never complete if its task runs out of memory, so
     * that close would hang.
     */
    private @Nullable FutureTask<Step> coming;

    /** The mappings of full extents, until they are unmapped. */
    private final Queue<Mapping> retired = new ConcurrentLinkedQueue<>();

    private @Nullable Mapping window;
    private long windowStart;
    private @Nullable Boolean mappable;
    private @Nullable IOException failure;

    /** A prepared extent, which is empty if preallocation failed. */
    private record Step(
            long end, @Nullable Mapping window, @Nullable IOException failure) {}

    /** @param fileEnd the offset from which the file holds only zeros, if anything */
    LogPreallocator(Path path, UninterruptibleFile file, long fileEnd) throws IOException {
        this.path = path;
        this.file = file;
        this.end = Math.max(fileEnd, file.length());
    }

    /** Returns the end of the preallocated space. */
    long end() {
        return end;
    }

    /**
     * Returns the mapping of the last extent, from {@link #windowStart} to {@link #end}. Invalid after {@link #extend}.
     */
    @Nullable
    MappedMemory window() {
        return window == null ? null : window.memory();
    }

    long windowStart() {
        return windowStart;
    }

    /** Returns the failure of the last preallocation, or {@code null} if there was none. */
    @Nullable
    IOException failure() {
        return failure;
    }

    /**
     * Called before an append that does not fit into the preallocated space. Afterwards the append either fits or may
     * be written without preallocation, because the log is still short, the append is larger than an extent, or the
     * disk is full.
     *
     * @param mapped whether to map the next extents
     */
    void extend(long fileEnd, int length, boolean mapped) {
        takeComing();
        if (length > end - fileEnd) {
            end = fileEnd + length;
            replaceWindow(null);
        }
        if (end >= SMALLEST_LOG_WITH_ROOM) {
            long from = end;
            boolean map = mapped && isMappable();
            FutureTask<Step> next = new FutureTask<>(() -> makeStep(fileEnd, from, map));
            BACKGROUND.execute(next);
            coming = next;
            if (!retired.isEmpty()) {
                UNMAPPING.execute(this::unmapRetired);
            }
        }
    }

    /** Waits for any background preallocation and releases all mappings. */
    void close() {
        takeComing();
        replaceWindow(null);
        unmapRetired();
    }

    private void replaceWindow(@Nullable Mapping next) {
        if (window != null) {
            retired.add(window);
        }
        window = next;
    }

    /** Synchronized, so that {@link #close} also waits for a mapping that the unmapping thread has taken. */
    private synchronized void unmapRetired() {
        for (Mapping full = retired.poll(); full != null; full = retired.poll()) {
            full.unmap();
        }
    }

    private void takeComing() {
        if (coming != null) {
            FutureTask<Step> made = coming;
            coming = null;
            Step step = BackgroundThreads.resultOf(made);
            failure = step.failure();
            if (step.end() > end) {
                replaceWindow(step.window());
                windowStart = end;
                end = step.end();
            }
        }
    }

    private Step makeStep(long fileEnd, long from, boolean map) {
        long step = Math.min(from, MAX_STEP_BYTES);
        boolean inLargePages = map && step >= LARGE_PAGE_BYTES;
        long page = inLargePages ? LARGE_PAGE_BYTES : PAGE_BYTES;
        long to = (from + step + page - 1) / page * page;
        // This thread is never interrupted, so using the channel here cannot close the file for other threads.
        try {
            FileChannel channel = file.channel();
            if (channel.size() < fileEnd) {
                throw new IOException("it was truncated to " + channel.size() + " bytes by another program");
            }
            ByteBuffer zeros = (inLargePages ? LargePage.ZEROS : ZEROS).duplicate();
            for (long at = from; at < to; at += zeros.position()) {
                zeros.clear().limit((int) Math.min(zeros.capacity() - at % zeros.capacity(), to - at));
                channel.write(zeros, at);
            }
            return new Step(to, map ? touched(channel, from, to - from) : null, null);
        } catch (IOException e) {
            // A full or failing disk. The next append determines for itself whether its bytes can be written.
            return new Step(from, null, e);
        }
    }

    /** Maps a zero-filled region and pre-faults it by writing a zero to each page. */
    private static Mapping touched(FileChannel channel, long from, long length) throws IOException {
        Mapping mapping = Mapping.of(channel, FileChannel.MapMode.READ_WRITE, from, length);
        if (!mapping.memory().touch()) {
            mapping.unmap();
            throw new IOException("its preallocated space cannot be written through a mapping");
        }
        return mapping;
    }

    private boolean isMappable() {
        if (mappable == null) {
            try {
                mappable = OverwritingFileSystems.hold(path);
            } catch (IOException e) {
                mappable = false; // unknown file system: use system calls
            }
        }
        return mappable;
    }

    /** Lazy holder of the huge-page buffer, allocated when a log first needs it. */
    private static final class LargePage {
        static final ByteBuffer ZEROS = zeros();

        private static ByteBuffer zeros() {
            try {
                return ByteBuffer.allocateDirect(LARGE_PAGE_BYTES).asReadOnlyBuffer();
            } catch (OutOfMemoryError e) {
                return LogPreallocator.ZEROS; // smaller writes work too
            }
        }
    }

    private static Executor backgroundThread(String name) {
        ThreadPoolExecutor executor =
                new ThreadPoolExecutor(1, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), work -> {
                    Thread thread = new Thread(null, work, name, 0, false);
                    thread.setDaemon(true);
                    thread.setContextClassLoader(null); // as in BackgroundThreads
                    return thread;
                });
        executor.allowCoreThreadTimeOut(true);
        return executor;
    }
}
