package kvstore.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kvstore.suite.OrphanReaper;
import kvstore.waiting.Eventually;

/** Other programs that run during a test. Closing kills them with their descendants. */
final class Daemons implements AutoCloseable {
    private final Path directory;
    private final Map<String, Process> running = new HashMap<>();

    Daemons(Path directory) {
        this.directory = directory;
    }

    /** Starts a program without this process's proxy settings or Kubernetes configuration. */
    void start(String name, List<String> command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(name + ".log").toFile());
        builder.environment().keySet().retainAll(Set.of("PATH", OrphanReaper.VARIABLE));
        builder.environment().put("HOME", directory.toString());
        builder.environment().put("ETCDCTL_API", "3");
        running.put(name, builder.start());
    }

    String log(String name) {
        try {
            return new String(Files.readAllBytes(directory.resolve(name + ".log")), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits for a condition. Fails with the end of a program's log if it exits first, or at the timeout. */
    void await(String name, Callable<Boolean> condition) throws Exception {
        Supplier<String> end = () -> log(name).substring(Math.max(0, log(name).length() - 4_000));
        Eventually.present(
                () -> {
                    assertThat(Objects.requireNonNull(running.get(name)).isAlive())
                            .as(end)
                            .isTrue();
                    return Optional.of(true).filter(condition.call()::equals);
                },
                end);
    }

    /** Kills a program with its descendants, and with other processes that have detached from it. */
    void kill(String name, ProcessHandle... detached) {
        Process process = Objects.requireNonNull(running.remove(name));
        Stream.concat(Stream.of(process.toHandle()), Stream.of(detached))
                .flatMap(parent -> Stream.concat(Stream.of(parent), parent.descendants()))
                .toList()
                .forEach(ProcessHandle::destroyForcibly);
        process.onExit().join();
    }

    @Override
    public void close() {
        List.copyOf(running.keySet()).forEach(this::kill);
    }
}
