package kvstore.admin.backup;

import static kvstore.cli.command.FlagGroup.CLUSTER;
import static kvstore.cli.command.FlagGroup.TUNING;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import kvstore.KeyRange;
import kvstore.admin.cluster.BackupLocations;
import kvstore.admin.cluster.ClusterNodes;
import kvstore.admin.cluster.command.ClusterCommand;
import kvstore.admin.cluster.command.FirstNode;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Confirmation;
import kvstore.cli.command.ScratchDirectory;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.EntryCount;
import kvstore.cli.terminal.Escaping;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cluster.node.NodeClient;
import kvstore.cluster.node.RestoredNodeBuilder;
import kvstore.cluster.state.RestoreApplier;
import kvstore.cluster.v1.NodeStatus;
import kvstore.etcd.migration.MissingKeys;
import kvstore.net.KvClient;
import kvstore.net.RefusedException;
import kvstore.net.v1.Failure.Reason;
import kvstore.production.backup.BackupSelector;
import kvstore.production.backup.ClusterRestore;
import kvstore.production.backup.MissingEntries;
import kvstore.production.backup.StoredBackup;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kv restore DIR}. */
@Command(
        name = "restore",
        description = "Restores a backup into a new cluster, or missing keys into a running one.",
        footer = {
            "",
            "With --into-empty, fills a new, running cluster of any size. If it is",
            "interrupted, the same command resumes it, and --abandon lets you start another.",
            "'kv node --new --for-restore' keeps clients away from a new cluster.",
            "With --data, creates the first node of a new cluster in that directory.",
            "With neither, writes the keys that are missing from a running cluster and leaves",
            "existing and expired keys alone. For another cluster's backup, name its manifest.",
            "Keys of the etcd API need --prefix or --with-etcd, and a node's etcd port.",
            "",
            "Examples:",
            "  kv restore /backups/shop --into-empty --connect 10.0.0.1:7401",
            "  kv restore /backups/shop --data new",
            "  kv restore /backups/shop --prefix shop: --connect 10.0.0.1:7401"
        })
@Uses({CLUSTER, TUNING})
public final class RestoreCommand extends Subcommand {
    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(5);

    @Parameters(
            arity = "0..1",
            paramLabel = "DIR",
            description = "A directory or s3://bucket/prefix, to restore the newest backup there; or one manifest.")
    String directory = "";

    @Option(names = "--prefix", description = "Only keys with this prefix.")
    @Nullable
    String prefix;

    @Option(
            names = "--into-empty",
            description = "Restore everything into a running cluster that has never had keys. It serves no clients"
                    + " until the restore is complete.")
    boolean intoEmpty;

    @Option(names = "--with-etcd", description = "Restore all missing keys of the etcd API too, without a --prefix.")
    boolean withEtcd;

    @Option(names = "--without-etcd", description = "Leave out the keys of the etcd API; for missing keys or --prefix.")
    boolean withoutEtcd;

    @Option(names = "--no-certs", description = "Restore a backup of a cluster with TLS or users into one without TLS.")
    boolean noCerts;

    @Option(names = "--accept-loss", description = "Restore a partial backup, which lacks the keys of lost shards.")
    boolean acceptsLoss;

    @Option(
            names = "--abandon",
            description = "Delete the keys of an unfinished restore, so that the cluster can take another backup.")
    boolean abandon;

    /** When progress is printed next. Written by one of the restore's threads at a time. */
    private long nextProgressNanos = System.nanoTime();

    @Mixin
    FirstNode node = new FirstNode();

    @Mixin
    Confirmation confirmation = new Confirmation();

