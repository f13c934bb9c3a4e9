package kvstore.cluster.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kvstore.cluster.v1.Member;
import kvstore.net.Address;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdvertisedAddressTest {
    private static final Address ALL = Address.parse("0.0.0.0:7401");

    private static InetAddress address(String text) {
        try {
            return InetAddress.getByName(text);
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException(e);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "0.0.0.0:7401, 127.0.0.1 10.0.0.1 fe80::1 fd00::1, 10.0.0.1:7401",
        "[::]:7401, 127.0.0.1 10.0.0.1 fe80::1 fd00::1, [fd00:0:0:0:0:0:0:1]:7401",
        "[::]:7401, fe80::1%2 fd00::1%2, [fd00:0:0:0:0:0:0:1]:7401",
        "0.0.0.0:7401, 127.0.0.1 ::1, 127.0.0.1:7401"
    })
    void aMachineInOneNetworkHasOneAddressForOthers(String wildcard, String ofMachine, String expected) {
        Stream<InetAddress> addresses = Stream.of(ofMachine.split(" ", -1)).map(AdvertisedAddressTest::address);

        assertThat(AdvertisedAddress.of(Address.parse(wildcard), addresses)).hasToString(expected);
    }

    @Test
    void ofSeveralAddressesTheOperatorChooses() {
        assertThatThrownBy(() -> AdvertisedAddress.of(ALL, Stream.of(address("10.0.0.1"), address("192.168.0.1"))))
                .hasMessageContaining("10.0.0.1, 192.168.0.1")
                .hasMessageContaining("--listen 0.0.0.0");
    }

    @Test
    void adviceForIpv6HasTheBracketsThatTheOptionNeeds() {
        Stream<InetAddress> addresses = Stream.of(address("fd00::1"), address("fd00::2"));

        assertThatThrownBy(() -> AdvertisedAddress.of(Address.parse("[::]:7401"), addresses))
                .hasMessageEndingWith("--listen '[::]'");
    }

    @Test
    void peerAddressesSelectTheNetwork() throws IOException {
        assertThat(AdvertisedAddress.of(ALL, List.of("127.0.0.1:7402"))).hasToString("127.0.0.1:7401");
    }

    @Test
    void storedAddressIsKeptIfOnlyItsScopeDiffers() {
        Optional<Member> stored = Optional.of(
                Member.newBuilder().setAddress("[fd00::1%eth0]:7401").build());

        assertThat(AdvertisedAddress.keepingStored(Address.parse("[fd00::1]:7401"), stored))
                .hasToString("[fd00::1%eth0]:7401");
        assertThat(AdvertisedAddress.keepingStored(Address.parse("[fd00::2]:7401"), stored))
                .hasToString("[fd00::2]:7401");
    }
}
