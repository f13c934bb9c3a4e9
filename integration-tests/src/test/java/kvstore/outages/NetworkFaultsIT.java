package kvstore.outages;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import kvstore.outages.NetworkFaultRun.Scenario;
import kvstore.programs.ChildProcess;
import kvstore.programs.PrivateNetwork;
import kvstore.programs.Privileges;
import kvstore.programs.Programs;
import kvstore.repeat.LongTest;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks one rule under partial network faults: within 30 seconds, writes succeed if a quorum can still communicate;
 * otherwise {@code kv cluster status} fails and names the cause. See {@code docs/labs/network.md}.
 */
@LongTest
@Timeout(7_200)
class NetworkFaultsIT {
    private static final String NAME = "the network fault test";

    @TempDir
    private Path directory;

    @BeforeAll
    static void requireNamespacesAndNftables() throws IOException {
        List.of("ip", "ss", "tc", "nft", "unshare", "nsenter").forEach(program -> Programs.require(program, NAME));
        try (PrivateNetwork network = new PrivateNetwork(1)) {
            Privileges.require(
                    NAME, network.command(List.of("nft", "add table inet test")).toArray(String[]::new));
        }
    }

    @Test
    void writesResumeWithin15SecondsOfAFaultOnTheLeadersLink() throws Exception {
        run(Scenario.FIXED);
    }

    /** The longer election timeout keeps the load of other tests from causing an election. */
    @Test
    void largestEntriesOnASlowLinkCauseNoElection() throws Exception {
        run(Scenario.SLOW_LINK, "-D" + Setting.ELECTION_TIMEOUT.property() + "=2s");
    }

    @Test
    void runningNodesAndClientsFollowNamesToNewAddresses() throws Exception {
        run(Scenario.NEW_ADDRESSES);
    }

    @Test
    void randomFaultsLeaveAnUnshardedClusterAvailableOrDiagnosed() throws Exception {
        run(Scenario.UNSHARDED);
    }

    @Test
    void randomFaultsLeaveAShardedClusterAvailableOrDiagnosed() throws Exception {
        run(Scenario.SHARDED);
    }

    /** @param defaults system properties that the settings of this run override */
    private void run(Scenario scenario, String... defaults) throws Exception {
        Path logs = Path.of("target", "network-" + scenario.name().toLowerCase(Locale.ROOT));
        List<String> java =
                ChildProcess.java(NetworkFaultRun.class, scenario.name(), directory.toString(), logs.toString());
        java.addAll(1, List.of(Hosts.SHORT_DNS_CACHE, "-XX:-UsePerfData"));
        for (Setting setting : Setting.values()) {
            setting.text().ifPresent(value -> java.add(1, "-D" + setting.property() + "=" + value));
        }
        java.addAll(1, List.of(defaults));
        try (PrivateNetwork network = new PrivateNetwork(scenario.nodes())) {
            Process process = new ProcessBuilder(network.command(java))
                    .redirectErrorStream(true)
                    .start();
            try (BufferedReader output = process.inputReader(UTF_8)) {
                output.lines().forEach(System.out::println);
            }
            assertThat(process.waitFor())
                    .withFailMessage("the run failed; see its output, and the nodes' logs in %s", logs.toAbsolutePath())
                    .isZero();
        }
    }
}
