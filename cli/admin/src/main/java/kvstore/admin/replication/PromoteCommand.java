package kvstore.admin.replication;

import static kvstore.cli.command.FlagGroup.LOCATION;
import static kvstore.cli.command.FlagGroup.LOGIN;
import static kvstore.cli.command.FlagGroup.SETTINGS;

import java.io.IOException;
import java.util.UUID;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.command.Uses.Connect;
import kvstore.cli.terminal.Escaping;
import kvstore.cli.terminal.ExitStatus;
import kvstore.net.Login;
import kvstore.replication.Promotion;
import kvstore.replication.RemoteLeader;
import picocli.CommandLine.Command;

/** {@code kv promote}. */
@Command(
        name = "promote",
        description = "Promotes a standby to an independent store, in place of its primary.",
        footer = {
            "",
            "Stop 'kv follow' first. A running primary is fenced, and its last writes are fetched. An unreachable one"
                    + " is fenced when 'kv serve' reaches it; writes that it has not sent are missing.",
            "If there are several standbys, promote the one with the highest position, and make the others follow it."
        })
@Uses(
        value = {LOCATION, SETTINGS, LOGIN},
        connect = Connect.NEVER)
public final class PromoteCommand extends Subcommand {
    public PromoteCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException {
        context.requireStore("promote");
        Login login = context.flags().login();
        Promotion.Result done = Promotion.run(
                context.openHere(),
                context.flags().directoryPath(),
                context.flags().storeOptions(),
                address -> new RemoteLeader(address, login),
                () -> UUID.randomUUID().getMostSignificantBits(),
                step -> context.note("kv: " + step));
        context.printDone(Escaping.visible(context.flags().directory()) + " was promoted, and "
                + (done.fenced() ? "has all writes of " : "no longer follows ") + done.primary());
        return ExitStatus.DONE;
    }
}
