package kvstore.course.launch;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kvstore.admin.cluster.NodeProcesses;
import kvstore.course.learn.Watchdog;
import kvstore.directory.FileNames;
import kvstore.io.RealDisk;
import kvstore.net.link.Sockets;
import kvstore.net.link.Timeouts;
import kvstore.simple.store.ServiceProcess;

/**
 * One process of a {@link Deployment}. It is identified by the lock on its store, so no process ID can become stale.
 *
 * @param ports the ports that it listens on; the first is for clients
 * @param arguments the main class and its arguments
 * @param isOptional whether it starts only if it is named, or has run before
 */
record LocalProcess(String name, Path store, List<Integer> ports, List<String> arguments, boolean isOptional) {
    private static final long STOP_SECONDS = 60;
    private static final int MAX_REPORT_LINES = 16;

    Path log() {
        return store.resolveSibling("log.txt");
    }

    boolean hasRun() {
        return Files.exists(log());
    }

    Optional<ProcessHandle> handle() throws IOException {
        OptionalLong pid = RealDisk.instance().lockedBy(store.resolve(FileNames.LOCK));
        return pid.isEmpty() ? Optional.empty() : ProcessHandle.of(pid.getAsLong());
    }

    boolean isListening() {
        try (Socket socket = Sockets.connect(Sockets.loopback(ports.get(0)), Timeouts.CONNECT_AT_ONCE)) {
            return socket.isConnected();
        } catch (IOException notYet) {
            return false;
        }
    }

    /** Rejects the start of a process of week 10 without a valid password. */
    void checkPassword() throws IOException {
        if (arguments.get(0).equals(ServiceMain.class.getName())) {
            ServiceProcess.checkPassword(store.resolveSibling(""));
        }
    }

    /** Sends SIGTERM to a process, and waits until it has exited. */
    static void terminate(ProcessHandle process) throws IOException, InterruptedException {
        if (!process.supportsNormalTermination()) {
            throw new IllegalArgumentException("this operating system has no SIGTERM; leave out --sigterm");
        }
        process.destroy();
        NodeProcesses.awaitEnd(process, STOP_SECONDS);
    }

    /** Kills a process like {@code kill -9}, and waits until it has exited. */
    static void kill(ProcessHandle process) throws IOException, InterruptedException {
        process.destroyForcibly();
        NodeProcesses.awaitEnd(process, STOP_SECONDS);
    }

    /** Returns the beginning of the {@link Watchdog}'s report, or nothing if the last run did not crash. */
    List<String> crashReport() throws IOException {
        if (!Files.exists(log())) {
            return List.of();
        }
        return new String(Files.readAllBytes(log()), UTF_8)
                .lines()
                .dropWhile(line -> !line.startsWith(Watchdog.FATAL))
                .limit(MAX_REPORT_LINES)
                .map(line -> line.replace(Watchdog.FATAL, name + " crashed in its last run: ")
                        .replace("\t", "    "))
                .toList();
    }
}
