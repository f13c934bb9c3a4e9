package kvstore.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.base.FileTree;
import kvstore.cli.Main;
import kvstore.cli.Run;
import kvstore.ports.FreePorts;
import kvstore.repeat.Project;
import kvstore.waiting.Eventually;

/**
 * A directory that looks like a machine with the Debian package: its real unit and launcher, and stand-ins for
 * systemd's programs.
 */
final class InstalledMachine {
    private static final Path PACKAGES = Project.root().resolve("packages");
    private static final int LOG_PORT_DISTANCE = 200;

    private final Path root;
    private final int port = FreePorts.firstOf(LOG_PORT_DISTANCE + 1);
    private final Run run;

    InstalledMachine(Path root) throws IOException {
        this.root = root;
        for (String directory :
                "etc/kvstore var/lib/kvstore lib/systemd/system usr/bin usr/lib usr/runtime/bin run".split(" ", -1)) {
            Files.createDirectories(root.resolve(directory));
        }
        Files.copy(PACKAGES.resolve("systemd/kvstore.service"), root.resolve("lib/systemd/system/kvstore.service"));
        install("kv", Files.readString(PACKAGES.resolve("kv")));
        install("../runtime/bin/java", "#!/bin/sh\nexec '" + System.getProperty("java.home") + "/bin/java' \"$@\"\n");
        writeJar(root.resolve("usr/lib/kv.jar"));
        for (String options : new String[] {"command.options", "server.options", "node.options"}) {
            Files.copy(
                    Project.root().resolve("cli/src/main/resources/kvstore/jvm").resolve(options),
                    root.resolve("usr/lib").resolve(options));
        }
        try (InputStream script = requireNonNull(InstalledMachine.class.getResourceAsStream("systemctl"))) {
            install("systemctl", new String(script.readAllBytes(), UTF_8));
        }
        install("systemd-notify", "#!/bin/sh\n[ \"$1\" != --ready ] || : > \"$NOTIFY_SOCKET\"\n");
        install("journalctl", "#!/bin/sh\ntail -n 1 \"$KV_SERVICE_ROOT/run/journal\"\n");
        run = new Run(root.resolve("unused"))
                .variable("KV_SERVICE_ROOT", root.toString())
                .variable("KV_ENGINE", "")
                .variable("KV_MEMTABLE_SIZE", "")
                .variable("KV_JAVA_OPTS", "-XX:TieredStopAtLevel=1 -Xmx256m")
                .variable("PATH", root.resolve("usr/bin") + File.pathSeparator + System.getenv("PATH"));
    }

    private void install(String name, String script) throws IOException {
        Path file = Files.writeString(root.resolve("usr/bin").resolve(name), script);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    /** Writes a jar that contains only a manifest, which points to this test's class path. */
    private static void writeJar(Path file) throws IOException {
        Manifest manifest = new Manifest();
        Attributes attributes = manifest.getMainAttributes();
        attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        attributes.put(Attributes.Name.MAIN_CLASS, Main.class.getName());
        attributes.put(
                Attributes.Name.CLASS_PATH,
                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                        .map(entry -> Path.of(entry).toUri().toString())
                        .collect(Collectors.joining(" ")));
        new JarOutputStream(Files.newOutputStream(file), manifest).close();
    }

    int port() {
        return port;
    }

    String address() {
        return "127.0.0.1:" + port;
    }

    Path file(String name) {
        return root.resolve(name);
    }

    Run run() {
        return run;
    }

    /** Runs {@code kv service} with these words and the machine's ports. */
    int setUp(String... words) {
        return run.kv(Stream.of(
                        Stream.of("--plain", "service"),
                        Stream.of(words),
                        Stream.of("--address", address(), "--http-port", Integer.toString(port + 1)))
                .flatMap(part -> part)
                .toArray(String[]::new));
    }

    /** Returns the node's process, if it is running. */
    Optional<ProcessHandle> process() throws IOException {
        return Files.exists(file("run/pid")) && !Files.exists(file("run/ended"))
                ? ProcessHandle.of(
                        Long.parseLong(Files.readString(file("run/pid")).strip()))
                : Optional.empty();
    }

    Path lostData() {
        return file("var/lib/lost");
    }

    void loseDisk() throws Exception {
        kill();
        FileTree.delete(lostData());
        Files.move(file("var/lib/kvstore"), lostData());
        Files.createDirectory(file("var/lib/kvstore"));
    }

    void kill() throws Exception {
        Optional<ProcessHandle> process = process();
        if (process.isPresent()) {
            process.get().destroyForcibly();
            Eventually.isTrue(() -> Files.exists(file("run/ended")));
        }
    }
}
