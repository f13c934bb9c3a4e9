package kvstore.admin.service;

import static kvstore.cli.command.FlagGroup.DATA;
import static kvstore.cli.command.FlagGroup.DURABILITY;
import static kvstore.cli.command.FlagGroup.ENGINE;
import static kvstore.cli.command.FlagGroup.TUNING;

import kvstore.cli.command.CommandContext;
import kvstore.cli.command.CommandGroup;
import kvstore.cli.command.Uses;
import kvstore.cli.command.Uses.Connect;
import kvstore.cli.command.Uses.Rejected;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code kv service new|join|restart}. */
@Command(
        name = "service",
        description = "Runs this machine's node as a systemd service.",
        footer = {
            "",
            "It needs the Debian package, and root. The settings are in /etc/kvstore, and",
            "the data in /var/lib/kvstore.",
            "",
            "Example, on two machines:",
            "  kv service new --address 10.0.0.1 --certs certs/10.0.0.1",
            "  kv service join 10.0.0.1 --address 10.0.0.2 --certs certs/10.0.0.2"
        })
@Uses(
        value = {},
        connect = Connect.NEVER,
        rejects =
                @Rejected(
                        flags = {DATA, ENGINE, DURABILITY, TUNING},
                        advice = "the node's options are in /etc/kvstore/node.conf, and its data in /var/lib/kvstore"))
public final class ServiceCommand extends CommandGroup {
    private ServiceCommand() {
        super("service needs a subcommand: kv service new, join ADDRESS or restart");
    }

    public static CommandLine with(CommandContext context) {
        CommandLine line = new CommandLine(new ServiceCommand());
        line.addSubcommand("new", new ServiceNewCommand(context));
        line.addSubcommand("join", new ServiceJoinCommand(context));
        line.addSubcommand("restart", new ServiceRestartCommand(context));
        return line;
    }
}
