package kvstore.outages;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import kvstore.admin.cluster.LocalNode;
import kvstore.nodes.NodeNetwork;
import kvstore.nodes.ProcessCluster;
import kvstore.nodes.Signals;
import kvstore.programs.ShortLivedJvm;
import org.jspecify.annotations.Nullable;

/**
 * Processes that compete for locks. Each in turn is paused or partitioned from the cluster for longer than a lock's
 * TTL.
 */
final class LockPrograms implements Closeable {
    private static final int PROGRAMS = 3;
    private static final int LONGEST_BREAK_MILLIS = 2_000;
    private static final int LONGEST_DELAY_MILLIS = 600;
    private static final long TIMEOUT_SECONDS = 120;

    private final ProcessCluster cluster;
    private final @Nullable NodeNetwork network;
    private final LockReports reports;
    private final Random random;
    private final List<Process> programs = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private final Thread disturbing;
    private final AtomicInteger pauses = new AtomicInteger();
    private final AtomicInteger cuts = new AtomicInteger();
    private volatile boolean enough;

    /**
     * @param network has an address for each program after those of the nodes; if {@code null}, programs are only
     *     paused
     */
    LockPrograms(ProcessCluster cluster, @Nullable NodeNetwork network, Random random, LockReports reports)
            throws IOException {
        this.cluster = cluster;
        this.network = network;
        this.reports = reports;
        this.random = random;
        String addresses = cluster.nodes().stream().map(LocalNode::address).collect(Collectors.joining(","));
        for (int i = 0; i < PROGRAMS; i++) {
            Process program = start(addresses, i);
            programs.add(program);
            start("reports of program " + i, () -> listen(program));
        }
        disturbing = start("disturbance of programs", this::disturb);
    }

    /** Returns the number of network namespaces that the nodes and programs need. */
    static int networks(int nodes) {
        return nodes + PROGRAMS;
    }

    private Process start(String addresses, int program) throws IOException {
        List<String> command = ShortLivedJvm.command(
                "-Xmx128m",
                "-cp",
                System.getProperty("java.class.path"),
                LockProgram.class.getName(),
                addresses,
                "program" + program,
                Long.toString(random.nextLong()));
        return new ProcessBuilder(network == null ? command : network.inNetworkOf(placeOf(program), command))
                .redirectErrorStream(true)
                .start();
    }

    private String placeOf(int program) throws IOException {
        return "n" + (cluster.nodes().size() + program + 1);
    }

    private Thread start(String name, Runnable work) {
        Thread thread = new Thread(work, name);
        threads.add(thread);
        thread.start();
        return thread;
    }

    private void listen(Process program) {
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(program.getInputStream(), UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                reports.add(line);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("a program is not heard any more", e);
        }
    }

    private void disturb() {
        try {
            while (!enough) {
                TimeUnit.MILLISECONDS.sleep(random.nextInt(LONGEST_BREAK_MILLIS));
                int program = random.nextInt(PROGRAMS);
                if (network == null || random.nextBoolean()) {
                    pause(program);
                } else {
                    cutOff(program, network);
                }
            }
        } catch (IOException e) {
            reports.fail("a program cannot be disturbed: " + e);
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private void pause(int program) throws IOException, InterruptedException {
        reports.add("pause program" + program);
        long process = programs.get(program).pid();
        Signals.signal("-STOP", process);
        try {
            TimeUnit.MILLISECONDS.sleep(ShortOutages.longerThanALock(random));
        } finally {
            Signals.signal("-CONT", process);
        }
        pauses.incrementAndGet();
    }

    /**
     * First drops only the responses, so the cluster still renews the locks. Then delivers the late responses and drops
     * renewals: a client that counted the TTL from the response would hold a lock too long.
     */
    private void cutOff(int program, NodeNetwork from) throws IOException, InterruptedException {
        reports.add("cut off program" + program);
        String place = placeOf(program);
        for (LocalNode node : cluster.nodes()) {
            from.lose(node.name(), place);
        }
        TimeUnit.MILLISECONDS.sleep(random.nextInt(LONGEST_DELAY_MILLIS));
        for (LocalNode node : cluster.nodes()) {
            from.lose(place, node.name());
        }
        for (LocalNode node : cluster.nodes()) {
            from.deliver(node.name(), place);
        }
        TimeUnit.MILLISECONDS.sleep(ShortOutages.longerThanALock(random));
        for (LocalNode node : cluster.nodes()) {
            from.deliver(place, node.name());
        }
        cuts.incrementAndGet();
    }

    /** Waits for a lock acquisition that happens after this call. */
    void awaitNextOwner() throws IOException, InterruptedException {
        long before = reports.taken();
        long started = System.nanoTime();
        while (reports.taken() == before) {
            reports.check();
            if (System.nanoTime() - started > TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS)) {
                throw new AssertionError("none of the programs gets a lock");
            }
            TimeUnit.MILLISECONDS.sleep(5);
        }
    }

    /** Has the programs release all locks and exit. */
    void end() throws IOException, InterruptedException {
        enough = true;
        disturbing.join();
        for (Process program : programs) {
            program.getOutputStream().close();
        }
        for (Process program : programs) {
            if (!program.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                throw new AssertionError("a program does not get a lock, or does not give it free");
            }
        }
        for (Thread thread : threads) {
            thread.join();
        }
        reports.check();
    }

    @Override
    public String toString() {
        return "%d pauses of programs, %d cuts of programs".formatted(pauses.get(), cuts.get());
    }

    @Override
    public void close() {
        enough = true;
        disturbing.interrupt();
        try {
            disturbing.join(); // before the programs, because it resumes the paused one
            programs.forEach(Process::destroyForcibly);
            for (Thread thread : threads) {
                thread.join();
            }
        } catch (InterruptedException e) {
            programs.forEach(Process::destroyForcibly);
            Thread.currentThread().interrupt();
        }
    }
}
