package kvstore.admin.shards;

import static kvstore.cli.command.FlagGroup.LOCATION;
import static kvstore.cli.command.FlagGroup.LOGIN;

import java.io.IOException;
import java.util.Locale;
import java.util.Optional;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.ExitStatus;
import kvstore.sharded.Server;
import kvstore.sharded.ServerList;
import kvstore.sharded.ShardedStore;
import picocli.CommandLine.Command;

/** {@code kv shards status}. */
@Command(
        name = "status",
        description = "Shows each server's share of the keys, and whether a rebalance is in progress.")
@Uses({LOCATION, LOGIN})
final class ShardsStatusCommand extends Subcommand {
    ShardsStatusCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException {
        try (ShardedStore store = ShardedStore.connect(
                ShardsCommand.servers(context), context.flags().login())) {
            ServerList list = store.servers();
            for (Server server : list.servers()) {
                context.out().println(String.format(Locale.ROOT, "%4.1f %%  %s", 100 * list.shareOf(server), server));
            }
            Optional<ServerList> next = store.movingTo();
            if (next.isPresent()) {
                context.out()
                        .println("being moved to " + next.get() + "; if 'kv shards move' is not running, run it again");
            }
        }
        return ExitStatus.DONE;
    }
}
