package kvstore.admin.etcd;

import static kvstore.cli.command.FlagGroup.CLUSTER;
import static kvstore.cli.command.FlagGroup.LOCATION;
import static kvstore.cli.command.FlagGroup.TUNING;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import kvstore.StoreOptions;
import kvstore.admin.cluster.command.ClusterCommand;
import kvstore.admin.cluster.command.FirstNode;
import kvstore.base.MemoryPlan;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.CommandGroup;
import kvstore.cli.command.Confirmation;
import kvstore.cli.command.ProgressDisplay;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cluster.node.RestoredNodeBuilder;
import kvstore.cluster.v1.NodeStatus;
import kvstore.etcd.migration.EtcdImport;
import kvstore.etcd.migration.SourceEtcd;
import kvstore.etcd.snapshot.SnapshotReader;
import kvstore.io.RealDisk;
import kvstore.production.settings.SettingsClient;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kv etcd enable|import}. */
@Command(
        name = "etcd",
        description = "Enables etcd's API in a cluster, or imports etcd's data.",
        footer = {
            "",
            "A new cluster needs only an option. etcdctl, Kubernetes and other etcd clients",
            "then connect to that port and the following ones.",
            "",
            "Example: kv cluster start --etcd-port 2379"
        })
@Uses(CLUSTER)
public final class EtcdCommand extends CommandGroup {
    private EtcdCommand() {
        super("etcd needs a subcommand: kv etcd enable, or kv etcd import FILE|URL --data DIR");
    }

    public static CommandLine with(CommandContext context) {
        return new CommandLine(new EtcdCommand())
                .addSubcommand("enable", new Enable(context))
                .addSubcommand("import", new Import(context));
    }

    @Command(
            name = "enable",
            description = "Enables the etcd API in an existing cluster.",
            footer = {
                "",
                "Nodes serve the API if they were started with --etcd-port.",
                "",
                "Example: kv etcd enable --connect 10.0.0.1:7401"
            })
    @Uses(CLUSTER)
    static final class Enable extends Subcommand {
        @Mixin
        Confirmation.NotNeeded confirmation = new Confirmation.NotNeeded();

        Enable(CommandContext context) {
            super(context);
        }

        @Override
        public Integer call() throws IOException, InterruptedException {
            return ClusterCommand.nodes(context).ask(node -> {
                SettingsClient settings = new SettingsClient(node);
                settings.enableEtcd();
                List<String> urls = node.statuses().stream()
                        .map(NodeStatus::getEtcdUrl)
                        .filter(url -> !url.isEmpty())
                        .sorted()
                        .toList();
                context.printDone("The etcd API is enabled"
                        + (urls.isEmpty()
                                ? "; restart the nodes with --etcd-port to serve it"
                                : " at " + String.join(",", urls)));
                return ExitStatus.DONE;
            });
        }
    }

    @Command(
            name = "import",
            description =
                    "Copies a snapshot file or a running etcd into the first node of a new cluster, and verifies the copy.",
            footer = {
                "",
                "Keys keep their revisions and leases. Stop etcd's clients first. The source is",
                "only read. If a running etcd has users, set ETCDCTL_USER to name:password.",
                "",
                "Example: kv etcd import etcd.db --data n1 --address 10.0.0.1:7401"
            })
    @Uses({LOCATION, TUNING})
    static final class Import extends Subcommand {
        private static final Pattern ENDPOINT = Pattern.compile("https?://.*|[^/]+:\\d+/?");

        @Parameters(
                paramLabel = "FILE|URL",
                description =
                        "A file of 'etcdctl snapshot save', or one endpoint of etcd, such as http://10.0.0.9:2379.")
        String source = "";

        @Option(names = "--cacert", paramLabel = "FILE", description = "The CA certificate that signed etcd's.")
        @Nullable
        Path caCertificate;

        @Option(names = "--cert", paramLabel = "FILE", description = "A client certificate for etcd.")
        @Nullable
        Path certificate;

        @Option(names = "--key", paramLabel = "FILE", description = "The private key of that certificate.")
        @Nullable
        Path key;

        @Mixin
        FirstNode node = new FirstNode();

        Import(CommandContext context) {
            super(context);
        }

        @Override
        public Integer call() throws IOException {
            if (context.flags().data == null) {
                throw new IllegalArgumentException(
                        "the import creates the first node of a new cluster; add --data with a new directory");
            }
            if (new File(source).isFile()) { // unlike Path, File accepts a URL on Windows
                try (SnapshotReader file = SnapshotReader.open(Path.of(source), RealDisk.instance())) {
                    return createNode((cluster, progress) -> EtcdImport.run(file, cluster, progress));
                }
            }
            if (!ENDPOINT.matcher(source.strip()).matches()) {
                throw new IllegalArgumentException(source + " is neither a regular file nor an endpoint; give a file of"
                        + " 'etcdctl snapshot save', or a URL such as http://10.0.0.9:2379");
            }
            SourceEtcd.Options options = new SourceEtcd.Options(
                    source,
                    Optional.ofNullable(caCertificate),
                    Optional.ofNullable(certificate),
                    Optional.ofNullable(key),
                    Optional.ofNullable(context.environment().variable("ETCDCTL_USER")));
            try (SourceEtcd etcd = SourceEtcd.connect(options, RealDisk.instance())) {
                return createNode((cluster, progress) -> {
                    if (certificate != null || options.user().isPresent()) {
                        cluster.protect();
                    }
                    return EtcdImport.run(etcd, cluster, progress);
                });
            }
        }

        @FunctionalInterface
        private interface Copy {
            EtcdImport.Result into(RestoredNodeBuilder cluster, EtcdImport.Progress progress) throws IOException;
        }

        /** The default sizes of a store would leave no memory for the reader, which needs an eighth of the heap. */
        private StoreOptions storeOptions() {
            StoreOptions options = context.flags().storeOptions();
            long maxCacheBytes = MemoryPlan.OF_PROCESS.importCacheBytes();
            return options.withBlockCacheBytes(Math.min(options.blockCacheBytes(), maxCacheBytes));
        }

        private int createNode(Copy copy) throws IOException {
            Path data = context.flags().directoryPath();
            try (RestoredNodeBuilder cluster = RestoredNodeBuilder.begin(data, node.member(), storeOptions())) {
                EtcdImport.Result result;
                try (ProgressDisplay bar = new ProgressDisplay(context, "import", "reads")) {
                    result = copy.into(cluster, bar::of);
                }
                var _ = cluster.finish();
                result.warning().ifPresent(warning -> context.note("kv: warning: " + warning));
                context.note("kv: etcd's users are not imported; with TLS, add each client with 'kv users add', and"
                        + " give every node --etcd-client-ca to keep the clients' certificates");
                if (result.leases() > 0) {
                    context.note("kv: leases restart with their full TTL when this node starts; their keys expire"
                            + " unless the clients return in time");
                }
                context.printDone(String.format(
                        Locale.ROOT,
                        "Imported and verified revision %d (keys: %,d, leases: %,d); %s",
                        result.revision(),
                        result.keys(),
                        result.leases(),
                        node.nextStep(data, true)));
            }
            return ExitStatus.DONE;
        }
    }
}
