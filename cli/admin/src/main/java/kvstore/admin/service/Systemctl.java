package kvstore.admin.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Controls the node's systemd unit through {@code systemctl}. */
final class Systemctl {
    private static final String UNIT = "kvstore.service";
    private static final String ERROR = "kv: ";

    private final Map<String, String> variables;

    private record Ended(int status, String said) {}

    /** @param variables the environment, whose PATH is searched for {@code systemctl} */
    Systemctl(Map<String, String> variables) {
        this.variables = variables;
    }

    /** Returns whether the unit has a main process, including while it is starting or stopping. */
    boolean hasProcess() throws IOException, InterruptedException {
        String pid = require("show", "--property=MainPID", "--value");
        if (!pid.matches("[0-9]+")) { // in a chroot, systemctl does nothing and succeeds
            throw failure("show", pid);
        }
        return !pid.equals("0");
    }

    /** Enables the unit, so that it starts at boot. */
    void enable() throws IOException, InterruptedException {
        require("enable");
    }

    /** Disables and stops the unit. */
    void disable() throws IOException, InterruptedException {
        require("disable", "--now");
    }

    /** Starts or restarts the node, and blocks until it reports readiness. */
    void restart() throws IOException, InterruptedException {
        Ended ended = systemctl("restart");
        if (ended.status != 0) {
            throw new IOException("the node did not start: " + lastError().orElse(ended.said)
                    + "; 'journalctl -u kvstore' has its log");
        }
    }

    /** Returns the node's last journal line if it is an error. {@code systemctl} reports only that the start failed. */
    private Optional<String> lastError() throws IOException, InterruptedException {
        Optional<Path> journalctl = find("journalctl");
        if (journalctl.isEmpty()) {
            return Optional.empty();
        }
        return run(journalctl.get(), List.of("_SYSTEMD_UNIT=" + UNIT, "--lines=1", "--output=cat", "--no-pager"))
                .said
                .lines()
                .filter(line -> line.startsWith(ERROR))
                .map(line -> line.substring(ERROR.length()))
                .findFirst();
    }

    private String require(String... arguments) throws IOException, InterruptedException {
        Ended ended = systemctl(arguments);
        if (ended.status != 0) {
            throw failure(arguments[0], ended.said);
        }
        return ended.said;
    }

    private static IOException failure(String command, String said) {
        return new IOException("'systemctl " + command + "' has failed: " + said);
    }

    private Ended systemctl(String... arguments) throws IOException, InterruptedException {
        Optional<Path> systemctl = find("systemctl");
        if (systemctl.isEmpty()) {
            throw new IOException(
                    "there is no systemctl on PATH; without systemd, let your service manager run 'kv node'");
        }
        return run(
                systemctl.get(),
                Stream.concat(Stream.of(arguments), Stream.of(UNIT)).toList());
    }

    private Optional<Path> find(String program) {
        return Stream.of(variables.getOrDefault("PATH", "").split(File.pathSeparator, -1))
                .filter(directory -> !directory.isEmpty())
                .map(directory -> Path.of(directory, program))
                .filter(Files::isExecutable)
                .findFirst();
    }

    private Ended run(Path program, List<String> arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(program.toString()));
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().putAll(variables);
        Process process = builder.start();
        process.getOutputStream().close();
        String said = new String(process.getInputStream().readAllBytes(), UTF_8);
        return new Ended(process.waitFor(), said.strip().replace('\n', ' '));
    }
}
