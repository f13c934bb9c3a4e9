package kvstore.simple.server;

import static kvstore.simple.check.Fixtures.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import kvstore.KeyValueStore;
import kvstore.net.v1.Get;
import kvstore.net.v1.Replies;
import kvstore.net.v1.Request;
import kvstore.net.v1.Requests;
import kvstore.net.v1.StoreGrpc;
import kvstore.repeat.LongTest;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.Test;

class SimpleServerModelTest {
    private static final int CLIENTS = 4;
    private static final int ROUNDS = 40;

    @Test
    void concurrentClientsReadTheirWritesAndLoseNoIncrement() throws Exception {
        try (KeyValueStore store = SimpleCommandsTest.newStore();
                Server server = Server.start(0, new Commands(store))) {
            long seed = Setting.seed();
            List<Future<List<Reply>>> clients = IntStream.range(0, CLIENTS)
                    .mapToObj(
                            id -> Wire.inBackground(() -> runClient(server.port(), "key" + id, new Random(seed + id))))
                    .toList();

            List<Reply> counts = new ArrayList<>();
            for (Future<List<Reply>> client : clients) {
                counts.addAll(client.get());
            }
            assertThat(counts).doesNotHaveDuplicates().contains(new Reply.Int(CLIENTS * ROUNDS));
        }
    }

    @Test
    @LongTest
    void grpcClientSharesTheStoreWithRespClients() throws Exception {
        Commands commands = new Commands(SimpleCommandsTest.newStore());
        commands.handle(Command.of("SET", "fruit", "fig"));
        io.grpc.Server server = new GrpcService(commands).start(0);
        ManagedChannel channel = ManagedChannelBuilder.forAddress("127.0.0.1", server.getPort())
                .usePlaintext()
                .build();
        try {
            Get get = Get.newBuilder().setKey(ByteString.copyFromUtf8("fruit")).build();
            Requests requests = Requests.newBuilder()
                    .addRequests(Request.newBuilder().setGet(get))
                    .build();

            Replies replies = ClientCalls.blockingUnaryCall(
                    channel, StoreGrpc.getExchangeMethod(), CallOptions.DEFAULT, requests);

            assertThat(replies.getReplies(0).getFound().getValue().toByteArray())
                    .isEqualTo(bytes("fig"));
        } finally {
            channel.shutdownNow();
            server.shutdownNow().awaitTermination();
        }
    }

    /** Returns the results of the client's increments. */
    private static List<Reply> runClient(int port, String key, Random random) throws IOException {
        List<Reply> counts = new ArrayList<>();
        try (Client client = new Client(port)) {
            for (int round = 0; round < ROUNDS; round++) {
                byte[] value = new byte[round == 0 ? Command.MAX_WORD_BYTES : random.nextInt(1 << random.nextInt(15))];
                random.nextBytes(value);
                assertThat(client.handle(Command.of("SET", key, value))).isEqualTo(Reply.ok());
                assertThat(client.handle(Command.of("GET", key))).isEqualTo(new Reply.Bulk(value));
                counts.add(client.handle(Command.of("INCR", "count")));
            }
        }
        return counts;
    }
}
