package kvstore.course.distributed;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import kvstore.admin.cluster.NodePorts;
import kvstore.cli.terminal.Environment;
import kvstore.course.launch.Deployment;
import kvstore.course.launch.Program;
import kvstore.course.learn.Watchdog;
import kvstore.course.learn.Week;
import kvstore.io.RealDisk;
import kvstore.simple.operations.PasswordFile;
import kvstore.simple.operations.PasswordHash;
import kvstore.simple.server.Command;
import kvstore.simple.server.Reply;
import kvstore.simple.store.ServiceProcess;
import org.jspecify.annotations.Nullable;

/**
 * The processes of one week, and what a fault or an operator does to them.
 *
 * <p><b>Threads.</b> A shutdown hook may call {@link #close}. No process starts and no file is created afterwards.
 */
final class Servers implements Closeable {
    private static final String ROUTER = "router";
    private static final Pattern ELECTED = Pattern.compile("\\bleader in term ([0-9]{1,18})\\b");
    private static final int PORT_ATTEMPTS = 100;

    private final Week week;
    private final Path directory;
    private final Program program;
    private final Environment environment;
    private final String password = UUID.randomUUID().toString();
    private final Thread owner = Thread.currentThread();

    /** The replicas of each shard. A router is in front of several shards. */
    private final List<List<String>> shards;

    // Guarded by this object's lock.
    private @Nullable Deployment deployment;
    private @Nullable String dead;
    private boolean isClosed;

    Servers(Week week, Path directory, Program program, Environment environment) {
        this.week = week;
        this.directory = directory;
        this.program = program.with(List.of(
                // The optimising compiler of so many JVMs would compete with the whole measurement.
                "-XX:TieredStopAtLevel=1",
                // A killed JVM deletes none of its files, so it must have none outside the directory.
                "-Djava.io.tmpdir=" + temporary(),
                "-XX:+PerfDisableSharedMem",
                "-D" + ServiceProcess.KEEP_PASSWORD + "=true",
                "-D" + Watchdog.OWNER + "=" + ProcessHandle.current().pid()));
        this.environment = environment;
        this.shards = switch (week) {
            case WEEK4 -> List.of(List.of("server"));
            case WEEK5 -> List.of(List.of("s1"), List.of("s2"));
            case WEEK6 -> List.of(List.of("a", "b"));
            case WEEK7, WEEK8 -> List.of(List.of("n1", "n2", "n3"));
            case WEEK9, WEEK10 -> List.of(List.of("g1n1", "g1n2", "g1n3"), List.of("g2n1", "g2n2", "g2n3"));
            default -> throw new IllegalArgumentException("not a distributed store: week=" + week);
        };
    }

    /** Returns a first port below the ephemeral range. A week uses ten ports from it, and from 100 less to 200 more. */
    private static int freePort() throws IOException {
        for (int attempt = 1; ; attempt++) {
            int first = ThreadLocalRandom.current().nextInt(10_000, 32_000);
            try {
                NodePorts.require(
                        IntStream.of(-100, 0, 100, 200).flatMap(at -> IntStream.range(first + at, first + at + 10)),
                        "");
                return first;
            } catch (IOException taken) {
                if (attempt == PORT_ATTEMPTS) {
                    throw new IOException("found no free ports on loopback", taken);
                }
            }
        }
    }

    /** Returns the temporary directory of the processes. */
    Path temporary() {
        return directory.resolve("tmp");
    }

    Week week() {
        return week;
    }

    List<List<String>> shards() {
        return shards;
    }

    List<String> names() {
        List<String> names = new ArrayList<>(shards.size() > 1 ? List.of(ROUTER) : List.of());
        shards.forEach(names::addAll);
        return names;
    }

    /** Starts all processes on free ports, and puts all shards into service. */
    void start(List<String> javaOptions) throws IOException, InterruptedException {
        start(names(), program.with(javaOptions));
        if (week == Week.WEEK9 || week == Week.WEEK10) {
            try (Session router = session(List.of(ROUTER))) {
                router.call(Command.of("JOIN", 2), Reply.Status.class);
            }
        }
    }

