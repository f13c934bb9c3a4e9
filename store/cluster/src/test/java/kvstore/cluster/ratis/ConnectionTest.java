package kvstore.cluster.ratis;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static kvstore.cluster.contacts.TimingOption.SOCKET_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import kvstore.cluster.contacts.ClusterTiming;
import kvstore.net.link.BlockingConnection;
import kvstore.net.link.Encryption;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(600)
class ConnectionTest {
    private static final int SOON_MILLIS = 30_000;
    private static final byte[] GREETING = "kvlog 1\n".getBytes(US_ASCII);

    private ServerSocket listening;

    @BeforeEach
    void listen() throws IOException {
        listening = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
    }

    @AfterEach
    void close() throws IOException {
        listening.close();
    }

    @Test
    void aMessageArrivesAsItWasSent() throws IOException {
        RequestVoteRequestProto question = RequestVoteRequestProto.newBuilder()
                .setServerRequest(RaftRpcRequestProto.newBuilder()
                        .setRequestorId(ByteString.copyFrom(new byte[1 << 20]))
                        .setCallId(7))
                .setCandidateTerm(3)
                .build();
        try (Connection asks = Connection.open(address(), SOON_MILLIS, Encryption.NONE, ClusterTiming.DEFAULT);
                Connection answers =
                        new Connection(BlockingConnection.plain(listening.accept()), ClusterTiming.DEFAULT)) {
            Thread sending = new Thread(() -> send(asks, question));
            sending.start();

            assertThat(answers.awaitMessage(SOON_MILLIS)).isTrue();
            Connection.Received received = answers.receive();

            assertThat(received.kind()).isEqualTo(MessageKind.VOTE.code());
            assertThat(RequestVoteRequestProto.parseFrom(received.input())).isEqualTo(question);
        }
    }

    @Test
    void aRefusalArrivesInWords() throws IOException {
        try (Connection asks = Connection.open(address(), SOON_MILLIS, Encryption.NONE, ClusterTiming.DEFAULT);
                Connection answers =
                        new Connection(BlockingConnection.plain(listening.accept()), ClusterTiming.DEFAULT)) {
            answers.refuse("no such group");

            assertThat(asks.awaitMessage(SOON_MILLIS)).isTrue();
            assertThatThrownBy(() -> Transport.answer(asks))
                    .isInstanceOf(IOException.class)
                    .hasMessage("no such group");
        }
    }

    @Test
    void waitingForAMessageEndsIfNoneComes() throws IOException {
        try (Connection asks = Connection.open(address(), SOON_MILLIS, Encryption.NONE, ClusterTiming.DEFAULT);
                Socket silent = listening.accept()) {
            assertThat(silent.isConnected()).isTrue();
            assertThat(asks.awaitMessage(1)).isFalse();
        }
    }

    @Test
    void theGreetingIsNoAnswer() throws IOException {
        try (Connection asks = Connection.open(address(), SOON_MILLIS, Encryption.NONE, ClusterTiming.DEFAULT);
                Connection answers =
                        new Connection(BlockingConnection.plain(listening.accept()), ClusterTiming.DEFAULT)) {
            assertThat(asks.awaitMessage(50)).isFalse();

            answers.refuse("now");
            assertThat(asks.awaitMessage(SOON_MILLIS)).isTrue();
        }
    }

    @Test
    void peerThatReadsNothingTimesOut() throws Exception {
        ClusterTiming timing = ClusterTiming.DEFAULT.with(SOCKET_TIMEOUT, Duration.ofMillis(20));
        try (Connection writes = Connection.open(address(), SOON_MILLIS, Encryption.NONE, timing);
                Socket silent = listening.accept()) {
            CompletableFuture<Void> writing = CompletableFuture.runAsync(() -> sendForEver(writes));
            while (!writing.isDone()) {
                writes.closeIfStuck();
            }

            assertThat(silent.isConnected()).isTrue();
            assertThatThrownBy(writing::get).hasMessageContaining("the peer is connected but is not reading");
        }
    }

    /** Sends until it fails; the kernel buffers several megabytes for the peer. */
    private static void sendForEver(Connection connection) {
        RequestVoteRequestProto large = RequestVoteRequestProto.newBuilder()
                .setServerRequest(
                        RaftRpcRequestProto.newBuilder().setRequestorId(ByteString.copyFrom(new byte[1 << 20])))
                .build();
        try {
            while (true) {
                connection.send(MessageKind.VOTE, large);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aDamagedMessageIsNotTaken() throws IOException {
        ByteBuffer message =
                ByteBuffer.allocate(11).putInt(2).putInt(12345).put((byte) 1).put(new byte[2]);

        assertThatThrownBy(() -> receive(GREETING, message.array())).hasMessageContaining("corrupted");
    }

    @Test
    void aLengthOfTwoGigabytesIsRefusedBeforeThereIsMemoryForIt() {
        ByteBuffer message =
                ByteBuffer.allocate(9).putInt(Integer.MAX_VALUE).putInt(0).put((byte) 1);

        assertThatThrownBy(() -> receive(GREETING, message.array()))
                .hasMessageContaining("at most 8388608 bytes: messageBytes=2147483647");
    }

    @Test
    void httpClientIsRejected() {
        assertThatThrownBy(() -> receive("GET / HTTP/1.1\r\n\r\n".getBytes(US_ASCII), new byte[0]))
                .hasMessageContaining("something other than a node");
    }

    private InetSocketAddress address() {
        return new InetSocketAddress(listening.getInetAddress(), listening.getLocalPort());
    }

    private static void send(Connection connection, RequestVoteRequestProto message) {
        try {
            connection.send(MessageKind.VOTE, message);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    /** Sends these bytes to a member from an unknown peer. */
    private void receive(byte[] first, byte[] then) throws IOException {
        try (Socket stranger = new Socket(listening.getInetAddress(), listening.getLocalPort());
                Connection member =
                        new Connection(BlockingConnection.plain(listening.accept()), ClusterTiming.DEFAULT)) {
            stranger.getOutputStream().write(first);
            stranger.getOutputStream().write(then);
            assertThat(member.awaitMessage(SOON_MILLIS)).isTrue();
            member.receive();
        }
    }
}
