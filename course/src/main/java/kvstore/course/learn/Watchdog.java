package kvstore.course.learn;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cli.terminal.Failures;

/**
 * Guards a process against the student's code. It limits that code's output, and terminates the process with a failure
 * and the location if the code calls {@code System.exit} or loops endlessly.
 */
public final class Watchdog {
    /** Begins the report in the log of a terminated process. */
    public static final String FATAL = "FATAL: ";

    /** Ends a log that has reached its limit. */
    public static final String LOG_IS_FULL = "Further output is discarded.";

    /** The system property with the ID of a process that a server must not outlive. */
    public static final String OWNER = "kv.owner.pid";

    /** The system property with the seconds of CPU time that a thread may use without blocking or doing I/O. */
    private static final String LOOP_SECONDS = "kv.loop.seconds";

    private static final long SAMPLE_MILLIS = 20;
    private static final int MAX_LOG_BYTES = 4 << 20;
    private static final int MAX_TERMINAL_BYTES = 16 << 10;

    /** Reading a stack pauses all threads, so it waits until a thread has computed for this long. */
    private static final long SUSPICIOUS_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final AtomicBoolean GUARDS_COMMAND = new AtomicBoolean();

    /**
     * A thread's counters when it was last seen to block, do I/O or leave the student's code.
     *
     * @param call the outermost frame of the student's code, once the stack has been read
     */
    private record Sample(long waits, long cpuNanos, Optional<StackTraceElement> call) {}

    private final PrintStream err = System.err;
    private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    private final long loopSeconds = Long.getLong(LOOP_SECONDS, 10);
    private final Predicate<StackTraceElement> isStudents;
    private final boolean hasLog;
    private final AtomicLong remainingBytes;

    /** @param hasLog whether standard error is a server's log, which has space for stack traces and much output */
    private Watchdog(Predicate<StackTraceElement> isStudents, boolean hasLog) {
        this.isStudents = isStudents;
        this.hasLog = hasLog;
        this.remainingBytes = new AtomicLong(hasLog ? MAX_LOG_BYTES : MAX_TERMINAL_BYTES);
    }

    /** Runs a server, which an uncaught exception also terminates. Takes the name of the main class, and its arguments. */
    public static void main(String[] args) throws ReflectiveOperationException {
        Watchdog watchdog = new Watchdog(frame -> !frame.getClassName().startsWith("kvstore.course."), true);
        watchdog.start();
        Thread.setDefaultUncaughtExceptionHandler(watchdog::crashed);
        Long owner = Long.getLong(OWNER);
        if (owner != null) {
            Thread.ofPlatform().daemon().name("watchdog-owner").start(() -> {
                ProcessHandle.of(owner).ifPresent(process -> process.onExit().join());
                Runtime.getRuntime().halt(ExitStatus.DONE);
            });
        }
        try {
            runMain(args);
        } catch (InvocationTargetException e) {
            watchdog.crashed(Thread.currentThread(), e.getTargetException());
        }
    }

    /** Guards the current command against the classes that the student's class loader defines. Idempotent. */
    public static void guardCommand() {
        if (!GUARDS_COMMAND.getAndSet(true)) {
            new Watchdog(frame -> Failures.STUDENT_LOADER.equals(frame.getClassLoaderName()), false).start();
        }
    }

    /** Runs a child process of a command. The first entry of its class path has the student's classes. */
    public static final class Child {
        private Child() {}

        /** Takes the name of the main class, followed by its arguments. */
        public static void main(String[] args) throws Throwable {
            Path classes = Path.of(System.getProperty("java.class.path").split(File.pathSeparator, 2)[0]);
            new Watchdog(
                            frame -> Files.exists(
                                    classes.resolve(frame.getClassName().replace('.', '/') + ".class")),
                            false)
                    .start();
            try {
                runMain(args);
            } catch (InvocationTargetException e) {
                throw e.getTargetException();
            }
        }
    }

    private static void runMain(String[] args) throws ReflectiveOperationException {
        Class.forName(args[0]).getMethod("main", String[].class).invoke(null, (Object)
                Arrays.copyOfRange(args, 1, args.length));
    }

    private void start() {
        // Standard output is reserved for a command's result, and for the messages of a node in the gym.
        System.setOut(new PrintStream(new BoundedOutput(System.out), true, UTF_8));
        System.setErr(new PrintStream(new BoundedOutput(err), true, UTF_8));
        Runtime.getRuntime().addShutdownHook(new Thread(this::reportExit, "watchdog-exit"));
        Thread sampler = new Thread(this::watch, "watchdog");
        sampler.setDaemon(true);
        sampler.start();
    }

    private synchronized void crashed(Thread thread, Throwable failure) {
        try {
            err.print("\n" + FATAL + "thread " + thread.getName() + ": ");
            failure.printStackTrace(err);
        } finally {
            Runtime.getRuntime().halt(ExitStatus.INTERNAL);
        }
    }

