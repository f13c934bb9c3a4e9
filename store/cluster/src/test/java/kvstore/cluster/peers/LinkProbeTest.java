package kvstore.cluster.peers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLHandshakeException;
import kvstore.cluster.contacts.Echo;
import kvstore.cluster.ratis.RaftEcho;
import kvstore.cluster.ratis.Receiver;
import kvstore.cluster.v1.LinkFault;
import kvstore.cluster.v1.LinkFault.Cause;
import kvstore.net.Address;
import kvstore.net.Login;
import kvstore.net.link.Sockets;
import kvstore.ports.FreePorts;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The diagnosis of one port, on a simulated clock. */
@Timeout(120)
class LinkProbeTest {
    private final ServerSocket port;
    private final ScriptedEcho echo = new ScriptedEcho();
    private long nanos;

    private final class ScriptedEcho implements Echo {
        @Nullable
        IOException smallFailure;

        @Nullable
        IOException largeFailure;

        Duration largeDelay = Duration.ZERO;
        int exchanges;
        int disconnects;

        @Override
        public void exchangeSmall(Socket fresh) throws IOException {
            if (smallFailure != null) {
                throw smallFailure;
            }
        }

        @Override
        public void exchangeLarge() throws IOException {
            exchanges++;
            nanos += largeDelay.toNanos();
            if (largeFailure != null) {
                throw largeFailure;
            }
        }

        @Override
        public void close() {
            disconnects++;
        }
    }

    LinkProbeTest() throws IOException {
        port = Sockets.listen(Sockets.loopback(FreePorts.one()));
    }

    @AfterEach
    void closePort() throws IOException {
        port.close();
    }

    private String address() {
        return Sockets.loopback(port.getLocalPort()).toString();
    }

    private LinkProbe probe(Echo through) {
        return new LinkProbe(
                LinkFault.newBuilder()
                        .setPort(LinkFault.Port.RAFT)
                        .setAddress(address())
                        .build(),
                through,
                Duration.ofMinutes(1),
                () -> nanos);
    }

    private Optional<Cause> causeAfter(int seconds, LinkProbe probe) {
        for (int i = 0; i < seconds; i++) {
            nanos += TimeUnit.SECONDS.toNanos(1);
            probe.runIfDue(Runnable::run);
        }
        return probe.fault().map(LinkFault::getCause);
    }

    @Test
    void healthyLinkIsProbedEveryFiveSecondsWithoutReconnecting() {
        assertThat(causeAfter(60, probe(echo))).isEmpty();
        assertThat(echo.exchanges).isEqualTo(12);
        assertThat(echo.disconnects).isZero();
    }

    @Test
    void faultIsReportedOnlyIfItPersistsAndClearsWithinASecond() {
        LinkProbe probe = probe(echo);
        echo.smallFailure = new SocketTimeoutException();
        assertThat(causeAfter(12, probe)).isEmpty();
        assertThat(probe.isFailing()).isTrue();
        assertThat(causeAfter(1, probe)).contains(Cause.NO_RESPONSE);

        echo.smallFailure = null;
        assertThat(causeAfter(1, probe)).isEmpty();
        assertThat(probe.isFailing()).isFalse();
    }

    @Test
    void closedPortIsReportedAlthoughTheOpenConnectionWorks() throws IOException {
        LinkProbe probe = probe(echo);
        assertThat(causeAfter(5, probe)).isEmpty();
        port.close();
        assertThat(causeAfter(13, probe)).contains(Cause.REFUSED);
    }

    @Test
    void causeFollowsTheLastFailure() {
        LinkProbe probe = probe(echo);
        echo.largeFailure = new SocketTimeoutException();
        assertThat(causeAfter(13, probe)).contains(Cause.LARGE_PACKETS);
        echo.largeFailure = new IOException(new SSLHandshakeException("unknown CA"));
        assertThat(causeAfter(1, probe)).contains(Cause.TLS);
        echo.largeFailure = new UnknownHostException();
        assertThat(causeAfter(1, probe)).contains(Cause.UNRESOLVED);
    }

    @Test
    void stalledHandshakeThatThePeerAbandonsIsNotBlamedOnCertificates() {
        echo.largeDelay = Duration.ofSeconds(2);
        echo.largeFailure = new SSLHandshakeException("Remote host terminated the handshake");
        assertThat(causeAfter(13, probe(echo))).contains(Cause.LARGE_PACKETS);
    }

    @Test
    void raftPortPassesBeforeAnyGroupHasStarted() throws IOException {
        port.close();
        try (Receiver receiver = Receiver.listen(Address.parse(address()), Login.NONE.encryption());
                LinkProbe probe = probe(new RaftEcho(address(), receiver.contacts()))) {
            assertThat(causeAfter(20, probe)).isEmpty();
            assertThat(probe.isFailing()).isFalse();
        }
    }
}
