package kvstore.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import kvstore.StoreOptions;
import kvstore.cli.Run;
import kvstore.cluster.node.ClusterNode;
import kvstore.cluster.node.RestoredNodeBuilder;
import kvstore.cluster.v1.Member;
import kvstore.io.RealDisk;
import kvstore.net.KvClient;
import kvstore.ports.FreePorts;
import kvstore.repeat.LongTest;
import kvstore.repeat.Project;
import kvstore.waiting.Eventually;
import kvstore.waiting.InParallel;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of {@code docs/operate/backup.md} with other addresses and directories, and checks the data. */
@Timeout(300)
@LongTest
class BackupPageIT {
    private static final Pattern COMMANDS = Pattern.compile("```sh\n(.*?)```", Pattern.DOTALL);

    /** A strong reference, because the log manager discards an unreferenced logger along with its level. */
    private static final Logger RATIS = Logger.getLogger("org.apache.ratis");

    /** The network of the cluster that the page restores into. */
    private static final String NEW_HOSTS = "10.0.1.";

    private final List<ClusterNode> newNodes = new ArrayList<>();

    @TempDir
    private Path directory;

    private String newAddress = "";
    private String runningAddress = "";

    @BeforeEach
    void choosePorts() throws IOException {
        RATIS.setLevel(Level.OFF);
        newAddress = "127.0.0.1:" + FreePorts.firstOf(201);
    }

    @Test
    void documentedStepsRestoreTheData() throws Exception {
        Member self = member("n1");
        Path old = directory.resolve("old");
        ClusterNode.create(old, UUID.randomUUID(), UUID.randomUUID(), self, List.of(self), RealDisk.instance());
        ClusterNode node = ClusterNode.start(old, StoreOptions.defaults());
        runningAddress = node.address();
        try (KvClient client = connect(runningAddress)) {
            client.put("shop:1".getBytes(UTF_8), "apples".getBytes(UTF_8));
        }

        int clusters = 0;
        for (String line : lines()) {
            if (line.startsWith("./kv cluster recover")) {
                node.close();
            }
            if (line.startsWith("./kv node") && line.contains(NEW_HOSTS)) {
                addNewNode(line);
            } else if (line.startsWith("./kv node")) {
                requireData(line.replaceAll(".*--data (\\w+).*", "$1"));
                clusters++;
            } else {
                type(line);
            }
        }

        assertThat(clusters).as("new clusters").isEqualTo(2);
        assertThat(newNodes.get(0).status().getPlacement().getGroupsList()).hasSize(8);
        try (KvClient client = connect(newNodes.get(0).address())) {
            assertThat(client.get("shop:1".getBytes(UTF_8))).isEqualTo("apples".getBytes(UTF_8));
        }
    }

    @AfterEach
    void stopNewNodes() throws IOException {
        InParallel.close(newNodes);
    }

    private void addNewNode(String line) throws IOException {
        String name = line.replaceAll(".*--data (\\w+).*", "$1");
        Path data = directory.resolve(name);
        Member self = member(name);
        StoreOptions options = StoreOptions.defaults().withMemtableBytes(1 << 20);
        if (line.contains("--new --for-restore")) {
            RestoredNodeBuilder.awaitingRestore(data, self, options);
            newNodes.add(ClusterNode.start(data, options));
        } else {
            newNodes.add(ClusterNode.join(data, self, newNodes.get(0).address(), "", options));
        }
    }

    private static Member member(String name) throws IOException {
        return Member.newBuilder()
                .setId(name + "-000001")
                .setAddress("127.0.0.1:" + FreePorts.one())
                .setLogAddress("127.0.0.1:" + FreePorts.one())
                .build();
    }

    private static List<String> lines() throws IOException {
        Path root = Project.root();
        return COMMANDS.matcher(Files.readString(root.resolve("docs/operate/backup.md")))
                .results()
                .flatMap(block -> block.group(1).lines())
                .filter(line -> line.startsWith("./kv ")) // ServiceIT runs the other commands
                .filter(line -> !line.contains("s3://")) // ObjectStoreIT runs the S3 commands
                .toList();
    }

    private void type(String line) {
        String address = line.contains(NEW_HOSTS) ? newNodes.get(0).address() : runningAddress;
        String typed = line.replace("./kv ", "")
                .replaceAll("--connect \\S+", "--connect " + address)
                .replace("--address 10.0.0.1:7401", "--address " + newAddress)
                .replace("/backups/shop", directory.resolve("backups").toString())
                .replace("/backups/recovered", directory.resolve("recovery").toString())
                .replace("/var/lib/kvstore", directory.resolve("old").toString())
                .replaceAll("--data (\\w+)", "--data " + directory + "/$1");
        Run run = new Run(directory.resolve("none"));
        assertThat(run.kv(typed.split(" ", -1)))
                .as("%s: %s", line, run.errors())
                .isZero();
        if (line.startsWith("./kv cluster recover")) {
            assertThat(run.output())
                    .contains(
                            line.matches(".*--(data|backup).*")
                                    ? "never start the old nodes again"
                                    : "nothing was changed");
        }
    }

    /** Connects a client, allowing for a slow handshake on a busy machine. */
    private static KvClient connect(String address) throws Exception {
        return Eventually.present(() -> {
            try {
                return Optional.of(KvClient.connect(address));
            } catch (IOException late) {
                return Optional.empty();
            }
        });
    }

    private void requireData(String data) throws Exception {
        try (ClusterNode begun = ClusterNode.start(directory.resolve(data), StoreOptions.defaults());
                KvClient client = connect(begun.address())) {
            assertThat(client.get("shop:1".getBytes(UTF_8))).isEqualTo("apples".getBytes(UTF_8));
        }
    }
}
