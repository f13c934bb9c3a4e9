package kvstore.cli.cluster.admin;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Confirmation;
import kvstore.cli.command.Subcommand;
import kvstore.cli.terminal.Escaping;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cli.terminal.TimeSpan;
import kvstore.etcd.server.HistoryRetention;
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
            "The etcd API compacts history that is older than etcd-history; 'off' keeps it.",
            "",
            "Example: kv cluster set disk-refuse 3%%"
        })
final class ClusterSetCommand extends Subcommand {
    private static final String ETCD_HISTORY = "etcd-history";

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "LIMIT",
            description = "disk-warn, disk-refuse or etcd-history.")
    String name = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "VALUE",
            description = "A percentage such as 3%%, a size such as 2GB, a time such as 12h, or default.")
    String value = "";

    @Mixin
    Confirmation confirmation = new Confirmation();

    ClusterSetCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (name.isEmpty()) {
            return ClusterCommand.nodes(context).ask(node -> show(new SettingsClient(node)));
        }
        boolean isHistory = name.equals(ETCD_HISTORY);
        String setting =
                isHistory ? HistoryRetention.SETTING : DiskLimit.named(name).setting();
        ByteString wanted = isHistory ? retention() : DiskLimit.named(name).toSetting(value);
        return ClusterCommand.nodes(context).ask(node -> {
            SettingsClient settings = new SettingsClient(node);
            if (!wanted.isEmpty() && !confirmation.isGivenFor(context, settings)) {
                return ExitStatus.USAGE;
            }
            settings.change(setting, before -> wanted);
            return show(settings);
        });
    }

    private ByteString retention() {
        return value.equals(DiskLimit.DEFAULT)
                ? ByteString.EMPTY
                : HistoryRetention.toSetting(value.equals("off") ? Duration.ZERO : TimeSpan.parse(ETCD_HISTORY, value));
    }

    /** Shows the named limit, or all that apply. */
    private int show(SettingsClient settings) throws IOException {
        Map<String, ByteString> all = settings.all();
        Map<String, String> limits = new LinkedHashMap<>();
        for (DiskLimit limit : DiskLimit.values()) {
            limits.put(limit.word(), limit.describe(all));
        }
        if (!name.isEmpty() || settings.hasEtcd()) {
            Duration retention = HistoryRetention.in(all);
            limits.put(ETCD_HISTORY, retention.isZero() ? "off" : TimeSpan.format(retention));
        }
        for (Map.Entry<String, String> limit : limits.entrySet()) {
            if (name.isEmpty() || name.equals(limit.getKey())) {
                context.out()
                        .println(String.format(
                                Locale.ROOT, "%-12s %s", limit.getKey(), Escaping.visible(limit.getValue())));
            }
        }
        return ExitStatus.DONE;
    }
}
