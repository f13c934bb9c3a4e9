package kvstore.course.live;

import static kvstore.cli.command.FlagGroup.DURABILITY;
import static kvstore.cli.command.FlagGroup.ENGINE;
import static kvstore.cli.command.FlagGroup.LOCATION;
import static kvstore.cli.command.FlagGroup.LOGIN;
import static kvstore.cli.command.FlagGroup.MINE;
import static kvstore.cli.command.FlagGroup.TUNING;

import java.io.IOException;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.ShutdownHook;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.data.WatchPrinter;
import kvstore.cli.terminal.Environment;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cli.terminal.Style;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kv watch}. */
@Command(
        name = "watch",
        description = {
            "Shows a store at work in the terminal.",
            "With --connect, prints each remote change instead: the version, the event (put, delete or"
                    + " expire), the key and the value."
        },
        footer = {
            "",
            "By default, the store is a temporary one, which is removed at the end. With --data, a new or empty "
                    + "directory becomes a store and is kept; an existing store is only read, unless --write is given. "
                    + "KV_DATA is ignored.",
            "Unless options or variables say otherwise, writes have durability interval, so that you can"
                    + " see the log being fsynced, and memtables have 256KB, so that they fill quickly.",
            "",
            "Keys: space or p plays or pauses, s executes and explains one operation, + and - change the pace, w "
                    + "the workload, e the engine, f flushes, c compacts, k selects a key and shows how it is read, Esc "
                    + "deselects it, q quits."
        })
@Uses(
        value = LOCATION,
        local = {MINE, ENGINE, DURABILITY, TUNING},
        connected = LOGIN)
public final class WatchCommand extends Subcommand {
    private static final int MAX_SECONDS = 3600;
    private static final int COLUMNS = 80;

    @Mixin
    LiveFlags live = new LiveFlags();

    @Option(
            names = "--listing",
            paramLabel = "SECONDS",
            description = "Run for this many seconds, print the state once, and exit. Needs no terminal.")
    @Nullable
    Integer listing;

    @Parameters(
            arity = "0..1",
            paramLabel = "PREFIX",
            description = "With --connect: only changes of keys with this prefix.")
    String prefix = "";

    public WatchCommand(CommandContext context) {
        super(context);
    }

    @Override
    @SuppressWarnings("try") // the shutdown hook is never referenced in the try body
    public Integer call() throws IOException, InterruptedException {
        if (context.flags().server().isPresent() || !prefix.isEmpty()) {
            WatchPrinter.print(prefix, context);
            return ExitStatus.DONE;
        }
        Environment environment = context.environment();
        if (listing != null && (listing < 0 || listing > MAX_SECONDS)) {
            throw new IllegalArgumentException(
                    "--listing is a number of seconds from 0 to " + MAX_SECONDS + ", not " + listing);
        }
        boolean onTerminal =
                environment.terminals().in() && environment.terminals().out();
        if (listing == null && (!onTerminal || "dumb".equals(environment.variable("TERM")))) {
            throw new IllegalArgumentException("kv watch draws on a terminal, and this is none that can be drawn on;"
                    + " 'kv watch --listing 5' prints once what there is after 5 seconds, and 'kv view' shows a page");
        }
        boolean plain = context.flags().style() == Style.PLAIN;
        try (LiveViewSession session = LiveViewSession.begin(live.plan(context));
                ShutdownHook ignored =
                        ShutdownHook.closes(session, context.environment().err())) {
            session.removeLeftOvers(told -> context.note("kv: " + told));
            if (!live.paused && session.mayWrite()) {
                session.play();
            }
            if (listing == null) {
                TerminalView.run(session, new Screen.Look(environment.showsColours(), plain));
            } else {
                for (String line : TerminalView.listing(session, new Screen.Look(false, plain), listing, COLUMNS)) {
                    context.out().println(line);
                }
            }
        }
        return ExitStatus.DONE;
    }
}
