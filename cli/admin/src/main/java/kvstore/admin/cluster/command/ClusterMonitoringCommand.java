package kvstore.admin.cluster.command;

import static kvstore.cli.command.FlagGroup.CLUSTER;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import kvstore.admin.cluster.ClusterNodes;
import kvstore.admin.cluster.ClusterReport;
import kvstore.cli.command.CommandContext;
import kvstore.cli.command.Subcommand;
import kvstore.cli.command.Uses;
import kvstore.cli.terminal.ExitStatus;
import kvstore.cli.terminal.Style;
import kvstore.net.link.Certificates;
import kvstore.production.metrics.MonitoringFiles;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code kv cluster monitoring DIR}. */
@Command(
        name = "monitoring",
        description = "Writes the Prometheus and Grafana configuration for the cluster.",
        footer = {
            "",
            "prometheus.yml lists the nodes, alerts.yml contains the alerting rules, and",
            "dashboard.json is the Grafana dashboard. A file that you have edited is kept;",
            "the new version is written next to it.",
            "",
            "Example: kv cluster monitoring ./monitoring"
        })
@Uses(CLUSTER)
final class ClusterMonitoringCommand extends Subcommand {
    @Parameters(paramLabel = "DIR", description = "The output directory.")
    Path directory = Path.of("");

    ClusterMonitoringCommand(CommandContext context) {
        super(context);
    }

    @Override
    public Integer call() throws IOException {
        ClusterNodes nodes = ClusterCommand.nodes(context);
        ClusterReport report = ClusterReport.of(nodes.state());
        SortedMap<String, String> addresses = report.httpAddresses();
        addresses.forEach((name, address) -> {
            if (address.isEmpty()) {
                throw new IllegalArgumentException(name
                        + " is unreachable, or has no metrics port;"
                        + " a running service has one, and other nodes need --http-port PORT"
                        + " (on this machine: 'kv cluster stop', then 'kv cluster start --http-port 7701')");
            }
        });
        Optional<String> authorities = nodes.login().encryption().certificates().map(Certificates::authorities);
        Files.createDirectories(directory);
        for (Map.Entry<String, String> file :
                MonitoringFiles.of(report.clusterId(), addresses, authorities).entrySet()) {
            write(file.getKey(), file.getValue().getBytes(StandardCharsets.UTF_8));
        }
        Style style = context.flags().style();
        Path password = directory.resolve(MonitoringFiles.PASSWORD);
        if (authorities.isPresent() && !Files.exists(password)) {
            context.out()
                    .println(
                            style.hint("First: kv users add " + MonitoringFiles.USER + " --password-file " + password));
        }
        context.out().println(style.hint("Then: prometheus --config.file " + directory.resolve("prometheus.yml")));
        return ExitStatus.DONE;
    }

    private void write(String name, byte[] text) throws IOException {
        Path file = directory.resolve(name);
        boolean isOther = Files.exists(file) && !Arrays.equals(Files.readAllBytes(file), text);
        Path written = Files.write(isOther ? directory.resolve(name + ".new") : file, text);
        context.printDone(written + (isOther ? ", because " + name + " is different; compare them" : ""));
    }
}
