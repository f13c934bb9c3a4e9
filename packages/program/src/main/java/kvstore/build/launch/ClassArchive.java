package kvstore.build.launch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Creates the class-data-sharing (CDS) archive, which saves parsing and verifying classes at startup. It runs typical
 * commands, and archives the classes that they load. The archive is optional, so each kind is attempted once per build.
 */
public final class ClassArchive {
    private final Path jar;
    private final FileTime version;
    private final Path scratch;
    private final List<Path> classLists = new ArrayList<>();

    private ClassArchive(Path jar) throws IOException {
        this.jar = jar;
        version = Files.getLastModifiedTime(jar);
        scratch = Files.createTempDirectory("kv");
    }

    /**
     * Creates the archive, unless that was attempted since the last build.
     *
     * @param args the jar, the archive, the file of a server's JVM options, and the kind: {@code command}, which opens
     *     no port, or {@code server}, which adds the classes of a node and its client
     */
    public static void main(String[] args) throws IOException, InterruptedException {
        Path archive = Path.of(args[1]);
        String kind = args[3];
        Path attempted = Path.of(archive + "." + kind);
        // A lock for each kind, so that a server does not wait for a job of low priority.
        try (FileChannel lock = FileChannel.open(archive.resolveSibling(kind + ".lock"), CREATE, WRITE)) {
            lock.lock();
            if (!Files.exists(attempted)) {
                ClassArchive job = new ClassArchive(Path.of(args[0]));
                try {
                    job.create(archive, args[2], kind.equals("server"));
                } finally {
                    if (job.isJarUnchanged()) {
                        Files.writeString(attempted, "");
                    }
                    Checkout.delete(job.scratch);
                }
            }
        }
    }

    /** A build may replace the jar meanwhile, and then needs its own archive. */
    private boolean isJarUnchanged() throws IOException {
        return version.equals(Files.getLastModifiedTime(jar));
    }

    private void create(Path archive, String options, boolean forServer) throws IOException, InterruptedException {
        if (forServer) {
            recordWithNode();
        } else {
            recordCommands();
        }
        Path list = Files.write(scratch.resolve("classes"), classes());
        Path temporary = Path.of(archive + "." + ProcessHandle.current().pid());
        // The archive works only with the pointer size that it was created with, which depends on the heap size.
        run(
                java(List.of(
                        "-Xshare:dump",
                        "@" + options,
                        "-XX:SharedClassListFile=" + list,
                        "-XX:SharedArchiveFile=" + temporary,
                        "-cp",
                        jar.toString())),
                "");
        if (isJarUnchanged() && (forServer || !Files.exists(archive))) {
            Files.move(temporary, archive, StandardCopyOption.ATOMIC_MOVE);
        } else {
            Files.deleteIfExists(temporary);
        }
    }

    /** Records the shell, and the help, which sets up every command. */
    private void recordCommands() throws IOException, InterruptedException {
        run(kv("--data", scratch.resolve("data").toString()), "PUT a 1\nGET a\nDELETE a\nSTATS\nSCAN\n");
        run(kv("--help"), "");
    }

    /** If another process takes the port first, the node exits, and fewer classes are recorded. */
    private void recordWithNode() throws IOException, InterruptedException {
        String address;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            address = "127.0.0.1:" + free.getLocalPort();
        }
        String data = scratch.resolve("node").toString();
        Process node = kv("--data", data, "node", "--new", "--address", address, "--redis-port", "0", "--experiments")
                .redirectOutput(Redirect.PIPE)
                .start();
        try (BufferedReader out = node.inputReader(UTF_8)) {
            recordCommands();
            // Until the node has announced its address, the port may belong to a server of the user.
            if (out.lines().anyMatch(line -> line.endsWith("listens on " + address))) {
                run(kv("--connect", address, "put", scratch.toString(), "1"), "");
            }
        } finally {
            node.destroy();
            node.waitFor();
        }
    }

    /** Merges the lists in order, because some lines refer to earlier ones. */
    private Set<String> classes() throws IOException {
        Set<String> lines = new LinkedHashSet<>();
        for (Path list : classLists) {
            // Java numbers the classes in a list, and the numbers of two lists would collide.
            Files.readAllLines(list).forEach(line -> lines.add(line.replaceFirst(" id: \\d+$", "")));
        }
        // These make Java link picocli, whose class files are so old that it would then leave them out of the archive.
        lines.removeIf(line -> line.startsWith("@cp "));
        return lines;
    }

    /** Returns a command of the program that lists the classes that it loads. */
    private ProcessBuilder kv(String... arguments) {
        Path list = scratch.resolve("classes-" + classLists.size());
        classLists.add(list);
        ProcessBuilder kv = java(List.of(
                "-XX:TieredStopAtLevel=1",
                "-XX:DumpLoadedClassList=" + list,
                "-Dkv.terminals=01",
                "-jar",
                jar.toString()));
        kv.command().addAll(List.of(arguments));
        return kv;
    }

    private ProcessBuilder java(List<String> arguments) {
        List<String> command = new ArrayList<>(arguments);
        command.addFirst(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        ProcessBuilder java =
                new ProcessBuilder(command).redirectOutput(Redirect.INHERIT).redirectError(Redirect.INHERIT);
        Map<String, String> variables = java.environment();
        // The user's settings may select a server or another collector, and systemd must not take this node for the
        // user's.
        variables.keySet().removeIf(name -> name.matches("KV_.*|JAVA_TOOL_OPTIONS|JDK_JAVA_OPTIONS|NOTIFY_SOCKET"));
        variables.put("XDG_STATE_HOME", scratch.toString());
        return java;
    }

    private static void run(ProcessBuilder command, String input) throws IOException, InterruptedException {
        Process process = command.start();
        try (OutputStream in = process.getOutputStream()) {
            in.write(input.getBytes(UTF_8));
        }
        if (process.waitFor() != 0) {
            throw new IOException("exit status " + process.exitValue() + ": " + command.command());
        }
    }
}
