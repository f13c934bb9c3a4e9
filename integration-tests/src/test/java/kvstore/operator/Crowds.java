package kvstore.operator;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import kvstore.net.v1.Change;
import kvstore.net.v1.Request;
import kvstore.net.v1.StoreGrpc;
import kvstore.net.v1.Write;

/** Loads in which very many clients do the same at once. */
final class Crowds {
    private Crowds() {}

    /** Each connection sends one value. Together they exceed a heap of 128 MiB. */
    static void setAtOnce(int redisPort, int connections, Random random) throws Exception {
        byte[] value = new byte[random.nextInt(140_000, 200_000)];
        List<DigestingRedis> clients = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Callable<String>> sets = new ArrayList<>();
            for (int i = 0; i < connections; i++) {
                DigestingRedis client = DigestingRedis.connect(redisPort);
                clients.add(client);
                assertThat(client.ask("PING")).isEqualTo("+PONG");
                sets.add(() -> client.ask("SET", "crowd", value));
            }
            for (Future<String> reply : threads.invokeAll(sets)) {
                assertThat(reply.get()).isEqualTo("+OK");
            }
        } finally {
            close(clients);
        }
    }

    /** A hundred connections request more than their sockets take, and read nothing. Another client still gets its value. */
    static void freeze(int redisPort, int valueBytes) throws IOException {
        byte[] value = new byte[valueBytes];
        List<DigestingRedis> frozen = new ArrayList<>();
        try (DigestingRedis healthy = DigestingRedis.connect(redisPort)) {
            assertThat(healthy.ask("SET", "frozen", value)).isEqualTo("+OK");
            for (int i = 0; i < 100; i++) {
                frozen.add(DigestingRedis.connect(redisPort));
                frozen.getLast()
                        .send(Stream.generate(() -> new Object[] {"GET", "frozen"})
                                .limit(8)
                                .toList());
            }

            assertThat(healthy.ask("GET", "frozen")).isEqualTo(DigestingRedis.digest(value));
        } finally {
            close(frozen);
        }
    }

    /** Sends requests that are tiny on the wire, and exceed the heap once they are inflated. */
    static void sendCompressed(int grpcPort) {
        Change.Builder put = Change.newBuilder()
                .setKey(ByteString.copyFromUtf8("compressed"))
                .setValue(ByteString.copyFrom(new byte[500_000]));
        Request request = Request.newBuilder()
                .setWrite(Write.newBuilder().addChanges(put))
                .build();
        ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", grpcPort)
                .usePlaintext()
                .proxyDetector(target -> null)
                .build();
        try {
            var stub = StoreGrpc.newFutureStub(channel).withCompression("gzip");
            for (Future<?> reply :
                    Stream.generate(() -> stub.ask(request)).limit(400).toList()) {
                assertThat(reply)
                        .failsWithin(Duration.ofMinutes(5))
                        .withThrowableThat()
                        .withMessageContaining("gzip");
            }
        } finally {
            channel.shutdownNow();
        }
    }

    private static void close(List<DigestingRedis> clients) throws IOException {
        for (DigestingRedis client : clients) {
            client.close();
        }
    }
}
