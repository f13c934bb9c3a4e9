package kvstore.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AddressTest {
    @Test
    void namesAndNumbersAreRead() {
        assertThat(Address.parseAll("127.0.0.1:7401, node-2:7402,[::1]:7403"))
                .containsExactly(new Address("127.0.0.1", 7401), new Address("node-2", 7402), new Address("::1", 7403));
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1:7401", "[::1]:7403"})
    void anAddressIsWrittenAsItWasRead(String address) {
        assertThat(Address.parse(address)).hasToString(address);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "localhost",
                "7401",
                ":7401",
                "::1:7401",
                "[::1]",
                "a:0",
                "a:65536",
                "a:-1",
                "a:x",
                "a:",
                "http://a:1",
                "a:1,"
            })
    void anythingElseIsRefusedWithAnExample(String address) {
        assertThatThrownBy(() -> Address.parseAll(address))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("such as 127.0.0.1:7401")
                .hasMessageContaining("address=");
    }

    @Test
    void anAddressTakesConnectionsWhenAServerListensThere() throws IOException {
        InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (ServerSocket listening = new ServerSocket();
                Socket other = new Socket()) {
            listening.bind(anyPort);
            other.bind(anyPort);

            assertThat(new Address("127.0.0.1", listening.getLocalPort()).takesConnections())
                    .isTrue();
            assertThat(new Address("127.0.0.1", other.getLocalPort()).takesConnections())
                    .isFalse();
        }
    }
}
