package kvstore.production.metrics;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import kvstore.net.link.Certificates;

/** Generates the Prometheus configuration, alerting rules and Grafana dashboard for a cluster. */
public final class MonitoringFiles {
    /** The user as which Prometheus logs in, if the cluster uses TLS. */
    public static final String USER = "prometheus";

    /** The name of the file with that user's password, in the same directory as the generated files. */
    public static final String PASSWORD = "password";

    private MonitoringFiles() {}

    /** Like {@link #of(String, SortedMap, Optional)}, but the targets get no {@code cluster} label. */
    public static Map<String, String> of(SortedMap<String, String> nodes, Optional<String> authorities)
            throws IOException {
        return of("", nodes, authorities);
    }

    /**
     * Returns the contents of the files, by file name.
     *
     * @param cluster the value of the targets' {@code cluster} label, by which alerts and dashboard distinguish
     *     clusters; empty for none
     * @param nodes the HTTP address of each node, by node name
     * @param authorities the contents of {@code ca.crt}, if the cluster uses TLS
     */
    public static Map<String, String> of(String cluster, SortedMap<String, String> nodes, Optional<String> authorities)
            throws IOException {
        Map<String, String> files = new LinkedHashMap<>();
        files.put("prometheus.yml", scraping(cluster, nodes, authorities.isPresent()));
        files.put("alerts.yml", resource("alerts.yml"));
        files.put("dashboard.json", resource("dashboard.json"));
        authorities.ifPresent(text -> files.put(Certificates.AUTHORITIES, text));
        return files;
    }

    private static String scraping(String cluster, SortedMap<String, String> nodes, boolean encrypted) {
        StringBuilder text = new StringBuilder("""
                global:
                  scrape_interval: 15s
                  evaluation_interval: 15s
                rule_files:
                  - alerts.yml
                scrape_configs:
                  - job_name: kvstore
                """);
        if (encrypted) {
            text.append("    scheme: https\n    tls_config:\n      ca_file: " + Certificates.AUTHORITIES + "\n")
                    .append("    basic_auth:\n      username: " + USER + "\n      password_file: " + PASSWORD + "\n");
        }
        text.append("    static_configs:\n");
        String clusterLabel = cluster.isEmpty() ? "" : "cluster: " + quoted(cluster) + ", ";
        nodes.forEach((name, address) -> text.append("      - targets: [" + quoted(address) + "]\n        labels: {"
                + clusterLabel + "instance: " + quoted(name) + "}\n"));
        return text.toString();
    }

    private static String quoted(String word) {
        return "'" + word.replace("'", "''") + "'";
    }

    private static String resource(String name) throws IOException {
        try (InputStream in = Objects.requireNonNull(MonitoringFiles.class.getResourceAsStream(name), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
