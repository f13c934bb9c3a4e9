package kvstore.cli.data;

import static kvstore.cli.command.FlagGroup.STORE;

import java.io.IOException;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cli.terminal.Suggestion;
import kvstore.cli.transfer.TabLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code kv scan}. */
@Command(
        name = "scan",
        description = "Prints entries in key order: key, tab, value.",
        footer = {
            "",
            "Each entry is one line: in keys and values, a backslash is written \\\\, a tab \\t, a line"
                    + " feed \\n and a carriage return \\r. Other bytes go to files and pipes unchanged, except"
                    + " for a key's leading { or byte order mark; a terminal shows control characters and invalid UTF-8 as \\xNN."
                    + " 'kv import --format lines' reads these lines. They omit TTLs; 'kv export' includes them."
        })
@Uses(STORE)
public final class ScanCommand extends Subcommand {
    @Mixin
    ScanFlags flags = new ScanFlags();

    @Mixin
    IsolationFlags isolation = new IsolationFlags();

    public ScanCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException {
        KeyRange range = flags.range();
        boolean forTerminal = context.environment().terminals().out();
        long shown = 0;
        try (KeyValueStore store = isolation.open(context);
                Cursor cursor = isolation.scan(context, store, range, flags.reverse)) {
            for (; shown < flags.limit && cursor.next(); shown++) {
                context.out().write(TabLine.encode(cursor.key(), cursor.value(), forTerminal));
            }
            context.out().flush();
        }
        if (shown == 0 && flags.limit > 0) {
            Suggestion.withoutStar(range).ifPresent(hint -> context.note("kv: " + hint));
        }
        return ExitStatus.DONE;
    }
}
