package kvstore.net;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Context;
import java.io.IOException;
import java.time.Duration;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.Snapshot;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Uses the client in a gRPC handler of the application, after the handler's own call was canceled. */
@Timeout(300)
class CallerContextTest {
    private static final byte[] KEY = "k".getBytes(UTF_8);
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final ServedMap served = new ServedMap();
    private final KvClient client = served.connect();
    private final Context.CancellableContext canceled = Context.current().withCancellation();

    CallerContextTest() throws IOException {
        client.put(KEY, KEY);
        canceled.cancel(null);
    }

    @AfterEach
    void close() throws IOException {
        client.close();
        served.close();
    }

    @Test
    void watchStarts() throws Exception {
        try (Watch watch = canceled.call(() -> client.withTimeout(TIMEOUT).watch(WatchQuery.key(KEY)))) {
            assertThat(watch.next().events()).hasSize(1);
        }
    }

    @Test
    void snapshotIsScanned() throws Exception {
        try (Snapshot snapshot = client.snapshot();
                Cursor cursor = canceled.call(() -> snapshot.scan(KeyRange.all()))) {
            assertThat(cursor.next()).isTrue();
        }
    }

    @Test
    void newClientConnects() throws Exception {
        try (KvClient other = canceled.call(() -> KvClient.connect(served.server.address(), TIMEOUT))) {
            assertThat(other.get(KEY)).isEqualTo(KEY);
        }
    }
}
