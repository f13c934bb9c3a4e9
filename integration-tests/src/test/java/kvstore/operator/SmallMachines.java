package kvstore.operator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import kvstore.integration.SmallFileSystem;
import kvstore.ports.FreePorts;
import kvstore.programs.Programs;
import kvstore.waiting.Eventually;

/** A cluster whose nodes each have a small heap and their own size-limited file system. */
final class SmallMachines implements Closeable {
    static final int HEAP_MEBIBYTES = 128;
    private static final long COMMAND_MILLIS = 600_000;

    private final Program program;
    private final Path directory;
    private final int diskMebibytes;
    private final Map<String, Machine> machines = new LinkedHashMap<>();

    private record Machine(String address, Path data, Path log, Process process, SmallFileSystem disk) {}

    SmallMachines(Program program, Path directory, int diskMebibytes) {
        this.program = program;
        this.directory = directory;
        this.diskMebibytes = diskMebibytes;
    }

    /** Starts the nodes n1, n2 and so on, and shards the empty cluster. */
    void create(int nodes, int shards) throws Exception {
        for (int node = 1; node <= nodes; node++) {
            start("n" + node);
        }
        run("cluster balance --yes --shards " + shards);
    }

    /** Starts a node on a new machine, and waits until it has joined. */
    void start(String name, String... options) throws Exception {
        Path mountPoint = Files.createDirectories(directory.resolve(name));
        Optional<SmallFileSystem> disk = SmallFileSystem.tryMount(mountPoint, diskMebibytes);
        if (disk.isEmpty()) {
            Programs.skip("a cluster with small disks", "no tmpfs can be mounted here");
        }
        String address = "127.0.0.1:" + FreePorts.one();
        List<String> all = new ArrayList<>(machines.isEmpty() ? List.of("--new") : List.of("--join", anyAddress()));
        Collections.addAll(all, "--name", name, "--address", address, "--log-address", "127.0.0.1:" + FreePorts.one());
        // The nodes share the processors, so each may pause for seconds.
        Collections.addAll(all, "--memtable-size", "1MB", "--election-timeout", "3s");
        Collections.addAll(all, options);
        Path data = mountPoint.resolve("data");
        Path log = directory.resolve(name + ".log");
        Process process = program.startNode(data, log, HEAP_MEBIBYTES, all);
        machines.put(name, new Machine(address, data, log, process, disk.orElseThrow()));
        Eventually.isTrue(() -> !process.isAlive() || Files.readString(log).contains("listens on"));
        requireAllRunning();
    }

    /** Destroys a machine with its disk. */
    void lose(String name) throws IOException {
        Machine lost = machines.remove(name);
        if (lost != null) {
            lost.process.destroyForcibly().onExit().join();
            lost.disk.close();
        }
    }

    Path dataOf(String name) {
        return directory.resolve(name).resolve("data");
    }

    String addresses() {
        return machines.values().stream().map(Machine::address).collect(Collectors.joining(","));
    }

    private String anyAddress() {
        return machines.values().iterator().next().address;
    }

    /** Runs a command of {@code kv} against the cluster, and requires it to succeed. */
    void run(String line) throws Exception {
        Program.Ended ended = attempt(line);
        assertThat(ended.isDone()).as("kv %s: %s", line, ended).isTrue();
    }

    Program.Ended attempt(String line) throws Exception {
        Program.Ended ended = program.run(line + " --connect " + addresses(), Deadline.after(COMMAND_MILLIS), true);
        requireAllRunning();
        return ended;
    }

    /** Repeats a command until it succeeds. */
    void await(String line) throws Exception {
        List<Program.Ended> results = new ArrayList<>();
        var unused = Eventually.present(
                () -> {
                    results.add(0, attempt(line));
                    return Optional.of(results.get(0)).filter(Program.Ended::isDone);
                },
                () -> "kv " + line + ": " + results.get(0));
    }

    /** A node exits if its heap or its disk is full. */
    private void requireAllRunning() throws IOException {
        for (Machine machine : machines.values()) {
            if (!machine.process.isAlive()) {
                throw new AssertionError(machine.data + " has exited:\n" + Files.readString(machine.log));
            }
        }
    }

    @Override
    public void close() throws IOException {
        machines.values().forEach(machine -> machine.process.destroyForcibly());
        for (String name : List.copyOf(machines.keySet())) {
            lose(name);
        }
    }
}
