package kvstore.cli.shell;

import static kvstore.cli.command.FlagGroup.STORE;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Callable;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Engines;
import kvstore.cli.command.StoreFlags;
import kvstore.cli.command.Uses;
import kvstore.cli.command.Version;
import kvstore.cli.store.ShardedBatches;
import kvstore.cli.store.StopRequest;
import kvstore.cli.store.StoppableStore;
import kvstore.cli.terminal.ByteSize;
import kvstore.cli.terminal.Environment;
import kvstore.cli.terminal.Escaping;
import kvstore.cli.terminal.Output;
import kvstore.cli.terminal.Style;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code kv} without a command: the shell. */
@Command(
        name = "kv",
        mixinStandardHelpOptions = true,
        versionProvider = Version.class,
        synopsisSubcommandLabel = "[COMMAND]",
        description = "A key-value store. Without a command, kv opens the shell.",
        footer = {
            "",
            "Data goes to standard output, everything else to standard error.",
            "Exit status: 0 success, 1 key not found, 2 usage error, 3 corrupt data, 4 I/O error or the"
                    + " store is open elsewhere, 70 the build failed or the program has a bug, 141 the output pipe was closed.",
            "NO_COLOR is respected. KV_JAVA_OPTS holds options for Java, such as -Xmx2g.",
            "'kv COMMAND --help' describes a command."
        })
@Uses(STORE)
public final class ShellCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    final StoreFlags flags;

    public ShellCommand(CommandContext context) {
        this.context = context;
        this.flags = context.flags();
    }

    @Override
    public Integer call() throws IOException {
        Environment environment = context.environment();
        boolean interactive = listener() == ShellOutput.Listener.PERSON;
        StopRequest stop = new StopRequest();
        try (SessionStore store = interactive ? SessionStore.of(stoppable(stop)) : storeOfScript()) {
            if (interactive) {
                banner(context.out(), flags.style());
            }
            try (LineSource lines = interactive
                    ? LineEditor.open(environment, store.existing(), stop)
                    : new PipedLines(environment.in())) {
                ShellOutput answers = new ShellOutput(context.out(), environment.err(), flags.style(), listener());
                Session session =
                        new Session(store, context.hasRangeTombstones(), context.scanIsolation(), answers, lines);
                int status = new Shell(session, interactive ? null : remote(store)).run(lines);
                return interactive ? 0 : status;
            }
        }
    }

    private @Nullable KeyValueStore remote(SessionStore store) throws IOException {
        return flags.server().isPresent() && store.existing() instanceof ShardedBatches remote
                ? remote.unsharded()
                : null;
    }

    private KeyValueStore stoppable(StopRequest stop) throws IOException {
        boolean rangeTombstones = context.hasRangeTombstones();
        return new StoppableStore(open(), stop, rangeTombstones);
    }

    private SessionStore storeOfScript() throws IOException {
        return context.lacksStore()
                ? new SessionStore(create -> create ? context.open() : context.openToChange("read or change"))
                : SessionStore.of(open());
    }

    private KeyValueStore open() throws IOException {
        return context.isWriteProtected() ? context.openToRead() : context.open();
    }

    private ShellOutput.Listener listener() {
        Environment.Terminals terminals = context.environment().terminals();
        if (!terminals.out()) {
            return ShellOutput.Listener.PROGRAM;
        }
        return terminals.in() ? ShellOutput.Listener.PERSON : ShellOutput.Listener.TERMINAL;
    }

    /** Returns the engine's family: {@code lsm} and {@code leveled} are both LSM trees. */
    private static String kindOf(StorageEngine engine) {
        return engine.description().replace("Leveled ", "");
    }

    private void banner(Output out, Style style) throws IOException {
        Optional<String> server = flags.server();
        if (server.isPresent()) {
            out.println(style.connected(Escaping.visible(server.get())));
        } else {
            StorageEngine engine = context.engine();
            out.println(style.started(kindOf(engine)))
                    .println(style.engine(Engines.withModule(engine)))
                    .println(style.directory(Escaping.visible(flags.directory())));
            if (engine.week() > 1) { // a map has no memtable
                out.println(style.memtableThreshold(ByteSize.exact(flags.tuning.memtableBytes())));
            }
        }
        out.println(style.commands("PUT <key> <value>, GET <key>, DELETE <key>, STATS, QUIT, HELP"));
        out.flush();
    }
}
