package kvstore.cli.etcd;

import static kvstore.cli.command.FlagGroup.CLUSTER;

import java.io.IOException;
import kvstore.cli.cluster.admin.ClusterCommand;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Confirmation;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.ExitStatus;
import kvstore.production.settings.SettingsClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code kv etcd upgrade}. */
@Command(
        name = "upgrade",
        description = "Raises the etcd API to its newest format. All nodes must be running.",
        footer = {
            "",
            "Needed once if an older release enabled the API. Upgrade all nodes first.",
            "The data is converted in the background, while clients continue.",
            "",
            "Example: kv etcd upgrade --connect 10.0.0.1:7401"
        })
@Uses(CLUSTER)
final class EtcdUpgradeCommand extends Subcommand {
    @Mixin
    Confirmation confirmation = new Confirmation();

    EtcdUpgradeCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        return ClusterCommand.nodes(context).ask(node -> {
            SettingsClient settings = new SettingsClient(node);
            if (!settings.hasEtcd()) {
                throw new IllegalArgumentException("the etcd API is not enabled in this cluster; run 'kv etcd enable'");
            }
            if (!settings.hasUpgradedEtcd()
                    && !confirmation.isGiven(
                            context, "In the new format, this cluster can no longer run on older releases")) {
                return ExitStatus.USAGE;
            }
            settings.upgradeEtcd();
            context.printDone("The etcd API has its newest format");
            return ExitStatus.DONE;
        });
    }
}
