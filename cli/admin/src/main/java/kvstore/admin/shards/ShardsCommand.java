package kvstore.admin.shards;

import static kvstore.cli.command.FlagGroup.LOCATION;
import static kvstore.cli.command.FlagGroup.LOGIN;

import kvstore.cli.command.CommandContext;
import kvstore.cli.command.CommandGroup;
import kvstore.cli.command.Uses;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code kv shards move|status}. */
@Command(
        name = "shards",
        description = "Shows or changes the servers across which a store is sharded.",
        footer = {
            "",
            "For example, to add a third server:",
            "  kv --connect 10.0.0.1:7401,10.0.0.2:7401,10.0.0.3:7401 shards move"
        })
@Uses({LOCATION, LOGIN})
public final class ShardsCommand extends CommandGroup {
    private ShardsCommand() {
        super("shards needs a subcommand: kv shards move, or status");
    }

    public static CommandLine with(CommandContext context) {
        CommandLine line = new CommandLine(new ShardsCommand());
        line.addSubcommand("move", new ShardsMoveCommand(context));
        line.addSubcommand("status", new ShardsStatusCommand(context));
        return line;
    }

    /** The servers that {@code --connect} names. */
    static String servers(CommandContext context) {
        return context.flags()
                .server()
                .orElseThrow(
                        () -> new IllegalArgumentException("shards needs the servers; name them with --connect, as in"
                                + " --connect 127.0.0.1:7401,127.0.0.1:7402"));
    }
}
