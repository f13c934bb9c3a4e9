package kvstore.cli;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.ShutdownHook;
import kvstore.cli.command.StoreFlags;
import kvstore.cli.owner.OwnerDisk;
import kvstore.cli.owner.OwnerProcess;
import kvstore.cli.owner.UserDirectory;
import kvstore.cli.shell.ShellLineCommand;
import kvstore.cli.terminal.Failures;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/** Runs root's commands so that another user's data directory remains usable, and its links are not followed. */
final class RootCommands {
    /** The commands that write root's own files, and so cannot run as the owner. */
    private static final Set<String> WRITE_ELSEWHERE = Set.of("shell", "export", "checkpoint");

    /** The commands that change a local cluster. Its nodes outlive them, and must inherit no privileges. */
    private static final Set<String> LOCAL_CLUSTER =
            Set.of("cluster start", "cluster restart", "cluster add", "cluster replace", "cluster remove");

    /** The commands that copy files within their directory, and so must not be able to read root's files. */
    private static final Set<String> CERTIFICATES = Set.of("certs create", "certs user", "certs renew");

    private final CommandContext context;
    private final ParseResult parsed;
    private final String name;

    RootCommands(CommandContext context, ParseResult parsed) {
        this.context = context;
        this.parsed = parsed;
        this.name = parsed.hasSubcommand()
                ? parsed.subcommand().asCommandLineList().stream()
                        .map(CommandLine::getCommandName)
                        .collect(Collectors.joining(" "))
                : "shell";
    }

    /** Runs the command, and returns its exit status. */
    int run(IntSupplier command) {
        try {
            Optional<Path> path = directory();
            Optional<UserDirectory> found =
                    path.isPresent() ? UserDirectory.withoutLinks(path.get()) : Optional.empty();
            return found.isEmpty() || found.get().holdsRootsStore() || !Files.isWritable(path.get())
                    ? command.getAsInt()
                    : run(command, path.get(), found.get());
        } catch (IOException | InterruptedException e) {
            return Failures.report(context.environment().err(), e, context.flags().verbose);
        }
    }

    @SuppressWarnings("try") // the resources are never referenced
    private int run(IntSupplier command, Path path, UserDirectory directory) throws IOException, InterruptedException {
        if (CERTIFICATES.contains(name) && !directory.hasOneOwner()) { // keys may be separated deliberately
            context.note("kv: warning: " + path
                    + " has files of several users, so the command remains root and the new files belong to root;"
                    + " transfer them with 'chown' to the user who reads them");
            return command.getAsInt();
        }
        Optional<String> lockout = directory.lockout();
        lockout.ifPresent(text -> context.note("kv: warning: " + text));
        if (lockout.isPresent()) {
            context.note(directory.remainsRoot("the directory has files of root"));
        } else if (writesElsewhere()) {
            context.note(directory.remainsRoot("it may write files outside the directory"));
        } else {
            boolean privileged = !LOCAL_CLUSTER.contains(name) && !CERTIFICATES.contains(name);
            OwnerProcess process = new OwnerProcess(directory, parsed.originalArgs(), privileged);
            OptionalInt status = process.tryRun(context);
            if (status.isPresent()) {
                return status.getAsInt();
            }
        }
        OwnerDisk disk = new OwnerDisk(path, directory, text -> context.note("kv: warning: " + text));
        context.flags().useDisk(disk);
        try (Closeable transfer = disk::transferNew;
                ShutdownHook hook =
                        ShutdownHook.closes(transfer, context.environment().err())) {
            return command.getAsInt();
        }
    }

    private boolean writesElsewhere() {
        return WRITE_ELSEWHERE.contains(name)
                || context.flags().mine
                || parsed.subcommand().commandSpec().userObject() instanceof ShellLineCommand;
    }

    /** Reports a file of root that may have caused the failure of another user's command. */
    void explainFailure() {
        try {
            Optional<Path> path = directory().filter(Files::isReadable);
            Optional<UserDirectory> found = path.isPresent() ? UserDirectory.at(path.get()) : Optional.empty();
            if (found.isPresent()) {
                found.get().lockout().ifPresent(text -> context.note("kv: " + text));
            }
        } catch (IOException e) {
            context.note("kv: cannot check who owns the files: " + Failures.message(e));
        }
    }

    /** Returns the data directory that the command may write to. Even a read locks and recovers a store. */
    private Optional<Path> directory() {
        StoreFlags flags = context.flags();
        if (flags.connect != null || parsed.asCommandLineList().stream().anyMatch(CommandLine::isUsageHelpRequested)) {
            return Optional.empty();
        }
        if (CERTIFICATES.contains(name)) { // a new CA remains root's, because its key is secret
            Path certificates = parsed.subcommand()
                    .subcommand()
                    .commandSpec()
                    .findOption("--dir")
                    .getValue();
            return Optional.of(certificates).filter(UserDirectory::hasAuthority);
        }
        Optional<String> given = Optional.ofNullable(flags.data);
        Optional<String> store = flags.mine || context.environment().variable("KV_CONNECT") != null
                ? given
                : Optional.of(flags.directory());
        Optional<String> directory = switch (name) {
            case "node", "upgrade", "verify" -> store;
            case "doctor" -> Optional.of(parsed.subcommand().matchedPositionalValue(0, store.orElse("")));
            case "restore", "cluster recover", "etcd import" -> given;
            default ->
                LOCAL_CLUSTER.contains(name) ? Optional.of(given.orElse("cluster")) : store.filter(any -> opensStore());
        };
        return directory.filter(text -> !text.isEmpty()).map(Path::of);
    }

    private boolean opensStore() {
        return IgnoredFlags.usesLocally(parsed, "--data") && IgnoredFlags.usesLocally(parsed, "--durability");
    }
}
