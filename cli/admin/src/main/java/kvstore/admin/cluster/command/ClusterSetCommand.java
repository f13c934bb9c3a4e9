package kvstore.admin.cluster.command;

import static kvstore.cli.command.FlagGroup.CLUSTER;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.function.ToIntFunction;
import kvstore.admin.cluster.ClusterNodes;
import kvstore.admin.cluster.ClusterReport;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Confirmation;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.ByteSize;
import kvstore.cli.terminal.Escaping;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cli.terminal.TimeSpan;
import kvstore.cluster.hosting.Scrubber;
import kvstore.cluster.placement.PlacementSettings;
import kvstore.cluster.state.ClusterVersion;
import kvstore.cluster.v1.FormatStatus;
import kvstore.etcd.mvcc.RequestLimits;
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
            "replicas is the replication factor of the shards, 3 or 5. The replicas of a",
            "node that is down for rebuild-after are rebuilt elsewhere, unless it is 'off'.",
            "",
            "scrub-rate is how much each node reads per second to find corruption, or 'off'.",
            "",
            "The etcd API compacts history that is older than etcd-history; 'off' keeps it.",
            "etcd-request-size and etcd-txn-ops raise its limits for one request.",
            "",
            "'format hold' keeps a rollback possible after an upgrade: the cluster version",
            "does not rise until 'format auto', which ends the rollback.",
            "",
            "Example: kv cluster set disk-refuse 3%%"
        })
