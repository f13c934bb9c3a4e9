package kvstore.admin.shards;

import static kvstore.cli.command.FlagGroup.LOCATION;
import static kvstore.cli.command.FlagGroup.LOGIN;

import java.io.IOException;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.ProgressDisplay;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.ExitStatus;
import kvstore.sharded.ShardMove;
import picocli.CommandLine.Command;

/** {@code kv shards move}. */
@Command(
        name = "move",
        description = "Rebalances the keys across the servers listed in --connect.",
        footer = {
            "",
            "Clients can keep using the store meanwhile. If the move is interrupted, run it again. To"
                    + " roll it back, run it with the old servers."
        })
@Uses({LOCATION, LOGIN})
final class ShardsMoveCommand extends Subcommand {
    ShardsMoveCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException {
        String servers = ShardsCommand.servers(context);
        long moved;
        try (Shown shown = new Shown(context);
                ShardMove move = ShardMove.to(servers, context.flags().login(), shown)) {
            move.run();
            moved = shown.moved;
        }
        context.note("kv: moved " + moved + (moved == 1 ? " entry" : " entries") + "; the store is on " + servers);
        return ExitStatus.DONE;
    }

    /** Shows the progress on a terminal. */
    private static final class Shown implements ShardMove.Progress, AutoCloseable {
        private final CommandContext context;
        private final ProgressDisplay display;
        private long moved;

        Shown(CommandContext context) {
            this.context = context;
            this.display = new ProgressDisplay(context, "move", "entries");
        }

        @Override
        public void at(ShardMove.Work work, long entries) {
            if (work == ShardMove.Work.COPYING) {
                moved = entries;
            }
            display.at(entries, work.words());
        }

        @Override
        public void note(String text) {
            context.note("kv: " + text);
        }

        @Override
        public void close() {
            display.close();
        }
    }
}
