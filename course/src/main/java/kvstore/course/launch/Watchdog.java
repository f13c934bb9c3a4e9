package kvstore.course.launch;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.lang.reflect.InvocationTargetException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import kvstore.cli.terminal.ExitStatus;
import org.jspecify.annotations.Nullable;

/** Runs a main class, and terminates the process with a stack trace on an uncaught exception or an endless loop. */
public final class Watchdog {
    /** Begins the report in the log of a terminated process. */
    static final String FATAL = "FATAL: ";

    /** The system property with the seconds of CPU time that a thread may use without blocking or doing I/O. */
    static final String LOOP_SECONDS = "kv.loop.seconds";

    private static final long SAMPLE_MILLIS = 20;
    private static final int MAX_OUTPUT_BYTES = 4 << 20;

    /** A thread's counters when it was last seen to block or do I/O. */
    private record Sample(long waits, long cpuNanos) {}

    private final PrintStream err = System.err;
    private final long loopSeconds = Long.getLong(LOOP_SECONDS, 10);

    private Watchdog() {}

    /** Takes the name of the main class, followed by its arguments. */
    public static void main(String[] args) throws ReflectiveOperationException {
        Watchdog watchdog = new Watchdog();
        // Standard output is redirected too, because a node of the gym reserves it for messages.
        PrintStream output = new PrintStream(new BoundedOutput(System.err), true, UTF_8);
        System.setOut(output);
        System.setErr(output);
        Thread.setDefaultUncaughtExceptionHandler(watchdog::crashed);
        Thread sampler = new Thread(watchdog::watch, "watchdog");
        sampler.setDaemon(true);
        sampler.start();
        try {
            Class.forName(args[0]).getMethod("main", String[].class).invoke(null, (Object)
                    Arrays.copyOfRange(args, 1, args.length));
        } catch (InvocationTargetException e) {
            watchdog.crashed(Thread.currentThread(), e.getTargetException());
        }
    }

    private synchronized void crashed(Thread thread, Throwable failure) {
        try {
            err.print("\n" + FATAL + "thread " + thread.getName() + ": ");
            failure.printStackTrace(err);
        } finally {
            Runtime.getRuntime().halt(ExitStatus.INTERNAL);
        }
    }

    private void watch() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        Map<Long, Sample> previous = Map.of();
        while (true) {
            Map<Long, Sample> current = new HashMap<>();
            for (ThreadInfo thread : threads.getThreadInfo(threads.getAllThreadIds())) {
                if (thread == null || thread.isInNative()) {
                    continue; // it has exited, or is doing I/O
                }
                long id = thread.getThreadId();
                Sample now = new Sample(thread.getWaitedCount(), threads.getThreadCpuTime(id));
                Sample last = previous.getOrDefault(id, now);
                Sample since = last.waits() == now.waits() ? last : now;
                current.put(id, since);
                if (now.cpuNanos() - since.cpuNanos() > TimeUnit.SECONDS.toNanos(loopSeconds)) {
                    looped(threads.getThreadInfo(id, Integer.MAX_VALUE));
                }
            }
            previous = current;
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(SAMPLE_MILLIS));
        }
    }

    /** Terminates the process, unless the thread has exited meanwhile. */
    private synchronized void looped(@Nullable ThreadInfo thread) {
        if (thread != null) {
            err.println("\n" + FATAL + "thread " + thread.getThreadName() + " computed for " + loopSeconds
                    + " s without I/O, probably in an endless loop");
            Stream.of(thread.getStackTrace()).forEach(frame -> err.println("\tat " + frame));
            Runtime.getRuntime().halt(ExitStatus.INTERNAL);
        }
    }

    /** Discards output beyond a limit, so that a loop that prints neither fills the disk nor escapes detection. */
    private static final class BoundedOutput extends FilterOutputStream {
        /** Guarded by the lock of the enclosing {@link PrintStream}. */
        private long remaining = MAX_OUTPUT_BYTES;

        BoundedOutput(OutputStream out) {
            super(out);
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            if (remaining > 0) {
                out.write(bytes, offset, length);
                remaining -= length;
                if (remaining <= 0) {
                    out.write("\nFurther output is discarded.\n".getBytes(UTF_8));
                }
            }
        }
    }
}