    /** The thread that called {@code exit} is blocked while the shutdown hooks run, so its stack shows the caller. */
    private void reportExit() {
        Thread.getAllStackTraces().forEach((thread, stack) -> reportExit(thread.getName(), List.of(stack)));
        if (hasLog) { // only servers use virtual threads, so other commands are spared the thread dump
            virtualThreads().forEach(thread -> reportExit(thread.name(), thread.frames()));
        }
    }

    private void reportExit(String thread, List<StackTraceElement> stack) {
        List<StackTraceElement> callers = stack.stream()
                .dropWhile(frame -> !frame.getClassName().equals(Runtime.class.getName())
                        || !frame.getMethodName().equals("exit"))
                .dropWhile(frame -> frame.getClassName().startsWith("java.lang."))
                .toList();
        if (!callers.isEmpty() && isStudents.test(callers.get(0))) {
            terminate(thread, "called System.exit", callers);
        }
    }

    /** Returns the virtual thread that a platform thread is running, if any. Its CPU time counts for that carrier. */
    private Optional<VirtualThreadStack> mountedOn(ThreadInfo thread) {
        if (Stream.of(thread.getStackTrace())
                .noneMatch(frame -> frame.getClassName().equals("java.lang.VirtualThread"))) {
            return Optional.empty();
        }
        return virtualThreads().stream()
                .filter(virtual -> virtual.carrier().equals(OptionalLong.of(thread.getThreadId())))
                .findFirst();
    }

    private List<VirtualThreadStack> virtualThreads() {
        try {
            return VirtualThreadStack.all();
        } catch (IOException e) {
            err.println("cannot read the stacks of virtual threads: " + e);
            return List.of();
        }
    }

    private void watch() {
        Map<Long, Sample> previous = Map.of();
        while (true) {
            Map<Long, Sample> current = new HashMap<>();
            for (ThreadInfo thread : threads.getThreadInfo(threads.getAllThreadIds())) {
                if (thread != null && !thread.isInNative()) { // otherwise it has exited, or is doing I/O
                    long id = thread.getThreadId();
                    Sample now = new Sample(thread.getWaitedCount(), threads.getThreadCpuTime(id), Optional.empty());
                    current.put(id, follow(id, previous.getOrDefault(id, now), now));
                }
            }
            previous = current;
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(SAMPLE_MILLIS));
        }
    }

    /** Returns the sample since which a thread has computed in one call of the student's code. */
    private Sample follow(long id, Sample since, Sample now) {
        long computed = now.cpuNanos() - since.cpuNanos();
        if (since.waits() != now.waits()) {
            return now;
        }
        ThreadInfo thread = computed < SUSPICIOUS_NANOS ? null : threads.getThreadInfo(id, Integer.MAX_VALUE);
        if (thread == null) {
            return since;
        }
        Optional<VirtualThreadStack> mounted = mountedOn(thread);
        List<StackTraceElement> stack = mounted.map(VirtualThreadStack::frames).orElse(List.of(thread.getStackTrace()));
        Optional<StackTraceElement> call = stack.stream().filter(isStudents).reduce((inner, outer) -> outer);
        if (call.isEmpty() || !isSameMethod(call.get(), since.call().orElse(call.get()))) {
            return now;
        }
        if (computed > TimeUnit.SECONDS.toNanos(loopSeconds)) {
            terminate(
                    mounted.map(VirtualThreadStack::name).orElse(thread.getThreadName()),
                    "computed for " + loopSeconds + " s without I/O, probably in an endless loop",
                    stack);
        }
        return new Sample(since.waits(), since.cpuNanos(), call);
    }

    private static boolean isSameMethod(StackTraceElement one, StackTraceElement other) {
        return one.getClassName().equals(other.getClassName())
                && one.getMethodName().equals(other.getMethodName());
    }

    private synchronized void terminate(String thread, String what, List<StackTraceElement> stack) {
        if (hasLog) {
            err.println("\n" + FATAL + "thread " + thread + " " + what);
            stack.forEach(frame -> err.println("\tat " + frame));
        } else {
            StackTraceElement place =
                    stack.stream().filter(isStudents).findFirst().orElseThrow();
            err.println("\nkv: your code " + what + ", at " + place.getFileName() + ":" + place.getLineNumber());
        }
        Runtime.getRuntime().halt(ExitStatus.INTERNAL);
    }

    /**
     * Sends what the student's code prints to standard error, up to a limit, so that a loop that prints neither fills
     * the disk nor escapes detection.
     */
    private final class BoundedOutput extends OutputStream {
        private final PrintStream original;

        /** @param original receives the output of other code */
        BoundedOutput(PrintStream original) {
            this.original = original;
        }

        @Override
        public void write(int value) {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            if (!hasLog && Stream.of(Thread.currentThread().getStackTrace()).noneMatch(isStudents)) {
                original.write(bytes, offset, length);
                return;
            }
            long remaining = remainingBytes.getAndAdd(-length);
            if (remaining > 0) {
                err.write(bytes, offset, length);
                if (remaining <= length) {
                    err.println("\n" + LOG_IS_FULL);
                }
            }
        }
    }
}
