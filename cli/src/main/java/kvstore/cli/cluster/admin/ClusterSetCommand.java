package kvstore.cli.cluster.admin;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Confirmation;
import kvstore.cli.command.Subcommand;
import kvstore.cli.terminal.Escaping;
import kvstore.cli.terminal.ExitStatus;
import kvstore.production.limits.DiskLimit;
import kvstore.production.settings.SettingsClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code kv cluster set [LIMIT VALUE]}. */
@Command(
        name = "set",
        description = "Changes a limit at runtime. Without arguments, shows all limits.",
        footer = {
            "",
            "When free disk space is below disk-warn, the status shows a warning. Below",
            "disk-refuse, a leader transfers leadership to a node with enough space; if too",
            "few nodes have enough, deletes are the only writes accepted.",
            "",
            "Example: kv cluster set disk-refuse 3%%"
        })
final class ClusterSetCommand extends Subcommand {
    @Parameters(index = "0", arity = "0..1", paramLabel = "LIMIT", description = "disk-warn or disk-refuse.")
    String name = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "VALUE",
            description = "A percentage such as 3%%, a size such as 2GB, or default.")
    String value = "";

    @Mixin
    Confirmation confirmation = new Confirmation();

    ClusterSetCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (name.isEmpty()) {
            return ClusterCommand.nodes(context).ask(node -> show(new SettingsClient(node), DiskLimit.values()));
        }
        DiskLimit limit = DiskLimit.named(name);
        ByteString wanted = limit.toSetting(value);
        return ClusterCommand.nodes(context).ask(node -> {
            SettingsClient settings = new SettingsClient(node);
            if (!wanted.isEmpty() && !confirmation.isGivenFor(context, settings)) {
                return ExitStatus.USAGE;
            }
            settings.change(limit.setting(), before -> wanted);
            return show(settings, limit);
        });
    }

    private int show(SettingsClient settings, DiskLimit... limits) throws IOException {
        Map<String, ByteString> all = settings.all();
        for (DiskLimit limit : limits) {
            context.out()
                    .println(String.format(
                            Locale.ROOT, "%-12s %s", limit.word(), Escaping.visible(limit.describe(all))));
        }
        return ExitStatus.DONE;
    }
}
