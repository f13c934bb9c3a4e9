package kvstore.admin.cluster.command;

import static kvstore.cli.command.FlagGroup.LOCATION;
import static kvstore.cli.command.FlagGroup.TUNING;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import kvstore.StoreOptions;
import kvstore.admin.cluster.BackupLocations;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.ScratchDirectory;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.Escaping;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cli.terminal.HomePath;
import kvstore.cluster.node.RestoredNodeBuilder;
import kvstore.net.Slots;
import kvstore.production.backup.BackupTarget;
import kvstore.production.recovery.Recovery;
import kvstore.production.recovery.UnresolvedTransactions;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kv cluster recover}. */
@Command(
        name = "recover",
        description = "Creates a new cluster from the surviving nodes after a permanent loss of quorum.",
        footer = {
            "",
            "Without --data or --backup, only reports what the nodes contain and what would",
            "be lost. The old nodes' directories are not modified. All nodes must be stopped.",
            "",
            "Examples:",
            "  kv cluster recover --from /var/lib/kvstore",
            "  kv cluster recover --from /var/lib/kvstore --data new",
            "  kv cluster recover --from n1 n2 n5 --backup /backups/recovered"
        })
@Uses({LOCATION, TUNING})
final class ClusterRecoverCommand extends Subcommand {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT).withZone(ZoneId.systemDefault());
    private static final int PERCENT = 100;

    @Option(
            names = "--from",
            required = true,
            arity = "1..*",
            paramLabel = "DIR",
            description = "The directories of all surviving nodes.")
    List<Path> from = List.of();

    @Option(
            names = "--accept-loss",
            description = "With --data or --backup: proceed even if writes or keys may be missing.")
    boolean acceptsLoss;

    @Option(
            names = "--backup",
            paramLabel = "DIR",
            converter = HomePath.class,
            description = "Write the data as a backup to this directory or s3://bucket/prefix, for 'kv restore"
                    + " --into-empty'.")
    @Nullable
    String backup;

    @Mixin
    FirstNode node = new FirstNode();

    ClusterRecoverCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException {
        StoreOptions options = context.flags().storeOptions();
        boolean begins = context.flags().data != null;
        if (begins && backup != null) {
            throw new IllegalArgumentException("--data creates a node, and --backup writes a backup; give one of them");
        }
        if (begins) {
            RestoredNodeBuilder.requireNothing(context.flags().directoryPath(), options.disk());
        } else {
            node.requireNone();
        }
        try (ScratchDirectory scratch = ScratchDirectory.create(context)) {
            BackupTarget target = backup == null ? null : BackupLocations.target(backup, scratch, context);
            return recover(Recovery.from(from, scratch.path(), options), begins, target, options);
        }
    }

    private int recover(Recovery recovery, boolean begins, @Nullable BackupTarget target, StoreOptions options)
            throws IOException {
        for (List<Recovery.Replica> ofNode : recovery.replicas().stream()
                .collect(Collectors.groupingBy(Recovery.Replica::node, LinkedHashMap::new, Collectors.toList()))
                .values()) {
            context.out().println(describe(ofNode, recovery) + "; its log was last written at " + lastWritten(ofNode));
        }
        boolean isWhole = reportLosses(recovery);
        for (UnresolvedTransactions.Incomplete transaction : recovery.incompleteTransactions()) {
            context.out().println(describe(transaction));
        }
        if (!begins && target == null) {
            context.out()
                    .println(
                            "nothing was changed; to create a new cluster from this data, add --data new, or --backup DIR if it needs shards"
                                    + (isWhole ? "" : ", and --accept-loss"));
            return ExitStatus.DONE;
        }
        if (!isWhole && !acceptsLoss) {
            throw new IllegalArgumentException(
                    "nothing was changed, because data may be missing; add the directories of"
                            + " more nodes, restore a backup, or recover the newest readable state with --accept-loss");
        }
        if (target == null) {
            Path data = context.flags().directoryPath();
            try (RestoredNodeBuilder next = RestoredNodeBuilder.begin(data, node.member(), options)) {
                recovery.restore(next);
                context.printDone(node.finish(next, data));
            }
        } else {
            context.printDone("Backup written; start a new cluster, and fill it with 'kv restore "
                    + recovery.backUp(target) + " --into-empty" + (recovery.missingSlots() > 0 ? " --accept-loss" : "")
                    + " --connect ADDRESS'");
        }
        context.out()
                .println("never start the old nodes again: "
                        + (isWhole && recovery.takesEverything()
                                ? "delete their directories when the new cluster works"
                                : "keep their directories, which may hold data that the new cluster lacks"));
        return ExitStatus.DONE;
    }

    private static String describe(List<Recovery.Replica> ofNode, Recovery recovery) {
        Recovery.Replica first = ofNode.get(0);
        if (ofNode.size() == 1) {
            boolean isBehind = recovery.replicas().stream()
                    .anyMatch(other -> other.group().equals(first.group()) && other.revision() > first.revision());
            return first.node().name() + " has everything up to revision "
                    + String.format(Locale.ROOT, "%,d", first.revision())
                    + (isBehind ? ", and another node has more" : "");
        }
        long newest = ofNode.stream().filter(recovery::isNewest).count();
        return first.node().name() + " has " + ofNode.size() + " shards, and the newest replica of " + newest
                + " of them";
    }

    private static String describe(UnresolvedTransactions.Incomplete transaction) {
        if (transaction.isFlush()) {
            return "a FLUSHDB is unresolved, and may have emptied only some of the shards";
        }
        String missing = transaction.keys().isEmpty()
                ? "its changes in " + transaction.lostShards() + " of the shards are on none of these nodes"
                : "these keys would lack its changes: "
                        + transaction.keys().stream()
                                .map(Slots::text)
                                .map(Escaping::visible)
                                .collect(Collectors.joining(", "));
        return "a transaction across shards is unresolved and may be half applied; " + missing;
    }

    private static String lastWritten(List<Recovery.Replica> ofNode) throws IOException {
        Instant last = Instant.EPOCH;
        for (Recovery.Replica replica : ofNode) {
            if (replica.log().isPresent()) {
                Instant written = Files.getLastModifiedTime(replica.log().get()).toInstant();
                last = written.isAfter(last) ? written : last;
            }
        }
        return TIME.format(last);
    }

    private void reportQuorums(List<Recovery.LostQuorum> lost) throws IOException {
        if (lost.isEmpty()) {
            context.out().println("these nodes are a majority: if they still start, start them, and nothing is lost");
            return;
        }
        for (Recovery.LostQuorum quorum : lost) {
            String group = quorum.shard()
                    .map(shard -> "the shard of slots " + shard.getFirstSlot() + " to "
                            + (shard.getFirstSlot() + shard.getSlots() - 1))
                    .orElse("the cluster");
            context.out()
                    .println(group + " has no quorum: "
                            + (quorum.voters() - quorum.missing().size()) + " of " + quorum.voters()
                            + " voters left, without " + String.join(", ", quorum.missing()));
        }
        List<String> missing = lost.stream()
                .flatMap(quorum -> quorum.missing().stream())
                .distinct()
                .sorted()
                .toList();
        context.out()
                .println("writes that only " + String.join(" or ", missing)
                        + (missing.size() == 1 ? " has" : " have")
                        + " would be lost; if one still starts, start it instead");
    }

    /** Prints what would be lost. Returns true if every acknowledged write is recovered. */
    private boolean reportLosses(Recovery recovery) throws IOException {
        List<Recovery.LostQuorum> lostQuorums = recovery.lostQuorums();
        reportQuorums(lostQuorums);
        int missing = recovery.missingSlots();
        if (missing > 0) {
            context.out()
                    .println(
                            "about " + Math.max(1, missing * PERCENT / Slots.COUNT)
                                    + " % of all keys are on none of these nodes; add the directories of others that have them");
        }
        for (Recovery.Replica replica : recovery.replicas()) {
            if (replica.damage().isPresent()) {
                boolean mayLose = !recovery.hasIntactQuorum(replica.group());
                reportDamage(
                        "the log of " + replica.node().name(),
                        mayLose,
                        replica.damage().get());
            }
        }
        for (Recovery.CorruptStore store : recovery.corruptStores()) {
            boolean mayLose = recovery.mayLoseWrites(store);
            reportDamage(
                    "the store of " + store.node().name(),
                    mayLose,
                    store.damage().file());
        }
        return missing == 0 && lostQuorums.isEmpty();
    }

    private void reportDamage(String part, boolean mayLose, Path file) throws IOException {
        String effect = mayLose
                ? "so its later writes may be missing"
                : "but the intact stores and logs have its acknowledged writes";
        context.out().println(part + " is corrupt or lacks a file, " + effect + ": " + file);
    }
}