    public RestoreCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (abandon) {
            return abandon();
        }
        if (directory.isEmpty()) {
            throw new IllegalArgumentException("restore needs the location of a backup: kv restore DIR");
        }
        if (withEtcd && withoutEtcd) {
            throw new IllegalArgumentException("give either --with-etcd or --without-etcd");
        }
        KeyRange range = prefixBytes().isEmpty()
                ? KeyRange.all()
                : KeyRange.prefix(prefixBytes().toByteArray());
        if (intoEmpty && context.flags().data != null) {
            throw new IllegalArgumentException("--into-empty fills a running cluster, and --data creates a node;"
                    + " replace --data with --connect and the address of a node");
        }
        try (ScratchDirectory scratch = ScratchDirectory.create(context)) {
            BackupSelector backups = BackupLocations.select(directory, scratch, context);
            PartialBackups.warnOfSkipped(backups, context);
            if (intoEmpty) {
                context.printDone(intoEmpty(accepted(backups.only()), scratch.path()));
            } else if (context.flags().data == null) {
                return intoRunning(backups, range, scratch.path());
            } else {
                context.printDone(intoNew(accepted(backups.only()), range, scratch.path()));
            }
        }
        return ExitStatus.DONE;
    }

    private StoredBackup accepted(StoredBackup backup) {
        PartialBackups.loss(backup).ifPresent(loss -> {
            if (!acceptsLoss) {
                throw new IllegalArgumentException("nothing was restored, because " + backup.name() + " is " + loss
                        + "; name a complete backup, or add --accept-loss");
            }
            context.note("kv: warning: " + backup.name() + " is " + loss);
        });
        return backup;
    }

    private int abandon() throws IOException, InterruptedException {
        if (!directory.isEmpty() || intoEmpty || prefix != null || acceptsLoss || noCerts || withEtcd || withoutEtcd) {
            throw new IllegalArgumentException(
                    "--abandon takes no backup; use: kv restore --abandon --connect ADDRESS");
        }
        node.requireNone();
        ClusterNodes nodes = ClusterCommand.nodes(context);
        ClusterRestore.abandon(
                BackupCommand.addresses(nodes.ask(NodeClient::address), nodes),
                nodes.login(),
                name -> context.note("kv: deleting the keys that were restored from " + Escaping.visible(name)));
        context.printDone(
                "The cluster is empty, and serves no clients until 'kv restore DIR --into-empty' is complete");
        return ExitStatus.DONE;
    }

    /** Only an administrator can find out, and only one could use {@code --into-empty}. */
    private static boolean isEmpty(NodeStatus reached, ClusterNodes nodes) throws IOException {
        try {
            return ClusterRestore.isEmpty(BackupCommand.addresses(reached.getAddress(), nodes), nodes.login());
        } catch (RefusedException e) {
            if (e.reason() == Reason.DENIED) {
                return false;
            }
            throw e;
        }
    }

    private String intoEmpty(StoredBackup backup, Path scratch) throws IOException, InterruptedException {
        node.requireNone();
        ClusterNodes nodes = ClusterCommand.nodes(context);
        requireProtection(backup, nodes, scratch);
        String addresses = BackupCommand.addresses(nodes.ask(NodeClient::address), nodes);
        requireAllOrNoEtcd(backup, scratch);
        context.note("kv: restoring " + backup.name());
        ClusterRestore.Result done = new ClusterRestore(
                        backup, prefixBytes(), scratch, context.flags().storeOptions())
                .into(addresses, nodes.login(), this::show);
        if (!done.keptSettings().isEmpty()) {
            context.note("kv: warning: the cluster has kept its own " + String.join(", ", done.keptSettings())
                    + " instead of the backup's; 'kv users' and 'kv cluster set' change them");
        }
        return EntryCount.format(done.keys())
                + (done.wasComplete() ? " restored earlier, and nothing changed" : " restored")
                + "; the cluster serves clients";
    }

    /** Prints lines instead of a bar, because a long restore usually writes to a log. */
    private void show(ClusterRestore.Progress progress) {
        if (progress.keys() > 0 && System.nanoTime() - nextProgressNanos >= 0) {
            nextProgressNanos = System.nanoTime() + PROGRESS_INTERVAL.toNanos();
            context.note("kv: " + EntryCount.format(progress.keys()) + " so far; " + progress.shardsRead() + " of the"
                    + " backup's " + progress.shards() + (progress.shards() == 1 ? " shard" : " shards") + " done");
        }
    }

    private String intoNew(StoredBackup backup, KeyRange range, Path scratch) throws IOException {
        requireAllOrNoEtcd(backup, scratch);
        context.note("kv: restoring " + backup.name());
        Path data = context.flags().directoryPath();
        try (RestoredNodeBuilder next =
                RestoredNodeBuilder.begin(data, node.member(), context.flags().storeOptions())) {
            if (needsTls(backup, scratch)) {
                next.protect();
            }
            backup.restore(next, range, scratch, context.flags().storeOptions());
            return node.finish(next, data);
        }
    }

    private boolean needsTls(StoredBackup backup, Path scratch) throws IOException {
        return !noCerts && backup.isProtected(scratch, context.flags().storeOptions());
    }

    private void requireProtection(StoredBackup backup, ClusterNodes nodes, Path scratch) throws IOException {
        if (nodes.login().encryption().certificates().isEmpty() && needsTls(backup, scratch)) {
            throw new IllegalArgumentException("the backup is of a cluster with TLS or users; restore it into a cluster"
                    + " with --certs, or add --no-certs to allow unauthenticated access");
        }
    }

    private ByteString prefixBytes() {
        return ByteString.copyFromUtf8(prefix == null ? "" : prefix);
    }

    /** Returns the keys of the etcd API that this command must restore, if there are any. */
    private Optional<MissingKeys> etcdKeys(StoredBackup backup, Path scratch) throws IOException {
        MissingKeys keys =
                new MissingKeys(backup, prefixBytes(), scratch, context.flags().storeOptions());
        return !withoutEtcd && keys.areInBackup() ? Optional.of(keys) : Optional.empty();
    }

    /** A new cluster gets the keys of the etcd API from a complete restore, and none with a prefix. */
    private void requireAllOrNoEtcd(StoredBackup backup, Path scratch) throws IOException {
        if (prefixBytes().isEmpty() && withoutEtcd) {
            throw new IllegalArgumentException("a new cluster always gets the keys of the etcd API from a complete"
                    + " restore; omit --without-etcd, or add --prefix");
        }
        if (!prefixBytes().isEmpty() && etcdKeys(backup, scratch).isPresent()) {
            throw new IllegalArgumentException("nothing was restored, because keys of the etcd API have this prefix,"
                    + " and a new cluster gets all of those or none; omit --prefix, or add --without-etcd and"
                    + " restore them once the cluster runs");
        }
    }

    /** Prefers the node that the user has named, whose machine this one can reach. */
    private static String etcdUrl(NodeStatus reached, ClusterNodes nodes) throws IOException, InterruptedException {
        if (!reached.getEtcdUrl().isEmpty()) {
            return reached.getEtcdUrl();
        }
        return nodes.ask(NodeClient::statuses).stream()
                .map(NodeStatus::getEtcdUrl)
                .filter(url -> !url.isEmpty())
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("nothing was restored, because the backup has keys of"
                        + " the etcd API, which no running node serves; start one with --etcd-port, or add"
                        + " --without-etcd"));
    }

    private int intoRunning(BackupSelector backups, KeyRange range, Path scratch)
            throws IOException, InterruptedException {
        node.requireNone();
        ClusterNodes nodes = ClusterCommand.nodes(context);
        NodeStatus reached = nodes.ask(client -> client.status(STATUS_TIMEOUT).toBuilder()
                .setAddress(client.address())
                .build());
        if (RestoreApplier.isClosed(reached.getGroups(0).getRestore())) {
            throw new IllegalArgumentException(
                    "this cluster waits for a restore of everything, and serves no clients; add --into-empty");
        }
        UUID id = UUID.fromString(reached.getCluster());
        StoredBackup backup = accepted(backups.forCluster(id));
        if (prefixBytes().isEmpty() && !backup.cluster().equals(id) && isEmpty(reached, nodes)) {
            throw new IllegalArgumentException("nothing was restored, because this cluster is new; add --into-empty,"
                    + " which also restores users and etcd keys, and keeps versions and lock tokens from going back");
        }
        requireProtection(backup, nodes, scratch);
        context.note("kv: restoring " + backup.name()
                + (backup.cluster().equals(id) ? "" : ", a backup of another cluster (" + backup.cluster() + ")"));
        Optional<MissingKeys> etcd = etcdKeys(backup, scratch);
        if (etcd.isPresent() && prefixBytes().isEmpty() && !withEtcd) {
            throw new IllegalArgumentException("nothing was restored, because the backup also has keys of the etcd API,"
                    + " whose clients would act on each that returns, such as a deleted Kubernetes object; add"
                    + " --without-etcd, --with-etcd or --prefix");
        }
        String etcdUrl = etcd.isPresent() ? etcdUrl(reached, nodes) : "";
        if (prefixBytes().isEmpty()
                && !confirmation.isGiven(
                        context,
                        "Without --prefix, every key that was deleted since the backup returns"
                                + (etcd.isPresent() ? ", also in the etcd API" : ""))) {
            return ExitStatus.USAGE;
        }
        String ofEtcd =
                etcd.isPresent() ? ". In the etcd API: " + describe(etcd.get().restore(etcdUrl, nodes.login())) : "";
        try (KvClient cluster = KvClient.connect(reached.getAddress(), nodes.login())) {
            context.printDone(describe(backup.restore(
                            cluster, range, scratch, context.flags().storeOptions()))
                    + ofEtcd);
        }
        return ExitStatus.DONE;
    }

    private static String describe(MissingEntries.Result done) {
        return EntryCount.format(done.put()) + " restored; " + EntryCount.format(done.there())
                + " already present and left unchanged"
                + (done.expired() == 0 ? "" : "; " + EntryCount.format(done.expired()) + " expired since the backup");
    }
}
