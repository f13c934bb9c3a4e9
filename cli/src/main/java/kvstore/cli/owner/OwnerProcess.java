package kvstore.cli.owner;

import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kvstore.cli.cluster.NodeProcesses;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.ScratchDirectory;
import org.jline.utils.Signals;

/**
 * Reruns root's command as the owner of its directory, with {@code setpriv}, because Java cannot change its user. The
 * kernel then assigns every new file to the owner, including those of Ratis, and permits only the owner's writes.
 */
public final class OwnerProcess {
    private static final Path SETPRIV = Path.of("/usr/bin/setpriv");
    private static final String CAPABILITIES = "-all,+dac_read_search,+net_bind_service";

    /** Replaces root's group, which may have write permission elsewhere. */
    private static final int NO_GROUP = 65_534;

    /** A child inherits only the standard descriptors, and cannot bind the port of this JVM's agent again. */
    private static final Pattern NOT_INHERITED =
            Pattern.compile("(^|=)/(dev|proc/self)/fd/|^-(agentlib|javaagent|Dcom.sun.management)");

    /** The owner can read the environment of a process without capabilities. */
    private static final Pattern PUBLIC_VARIABLES =
            Pattern.compile("PATH|TERM|TZ|NO_COLOR|LANG|LC_.*|KV_(?!PASSWORD).*");

    private final UserDirectory directory;
    private final List<String> arguments;
    private final boolean privileged;
    private final String classPath = System.getProperty("java.class.path");
    private final List<String> javaOptions =
            ManagementFactory.getRuntimeMXBean().getInputArguments();

    /** @param privileged whether the command may still read all files and bind all ports */
    public OwnerProcess(UserDirectory directory, List<String> arguments, boolean privileged) {
        this.directory = directory;
        this.arguments = arguments;
        this.privileged = privileged;
    }

    /** Returns whether the system permits the change of user, and the command would work afterwards. */
    public boolean isPossible() throws IOException, InterruptedException {
        if (!Files.isExecutable(SETPRIV)
                || Stream.concat(javaOptions.stream(), arguments.stream()).anyMatch(NOT_INHERITED.asPredicate())) {
            return false;
        }
        String program = classPath.split(File.pathSeparator, -1)[0];
        return asOwner(List.of(
                                "test",
                                "-x",
                                java(),
                                "-a",
                                "-r",
                                program,
                                "-a",
                                "-d",
                                directory.path().toString()))
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start()
                        .waitFor()
                == 0;
    }

    /** Runs the command, forwards signals to it, and returns its exit status. Killing this JVM kills the command. */
    public int run(CommandContext context) throws IOException, InterruptedException {
        try (ScratchDirectory scratch = ScratchDirectory.create(context)) {
            List<String> command = new ArrayList<>(List.of(java()));
            javaOptions.stream()
                    .filter(option -> !option.startsWith("-Duser.name="))
                    .forEach(command::add);
            if (privileged) {
                // The owner's other processes must not inject code, by attaching or through an unpacked native library.
                Path temporary = Files.createDirectory(scratch.path().resolve("tmp"));
                Files.setAttribute(temporary, "unix:uid", directory.uid());
                command.addAll(
                        List.of("-XX:+DisableAttachMechanism", "-XX:-UsePerfData", "-Djava.io.tmpdir=" + temporary));
            }
            command.addAll(
                    classPath.contains(File.pathSeparator)
                            ? List.of("-cp", classPath, "kvstore.cli.Main")
                            : List.of("-jar", classPath));
            command.addAll(arguments);
            Process child = asOwner(command).inheritIO().start();
            for (String signal : List.of("HUP", "INT", "TERM")) {
                Signals.register(signal, () -> forward(signal, child, context));
            }
            return child.waitFor();
        }
    }

    private static void forward(String signal, Process child, CommandContext context) {
        try {
            NodeProcesses.signal(signal, child.toHandle());
        } catch (IOException e) {
            if (child.isAlive()) {
                context.note("kv: " + e.getMessage());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static String java() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    private ProcessBuilder asOwner(List<String> command) {
        ProcessBuilder process = new ProcessBuilder(
                SETPRIV.toString(),
                "--reuid=" + Integer.toUnsignedString(directory.uid()),
                "--regid=" + Integer.toUnsignedString(directory.gid() == Inode.ROOT ? NO_GROUP : directory.gid()),
                "--clear-groups",
                "--no-new-privs",
                "--pdeathsig=KILL");
        Set<String> variables = process.environment().keySet();
        variables.removeAll(Set.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS")); // already among the JVM's options
        if (privileged) {
            // Without the secure bit, access(2), and therefore Files.exists, would ignore the capabilities.
            process.command()
                    .addAll(List.of(
                            "--securebits=+no_setuid_fixup",
                            "--inh-caps=" + CAPABILITIES,
                            "--ambient-caps=" + CAPABILITIES));
        } else {
            variables.removeIf(PUBLIC_VARIABLES.asMatchPredicate().negate());
        }
        process.command().addAll(command);
        return process;
    }
}
