package kvstore.packages;

import static kvstore.packages.Shell.quoted;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import kvstore.programs.PrivateNetwork;
import kvstore.programs.Privileges;
import kvstore.programs.Programs;
import kvstore.waiting.Eventually;

/**
 * A Debian machine under systemd-nspawn, with systemd as PID 1, on a host of a {@link PrivateNetwork}. This machine
 * need not run systemd.
 */
final class Guest {
    private static final String TEST = "the test with systemd";

    /** The root is an overlay in memory, except for the data and root's home. The JVMs share one machine. */
    private static final String CREATE = """
            mkdir memory root home
            mount -t tmpfs none memory
            mkdir memory/upper memory/work
            mount -t overlay -o "lowerdir=$base,upperdir=memory/upper,workdir=memory/work" none root
            cp -a "$base/var/lib" lib
            echo $name > root/etc/hostname
            printf '127.0.0.1 localhost\\n127.0.1.1 %s\\n' $name > root/etc/hosts
            echo "DefaultEnvironment='KV_JAVA_OPTS=$KV_JAVA_OPTS'" >> root/etc/systemd/system.conf
            """;

    private static final String BOOT = """
            SYSTEMD_NSPAWN_UNIFIED_HIERARCHY=1 exec systemd-nspawn --quiet --boot --directory=root --machine=$name \\
                --register=no --keep-unit --console=read-only --resolv-conf=off --link-journal=no \\
                --network-namespace-path=/run/netns/$name --bind="$PWD/home:/root" --bind="$PWD/lib:/var/lib"
            """;

    private final Shell outside;
    private final String name;
    private final String cgroups = newCgroups();
    private Optional<Process> container = Optional.empty();

    /** Creates a guest that is powered off. */
    Guest(PrivateNetwork network, int host, Path directory) throws IOException {
        name = "host" + host;
        outside = Shell.in(network, Files.createDirectory(directory.resolve(name)));
        outside.run("name=" + name + " base=" + quoted(baseRoot()) + "\n" + CREATE);
    }

    /** Skips the calling test unless this machine can run guests. */
    static void requireSupport() throws IOException {
        Programs.require("systemd-nspawn", TEST);
        Path base = baseRoot();
        String layers = "lowerdir=" + base.resolve("etc") + ":" + base.resolve("var");
        Privileges.require(TEST, "unshare", "--mount", "mount", "-t", "overlay", "-o", layers, "none", base + "/mnt");
        Privileges.require(
                TEST, "sh", "-ec", "for group in " + newCgroups() + "; do mkdir \"$group\"; rmdir \"$group\"; done");
    }

    private static Path baseRoot() {
        return Programs.cached("guest-root", TEST);
    }

    /**
     * Returns unused paths, quoted for the shell, in the hierarchies in which systemd tracks processes. They are below
     * this JVM's cgroups, whose limits therefore still apply.
     */
    private static String newCgroups() throws IOException {
        String unified = Files.exists(Path.of("/sys/fs/cgroup/unified")) ? "/unified" : "";
        String child = "kvstore-" + UUID.randomUUID();
        List<String> paths = new ArrayList<>();
        for (String line : Files.readAllLines(Path.of("/proc/self/cgroup"))) {
            String[] fields = line.split(":", 3);
            if (fields[1].isEmpty() || fields[1].equals("name=systemd")) {
                paths.add(
                        quoted(Path.of("/sys/fs/cgroup", fields[1].isEmpty() ? unified : "systemd", fields[2], child)));
            }
        }
        return String.join(" ", paths);
    }

    /** Returns the working directory of the guest's commands, as this machine sees it. */
    Path home() {
        return outside.directory().resolve("home");
    }

    /** Returns when systemd has started all enabled units. */
    void boot() throws Exception {
        Path console = outside.directory().resolve("console.log");
        String enter = "for group in " + cgroups + "; do mkdir \"$group\"; echo $$ > \"$group/cgroup.procs\"; done";
        Process process = outside.start(enter + "\nname=" + name + "\n" + BOOT, console);
        container = Optional.of(process);
        Eventually.isTrue(() -> !process.isAlive()
                || (init().isPresent()
                        && shell().attempt("systemctl is-system-running --wait")
                                .output()
                                .matches("(running|degraded)\n")));
        if (!process.isAlive()) {
            throw new IOException(name + " did not boot: " + Files.readString(console));
        }
    }

    /** Shuts down in order, and boots again. */
    void reboot() throws Exception {
        new Shell(home()).run("kill -s RTMIN+4 " + init().orElseThrow().pid());
        awaitExit();
        boot();
    }

    /** Kills all processes of the guest, if it is running. */
    void kill() throws Exception {
        container.ifPresent(process -> init().orElse(process.toHandle()).destroyForcibly());
        awaitExit();
    }

    private void awaitExit() throws Exception {
        if (container.isPresent()) {
            container.get().waitFor();
            container = Optional.empty();
            outside.run("find " + cgroups + " -type d -delete");
            outside.run("rm -f lib/dbus/machine-id"); // JUnit warns of links that leave its directory
        }
    }

    /** Systemd's own children have the same executable until they call {@code exec}, so the parent identifies PID 1. */
    private Optional<ProcessHandle> init() {
        return container.stream()
                .flatMap(Process::descendants)
                .filter(process -> runs(process, "/systemd")
                        && process.parent()
                                .filter(parent -> !runs(parent, "/systemd"))
                                .isPresent())
                .findFirst();
    }

    private static boolean runs(ProcessHandle process, String program) {
        return process.info().command().orElse("").endsWith(program);
    }

    /** Returns a shell of root inside the running guest. */
    Shell shell() {
        return new Shell(
                home(),
                List.of(
                        "nsenter",
                        "--all",
                        "--target=" + init().orElseThrow().pid(),
                        "/usr/bin/env",
                        "--chdir=/root",
                        "PATH=/usr/sbin:/usr/bin:/sbin:/bin",
                        "DEBIAN_FRONTEND=noninteractive"));
    }

    /** Runs a command line, and returns its output. A failure includes the end of the journal. */
    String run(String line) throws IOException {
        return shell().run("trap '[ $? = 0 ] || journalctl --lines 30' EXIT; " + line)
                .strip();
    }

    /** Waits until the output of a command line contains a text, and returns that output. */
    String await(String line, String text) throws Exception {
        return Eventually.present(
                () -> Optional.of(shell().attempt(line).output()).filter(output -> output.contains(text)),
                () -> "'" + line + "' on " + name + " does not print: " + text);
    }
}
