package kvstore.outages;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kvstore.nodes.ProcessCluster;
import kvstore.programs.ChildProcess;
import kvstore.programs.PrivateNetwork;
import kvstore.programs.ShortLivedJvm;
import kvstore.repeat.Project;
import kvstore.repeat.Setting;

/** The hosts of the {@link PrivateNetwork} in which this JVM runs. Their nodes know each other by DNS name. */
final class Hosts {
    /** The host number of the switch, on which the clients and the name server run. */
    static final int CLIENTS = 254;

    static final int CLIENT_PORT = 7401;
    static final int REDIS_PORT = 7501;
    static final int RAFT_PORT = 7601;

    /** Shortens the JVM's DNS cache from 30 seconds to one, so that a short DNS outage has an effect. */
    static final String SHORT_DNS_CACHE = "-Dsun.net.inetaddr.ttl=1";

    private Hosts() {}

    /** Starts one node on each of the first hosts. The nodes end with the network. */
    static ProcessCluster startNodes(int size, Path data, Path logs) throws Exception {
        ProcessCluster cluster = ProcessCluster.in(data);
        for (int node = 1; node <= size; node++) {
            List<String> options = new ArrayList<>(List.of("--insecure", "--redis-port=" + REDIS_PORT));
            options.add("--address=" + NameServer.nameOf(node) + ":" + CLIENT_PORT);
            options.add("--listen=0.0.0.0:" + CLIENT_PORT); // the host may get another address
            Setting.ELECTION_TIMEOUT.text().ifPresent(timeout -> options.add("--election-timeout=" + timeout));
            var _ = cluster.launch(node, PrivateNetwork.onHost(node, kv()), options, logs.resolve("n" + node + ".log"));
        }
        return cluster;
    }

    /** Runs a command on a host, and returns its output. */
    static String runOn(int host, String... command) throws IOException {
        return ChildProcess.require(
                host == CLIENTS
                        ? command
                        : PrivateNetwork.onHost(host, List.of(command)).toArray(String[]::new));
    }

    /** Returns the command that runs {@code kv}. The launcher cannot build inside the network, so there is no CDS archive. */
    static List<String> kv(String... arguments) {
        String jar = Setting.JAR
                .text()
                .orElse(Project.root().resolve("cli/target/kv.jar").toString());
        List<String> command = ShortLivedJvm.command("-Xmx256m", "-XX:-UsePerfData", SHORT_DNS_CACHE, "-jar", jar);
        command.addAll(List.of(arguments));
        return command;
    }
}