@Uses(CLUSTER)
final class ClusterSetCommand extends Subcommand {
    private static final String FORMAT = "format";
    private static final String REPLICAS = "replicas";
    private static final String REBUILD_AFTER = "rebuild-after";
    private static final String SCRUB_RATE = "scrub-rate";
    private static final long MIN_SCRUB_RATE = 1 << 20;
    private static final String ETCD_HISTORY = "etcd-history";
    private static final String ETCD_REQUEST_SIZE = "etcd-request-size";
    private static final String ETCD_TXN_OPS = "etcd-txn-ops";

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "LIMIT",
            description = "disk-warn, disk-refuse, replicas, rebuild-after, scrub-rate, format, etcd-history,"
                    + " etcd-request-size or etcd-txn-ops.")
    String name = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "VALUE",
            description =
                    "A percentage such as 3%%, a size such as 2GB, a time such as 12h, a number, hold, auto or default.")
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
        return switch (name) {
            case FORMAT -> setFormat();
            case REPLICAS -> set(PlacementSettings.REPLICAS, replicas(), false);
            case REBUILD_AFTER -> set(PlacementSettings.REBUILD_AFTER, rebuildAfter(), false);
            case SCRUB_RATE -> set(Scrubber.RATE_SETTING, scrubRate(), false);
            case ETCD_HISTORY -> set(HistoryRetention.SETTING, retention(), false);
            case ETCD_REQUEST_SIZE -> set(RequestLimits.BYTES_SETTING, requestLimit(RequestLimits::bytes), true);
            case ETCD_TXN_OPS -> set(RequestLimits.OPERATIONS_SETTING, requestLimit(RequestLimits::operations), true);
            default ->
                set(DiskLimit.named(name).setting(), DiskLimit.named(name).toSetting(value), false);
        };
    }

    private int set(String setting, ByteString wanted, boolean needsUpgradedEtcd)
            throws IOException, InterruptedException {
        return ClusterCommand.nodes(context).ask(node -> {
            SettingsClient settings = new SettingsClient(node);
            if (needsUpgradedEtcd && !wanted.isEmpty() && !settings.hasUpgradedEtcd()) {
                throw new IllegalArgumentException(name + " needs the etcd API in its newest format; "
                        + (settings.hasEtcd()
                                ? "start or remove the nodes that are down, and it upgrades itself"
                                : "run 'kv etcd enable' first"));
            }

            settings.change(setting, before -> wanted);
            return show(settings);
        });
    }

    private int setFormat() throws IOException, InterruptedException {
        boolean held = switch (value) {
            case "hold" -> true;
            case "auto", DiskLimit.DEFAULT -> false;
            default ->
                throw new IllegalArgumentException(
                        name + " is 'hold' or 'auto', not '" + Escaping.visible(value) + "'");
        };
        ClusterNodes nodes = ClusterCommand.nodes(context);
        FormatStatus before = nodes.ask(node -> ClusterVersion.status(new SettingsClient(node).all()));
        boolean endsRollback = !held && before.getRequiredLogVersion() < ClusterVersion.NEWEST;
        String end = "the rollback to " + before.getOldestRelease() + " ends as soon as all nodes run "
                + ClusterVersion.NEWEST_RELEASE + " or later";
        if (endsRollback && !confirmation.isGiven(context, "Without a hold, " + end)) {
            return ExitStatus.USAGE;
        }
        // The nodes' statuses may lag behind the setting, and the version may rise just before a hold.
        FormatStatus after = nodes.ask(node -> {
            SettingsClient settings = new SettingsClient(node);
            settings.holdVersion(held);
            return ClusterVersion.status(settings.all()).toBuilder()
                    .setHeld(held)
                    .build();
        });
        context.out().println(endsRollback ? "format changes are automatic; " + end : ClusterReport.rollback(after));
        return ExitStatus.DONE;
    }

    private ByteString replicas() {
        if (!value.equals(DiskLimit.DEFAULT) && !PlacementSettings.isReplicationFactor(value)) {
            throw new IllegalArgumentException(name + " is 3, 5 or 'default', not '" + Escaping.visible(value) + "'");
        }
        return value.equals(DiskLimit.DEFAULT) ? ByteString.EMPTY : ByteString.copyFromUtf8(value);
    }

    private ByteString rebuildAfter() {
        return value.equals(DiskLimit.DEFAULT)
                ? ByteString.EMPTY
                : ByteString.copyFromUtf8(Long.toString(time().toMillis()));
    }

    private ByteString scrubRate() {
        if (value.equals(DiskLimit.DEFAULT)) {
            return ByteString.EMPTY;
        }
        long rate = value.matches("(?i)[0-9.]+ ?[KMG]?i?B?") ? ByteSize.parse(value) : 0;
        if (rate < MIN_SCRUB_RATE && !value.equals("off")) {
            throw new IllegalArgumentException(
                    name + " is a size in MB or GB, at least 1MB; or 'off' or 'default', not '"
                            + Escaping.visible(value) + "'");
        }
        return ByteString.copyFromUtf8(Long.toString(rate));
    }

    private ByteString retention() {
        return value.equals(DiskLimit.DEFAULT) ? ByteString.EMPTY : HistoryRetention.toSetting(time());
    }

    private Duration time() {
        return value.equals("off") ? Duration.ZERO : TimeSpan.parse(name, value);
    }

    private static String describe(Duration time) {
        return time.isZero() ? "off" : TimeSpan.format(time);
    }

    private ByteString requestLimit(ToIntFunction<RequestLimits> limit) {
        if (value.equals(DiskLimit.DEFAULT)) {
            return ByteString.EMPTY;
        }
        boolean isSize = name.equals(ETCD_REQUEST_SIZE);
        long number = isSize || value.matches("[0-9]{1,9}") ? ByteSize.parse(value) : -1;
        int lowest = limit.applyAsInt(RequestLimits.DEFAULT);
        int highest = limit.applyAsInt(RequestLimits.HIGHEST);
        if (number < lowest || number > highest) {
            LongFunction<String> text = isSize ? ClusterSetCommand::valueOf : Long::toString;
            throw new IllegalArgumentException(name + " is " + text.apply(lowest) + " to " + text.apply(highest)
                    + ", or 'default', not '" + Escaping.visible(value) + "'");
        }
        return ByteString.copyFromUtf8(Long.toString(number));
    }

    /** Spells a size as every release prints and accepts this command's values, because scripts compare and reuse them. */
    private static String valueOf(long bytes) {
        return ByteSize.exact(bytes).replace("iB", "B");
    }

    /** Shows the named limit, or all that apply. */
    private int show(SettingsClient settings) throws IOException {
        Map<String, ByteString> all = settings.all();
        Map<String, String> limits = new LinkedHashMap<>();
        for (DiskLimit limit : DiskLimit.values()) {
            limits.put(limit.word(), limit.describe(all));
        }
        PlacementSettings placement = PlacementSettings.in(all);
        limits.put(REPLICAS, Integer.toString(placement.replicas()));
        limits.put(REBUILD_AFTER, describe(placement.rebuildAfter()));
        long scrubRate = Scrubber.rateIn(all);
        limits.put(SCRUB_RATE, scrubRate == 0 ? "off" : valueOf(scrubRate));
        if (!name.isEmpty() || settings.hasEtcd()) {
            limits.put(ETCD_HISTORY, describe(HistoryRetention.in(all)));
            RequestLimits requests = RequestLimits.in(all);
            limits.put(ETCD_REQUEST_SIZE, valueOf(requests.bytes()));
            limits.put(ETCD_TXN_OPS, Integer.toString(requests.operations()));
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
