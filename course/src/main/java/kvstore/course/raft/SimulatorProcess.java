package kvstore.course.raft;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.course.raft.ForkedSimulator.Kind;
import kvstore.course.raft.ForkedSimulator.Request;
import kvstore.course.raft.ForkedSimulator.Response;
import kvstore.raft.sim.SeedSimulator;

/** The child JVM of a {@link ForkedSimulator}. Reports an exit, an error or an endless loop of the nodes, and halts. */
public final class SimulatorProcess {
    private static final long SAMPLE_MILLIS = 50;
    private static final int MAX_FRAMES = 6;

    private final BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    private final PrintStream responses = new PrintStream(System.out, true, UTF_8);
    private final Tail printed = new Tail();
    private final SeedSimulator simulator = new SeedSimulator();
    private final Thread worker = Thread.currentThread();

    /** Counts the lines from the parent, which is polled regularly while a run is shrunk. */
    private final AtomicLong linesRead = new AtomicLong();

    private volatile boolean isReading;
    private long nextPollNanos;
    private boolean isImpatient;

    private SimulatorProcess() {}

    /** Takes the number of seconds after which a run counts as endless. */
    public static void main(String[] args) throws IOException {
        new SimulatorProcess().serve(Long.parseLong(args[0]));
    }

    private void serve(long loopSeconds) throws IOException {
        System.setIn(InputStream.nullInputStream());
        System.setOut(new PrintStream(printed, true, UTF_8));
        System.setErr(System.out);
        Thread.setDefaultUncaughtExceptionHandler((thread, error) -> halt("threw " + error, error.getStackTrace()));
        Runtime.getRuntime().addShutdownHook(new Thread(() -> halt("called System.exit", worker.getStackTrace())));
        Thread watchdog = new Thread(() -> watch(loopSeconds), "watchdog");
        watchdog.setDaemon(true);
        watchdog.start();
        while (true) {
            Request request = ForkedSimulator.JSON.fromJson(read(), Request.class);
            printed.reset();
            try {
                respond(Kind.RESULT, ForkedSimulator.JSON.toJson(execute(request)));
            } catch (IllegalArgumentException e) {
                respond(Kind.INVALID, String.valueOf(e.getMessage()));
            }
        }
    }

    private Object execute(Request request) {
        nextPollNanos = System.nanoTime();
        isImpatient = false;
        return switch (request.method()) {
            case PROFILES -> simulator.profiles();
            case SEARCH -> simulator.search(request.text(), request.firstSeed(), request.seeds(), this::isImpatient);
            case REPLAY -> simulator.replay(request.text());
            case VARIANTS -> simulator.variants(request.text());
        };
    }

    private boolean isImpatient() {
        if (!isImpatient && System.nanoTime() - nextPollNanos >= 0) {
            respond(Kind.POLL, "");
            isImpatient = Boolean.parseBoolean(read());
            nextPollNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(SAMPLE_MILLIS);
        }
        return isImpatient;
    }

    /** Returns the parent's next line, or halts if the parent has ended. */
    private String read() {
        isReading = true;
        try {
            String line = requests.readLine();
            if (line == null) {
                Runtime.getRuntime().halt(0);
            }
            linesRead.incrementAndGet();
            return Objects.requireNonNull(line);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            isReading = false;
        }
    }

    private void respond(Kind kind, String text) {
        responses.println(ForkedSimulator.JSON.toJson(new Response(kind, text, printed.lines())));
    }

    /** Counts samples instead of time, so that a suspended computer causes no false alarm. */
    private void watch(long loopSeconds) {
        Optional<ProcessHandle> parent = ProcessHandle.current().parent();
        long seen = -1;
        for (long idle = 0; idle * SAMPLE_MILLIS < TimeUnit.SECONDS.toMillis(loopSeconds); idle++) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(SAMPLE_MILLIS));
            if (parent.isPresent() && !parent.get().isAlive()) {
                Runtime.getRuntime().halt(0);
            }
            long progress = simulator.runCount() + linesRead.get();
            if (isReading || progress != seen) {
                seen = progress;
                idle = 0;
            }
        }
        halt(
                "did not finish a run in " + loopSeconds + " s, probably because of an endless loop",
                worker.getStackTrace());
    }

    private void halt(String what, StackTraceElement[] stack) {
        try {
            respond(
                    Kind.FATAL,
                    Stream.of(stack)
                            .filter(frame -> frame.getClassName().startsWith("kvstore."))
                            .limit(MAX_FRAMES)
                            .map(frame -> "\n  at " + frame)
                            .collect(Collectors.joining("", "your nodes " + what, "")));
        } finally {
            Runtime.getRuntime().halt(1);
        }
    }

    /** Keeps the end of the nodes' output. */
    private static final class Tail extends ByteArrayOutputStream {
        private static final int KEPT_BYTES = 8192;
        private static final int KEPT_LINES = 20;

        @Override
        public synchronized void write(int value) {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public synchronized void write(byte[] bytes, int offset, int length) {
            super.write(bytes, offset, length);
            if (count > 2 * KEPT_BYTES) {
                System.arraycopy(buf, count - KEPT_BYTES, buf, 0, KEPT_BYTES);
                count = KEPT_BYTES;
            }
        }

        List<String> lines() {
            List<String> lines = toString(UTF_8).lines().toList();
            return lines.subList(Math.max(0, lines.size() - KEPT_LINES), lines.size());
        }
    }
}
