package kvstore.cluster.ratis;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.ServerSocket;
import kvstore.net.Address;
import kvstore.net.link.Encryption;
import kvstore.net.link.Sockets;
import org.junit.jupiter.api.Test;

class ReceiverBindTest {
    @Test
    void portInUseIsBlamedOnAnotherProgram() throws IOException {
        try (ServerSocket other = Sockets.listen(Sockets.loopback(0))) {
            assertThatThrownBy(() -> listen(Sockets.loopback(other.getLocalPort())))
                    .hasMessageContainingAll("is in use", "stop the program");
        }
    }

    @Test
    void missingAddressIsBlamedOnTheNetwork() {
        assertThatThrownBy(() -> listen(new Address("203.0.113.77", 7601))) // reserved for documentation
                .hasMessageContaining("wait until its network is up")
                .hasMessageNotContaining("stop the program");
    }

    @Test
    void unresolvedHostIsBlamedOnDns() {
        assertThatThrownBy(() -> listen(new Address("[kv1]", 7601))) // fails without a DNS query
                .hasMessageContaining("the name does not resolve")
                .hasMessageNotContaining("stop the program");
    }

    private static void listen(Address address) throws IOException {
        Receiver.listen(address, Encryption.NONE).close();
    }
}
