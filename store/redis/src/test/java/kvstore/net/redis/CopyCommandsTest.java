package kvstore.net.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import kvstore.Snapshot;
import kvstore.net.StoreService;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.HelloRequest;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A copy of a key while another client changes its TTL between the command's read and its write. */
@Timeout(300)
class CopyCommandsTest {

    @ParameterizedTest
    @ValueSource(strings = {"RENAME source target", "COPY source target"})
    void concurrentExpireIsNotLost(String command) throws IOException {
        try (ServedRedis served = new ServedRedis();
                RawClient other = served.connect();
                RedisServer server = RedisServer.start(new ExpiringBeforeWrite(served.service, other), "127.0.0.1", 0);
                RawClient client = new RawClient(server.port())) {
            other.ask("SET source 1");

            client.ask(command);

            assertThat(other.ask("TTL target")).matches(":\\d+");
        }
    }

    private static final class ExpiringBeforeWrite implements StoreService {
        private final StoreService service;
        private final RawClient other;
        private final AtomicBoolean done = new AtomicBoolean();

        ExpiringBeforeWrite(StoreService service, RawClient other) {
            this.service = service;
            this.other = other;
        }

        @Override
        public CompletableFuture<HelloReply> hello(HelloRequest request) {
            return service.hello(request);
        }

        @Override
        public CompletableFuture<Snapshot> snapshot(boolean forwarded) {
            return service.snapshot(forwarded);
        }

        @Override
        public void ask(List<Request> requests, Consumer<Reply> answer) {
            try {
                if (requests.get(0).hasWrite() && !done.getAndSet(true)) {
                    assertThat(other.ask("EXPIRE source 1000")).isEqualTo(":1");
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            service.ask(requests, answer);
        }
    }
}
