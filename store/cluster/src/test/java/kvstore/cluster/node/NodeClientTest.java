package kvstore.cluster.node;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class NodeClientTest {
    @Test
    void removalExplainsALostConnection() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                NodeClient client = new NodeClient("127.0.0.1:" + server.getLocalPort())) {
            FutureTask<?> removal = new FutureTask<>(() -> client.remove("n4"));
            new Thread(removal).start();
            try (Socket connection = server.accept()) {
                connection.shutdownOutput();

                assertThatThrownBy(removal::get)
                        .hasMessageContainingAll(
                                "was lost during the removal", "still lists n4, run the command again");
            }
        }
    }
}
