package kvstore.simple.raft;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import kvstore.ports.FreePorts;
import kvstore.simple.map.SimpleMapEngine;
import kvstore.simple.server.Client;
import kvstore.simple.server.Command;
import kvstore.simple.server.Reply;
import kvstore.simple.server.Server;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RaftServerTest {
    private final List<String> log = new CopyOnWriteArrayList<>();
    private final int port;

    RaftServerTest() throws IOException {
        port = FreePorts.firstOf(ClusterFile.PEER_PORT_DISTANCE + 2);
    }

    @Test
    void changesOfRoleAndTermAreLogged(@TempDir Path directory) throws Exception {
        execute(directory, Command.of("SET", "a", 1));

        assertThat(log)
                .map(line -> line.split(" ", 2)[1])
                .startsWith("follower in term 0")
                .endsWith("leader in term 1")
                .doesNotHaveDuplicates();
    }

    @Test
    void commandWithThreeArgumentsReachesTheStateMachine(@TempDir Path directory) throws Exception {
        assertThat(execute(directory, Command.of("CAS", "a", 1, 2))).isEqualTo(new Reply.Status("CAS a 1 2"));
    }

    /** Sends a command to a cluster of one node, whose state machine echoes it. */
    private Reply execute(Path directory, Command command) throws Exception {
        ClusterFile.create(directory, 1, port, new SimpleMapEngine());
        try (RaftServer node = new RaftServer(
                        directory, "n1", new SimpleMapEngine(), store -> each -> new Reply.Status(each.toString()));
                Server server = node.listen();
                Client client = new Client(server.port())) {
            FutureTask<Reply> reply = new FutureTask<>(() -> {
                try {
                    Eventually.isTrue(() -> log.stream().anyMatch(line -> line.contains("leader")));
                    return client.handle(command);
                } finally {
                    node.thread().end();
                }
            });
            new Thread(reply).start();
            node.run(log::add, answer -> {});
            return reply.get();
        }
    }

    @Test
    @SuppressWarnings("try") // the peers only need to be open
    void nodeOfAnotherClusterIsRejected() throws Exception {
        ClusterFile ours = ClusterFile.of(2, port);
        try (PeerTransport peers = new PeerTransport(ours, "n1", new NodeThread());
                Socket stranger = new Socket(InetAddress.getLoopbackAddress(), ours.peerPort("n1"))) {
            stranger.getOutputStream().write(("raft " + ClusterFile.of(2, port).id() + "\n").getBytes(UTF_8));

            assertThat(stranger.getInputStream().read())
                    .as("end of the connection")
                    .isEqualTo(-1);
        }
    }
}
