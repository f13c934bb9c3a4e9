package kvstore.cli.owner;

import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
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
            Pattern.compile("(^|=)/(dev|proc/self)/fd/|^-(agent(lib|path)|javaagent|Dcom.sun.management)");

    /** The JVM options that write root's files, or would occupy the whole heap twice. */
    private static final Pattern SINGLE_JVM = Pattern.compile("^-Xlog(gc:|:[^:]*:(?!stdout|stderr)[^:])"
            + "|^-XX:\\+?(StartFlightRecording|HeapDump|LogFile|ErrorFile|AlwaysPreTouch)");

    /** The owner can read the environment of a process without capabilities. */
    private static final Pattern PUBLIC_VARIABLES =
            Pattern.compile("PATH|TERM|TZ|NO_COLOR|LANG|LC_.*|KV_(?!PASSWORD).*|(JAVA_TOOL|JDK_JAVA)_OPTIONS");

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

    /**
     * Runs the command, and forwards signals to it. Killing this JVM kills the command.
     *
     * @return the exit status; empty, after a warning, if the command cannot run as the owner and was not started
     */
    public OptionalInt tryRun(CommandContext context) throws IOException, InterruptedException {
        Optional<String> obstacle = obstacle();
        if (obstacle.isPresent()) {
            context.note(directory.remainsRoot(obstacle.get()));
            return OptionalInt.empty();
        }
        if (!privileged) {
            return OptionalInt.of(run(List.of(), context));
        }
        boolean prepared = false;
        try (ScratchDirectory scratch = ScratchDirectory.create(context)) {
            // The owner's other processes must not inject code, by attaching or through an unpacked native library.
            Path temporary = Files.createDirectory(scratch.path().resolve("tmp"));
            Files.setAttribute(temporary, "unix:uid", directory.uid());
            List<String> options =
                    List.of("-XX:+DisableAttachMechanism", "-XX:-UsePerfData", "-Djava.io.tmpdir=" + temporary);
            prepared = true;
            return OptionalInt.of(run(options, context));
        } catch (IOException e) {
            if (prepared) {
                throw e;
            }
            context.note(directory.remainsRoot("it has no temporary directory (" + e.getMessage() + ")"));
            return OptionalInt.empty();
        }
    }

    private boolean canInheritOptions() {
        // With quotes or an @file, the words differ from the options, which would then reach the command line.
        return javaOptions.stream().noneMatch(SINGLE_JVM.asPredicate().or(NOT_INHERITED.asPredicate()))
                && wordsOfOptionVariables().noneMatch(word -> word.matches("@.*|.*['\"].*"));
    }

    private static Stream<String> wordsOfOptionVariables() {
        return Stream.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS")
                .flatMap(
                        name -> Stream.of(System.getenv().getOrDefault(name, "").split("\\s+", -1)));
    }

    /** Returns why the system forbids the change of user, or why the command would fail afterwards; empty if neither. */
    private Optional<String> obstacle() throws IOException, InterruptedException {
        if (!canInheritOptions()) {
            return Optional.of("a second JVM cannot take its JVM options");
        }
        if (arguments.stream().anyMatch(NOT_INHERITED.asPredicate())) {
            return Optional.of("a second JVM cannot inherit the file descriptor that an argument names");
        }
        if (!Files.isExecutable(SETPRIV)) {
            return Optional.of(SETPRIV + " from util-linux is missing");
        }
        String program = classPath.split(File.pathSeparator, -1)[0];
        String path = directory.path().toString();
        // An owner must not be able to keep the command privileged by making their own directory read-only.
        String access = Inode.of(directory.path()).uid() == directory.uid() ? "-d" : "-w";
        Process test = asOwner(List.of("test", "-x", java(), "-a", "-r", program, "-a", access, path))
                .start();
        String error = new String(test.getErrorStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        if (test.waitFor() == 0) {
            return Optional.empty();
        }
        return Optional.of(
                error.isEmpty()
                        ? "the owner has no access to " + path + ", " + program + " or " + java()
                        : "it cannot change its user (" + error + ")");
    }

    private int run(List<String> extraOptions, CommandContext context) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(java()));
        command.addAll(javaOptions);
        command.removeIf(option -> option.startsWith("-Duser.name="));
        // These variables are inherited. They may hold passwords, and every user can read a command line.
        wordsOfOptionVariables().forEach(command::remove);
        command.addAll(extraOptions);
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

    private ProcessBuilder asOwner(List<String> command) throws IOException {
        ProcessBuilder process = new ProcessBuilder(
                SETPRIV.toString(),
                "--reuid=" + Integer.toUnsignedString(directory.uid()),
                "--regid=" + Integer.toUnsignedString(directory.gid() == Inode.ROOT ? NO_GROUP : directory.gid()),
                directory.ownerHasAccount() ? "--init-groups" : "--clear-groups",
                "--no-new-privs",
                "--pdeathsig=KILL");
        if (privileged) {
            // Without the secure bit, access(2), and therefore Files.exists, would ignore the capabilities.
            process.command()
                    .addAll(List.of(
                            "--securebits=+no_setuid_fixup",
                            "--inh-caps=" + CAPABILITIES,
                            "--ambient-caps=" + CAPABILITIES));
        } else {
            process.environment()
                    .keySet()
                    .removeIf(PUBLIC_VARIABLES.asMatchPredicate().negate());
        }
        process.command().addAll(command);
        return process;
    }
}