    private synchronized void start(List<String> names, Program code) throws IOException, InterruptedException {
        if (isClosed) {
            throw new InterruptedIOException("the comparison was stopped");
        }
        if (deployment == null) {
            deployment = Deployment.open(week, directory, freePort());
            Files.createDirectory(temporary());
            if (week == Week.WEEK10) {
                // One iteration suffices for a random password, and keeps logins out of the times.
                new PasswordFile(RealDisk.instance(), diskOf(ROUTER)).write(PasswordHash.of(password, 1));
            }
        }
        deployment().start(names, code, environment);
        dead = null;
    }

    /** Returns a client that tries these processes in turn. */
    Session session(List<String> names) {
        return new Session(names.stream().map(deployment()::portOf).toList(), password);
    }

    /** Returns a command as a shard's replicas accept it without their router. */
    Command direct(List<String> shard, Command command) throws IOException {
        return deployment().admittedBy(shard.getFirst(), command);
    }

    /** Returns the process that a client should use: the router, or else the leader. */
    String front() throws IOException {
        return shards.size() > 1 ? ROUTER : leaderOf(shards.getFirst());
    }

    /** Returns the processes that a client may try after a failure. */
    List<String> fronts() {
        return shards.size() > 1 ? List.of(ROUTER) : shards.getFirst();
    }

    /** Returns the running replica that has won the latest election, or the first one if there are no elections. */
    private synchronized String leaderOf(List<String> shard) throws IOException {
        List<String> running = shard.stream().filter(name -> !name.equals(dead)).toList();
        String leader = running.getFirst();
        long latest = 0;
        for (String name : running) {
            String log = Files.readString(deployment().logOf(name), ISO_8859_1);
            if (log.contains(Watchdog.LOG_IS_FULL)) {
                throw new IOException(name + " has filled its log; remove the print statements from your code");
            }
            for (MatchResult election : ELECTED.matcher(log).results().toList()) {
                long term = Long.parseLong(election.group(1));
                leader = term > latest ? name : leader;
                latest = Math.max(latest, term);
            }
        }
        return leader;
    }

    /** Kills a shard's leader like {@code kill -9}, and returns its name. Unless it keeps its disk, its files vanish. */
    synchronized String killLeader(List<String> shard, boolean keepsDisk) throws IOException, InterruptedException {
        String name = leaderOf(shard);
        if (deployment().stop(List.of(name), environment).isEmpty()) {
            throw new IOException(name + " has exited by itself");
        }
        dead = name;
        if (!keepsDisk) {
            Files.move(diskOf(name), lostDisk());
        }
        return name;
    }

    /** Restarts the killed process, if any, with the files that it had. A fault can then be repeated. */
    synchronized void undoFault() throws IOException, InterruptedException {
        if (dead != null) {
            if (Files.exists(lostDisk())) {
                Files.move(lostDisk(), diskOf(dead));
            }
            start(List.of(dead), program);
        }
    }

    /** Does what an operator would do about the killed process, and returns a description. */
    synchronized String repair() throws IOException, InterruptedException {
        boolean isEmpty = Files.exists(lostDisk());
        if (isEmpty && week == Week.WEEK6) {
            try (Session standby = session(List.of("b"))) {
                standby.call(Command.of("PROMOTE"), Reply.Int.class);
            }
            return "promote b";
        }
        start(List.of(Objects.requireNonNull(dead)), program);
        return isEmpty ? "restart empty" : "restart";
    }

    private Path diskOf(String name) {
        return deployment().logOf(name).resolveSibling("");
    }

    private Path lostDisk() {
        return directory.resolve("lost-disk");
    }

    private synchronized Deployment deployment() {
        return Objects.requireNonNull(deployment, "the processes were never started");
    }

    /** Kills all processes, and waits until they have exited. */
    @Override
    public void close() throws IOException {
        if (!Thread.currentThread().equals(owner)) {
            owner.interrupt(); // it holds the lock while it waits for processes to start
        }
        synchronized (this) {
            isClosed = true;
            try {
                if (deployment != null) {
                    deployment.stop(names(), environment);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted while stopping the processes of " + week, e);
            }
        }
    }
}
