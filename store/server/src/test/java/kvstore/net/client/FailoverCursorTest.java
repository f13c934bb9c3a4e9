package kvstore.net.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.Snapshot;
import kvstore.WriteBatch;
import kvstore.net.ConnectionLostException;
import kvstore.net.KvClient;
import kvstore.net.KvServer;
import kvstore.net.ServedMap;
import kvstore.net.StoreService;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.HelloRequest;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.ports.TcpProxy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Scans whose connection breaks midway. */
@Timeout(300)
class FailoverCursorTest {
    private static final int KEYS = 200;
    private static final int VALUE_BYTES = 1_000;

    private final List<String> keys = new ArrayList<>();

    @SuppressWarnings("NullAway.Init")
    private ServedMap served;

    @BeforeEach
    void serve() throws IOException {
        served = new ServedMap();
        WriteBatch batch = new WriteBatch();
        for (int i = 0; i < KEYS; i++) {
            String key = String.format(Locale.ROOT, "{k}%03d", i);
            keys.add(key);
            batch.put(key.getBytes(UTF_8), new byte[VALUE_BYTES]);
        }
        served.store.write(batch);
    }

    @AfterEach
    void close() throws IOException {
        served.close();
    }

    @Test
    void shardedScanResumesAfterItsLastKey() throws IOException {
        assertThat(scanWithCut(true, false)).isEqualTo(keys);
    }

    @Test
    void aDescendingScanDoesSoToo() throws IOException {
        Collections.reverse(keys);

        assertThat(scanWithCut(true, true)).isEqualTo(keys);
    }

    @Test
    void aScanThatShowsOneMomentFails() {
        assertThatThrownBy(() -> scanWithCut(false, false)).isInstanceOf(ConnectionLostException.class);
    }

    @Test
    void scanWithinAHashTagNeverMixesTwoMoments() {
        assertThatThrownBy(() -> scanWithCut(true, false, KeyRange.prefix("{k}".getBytes(UTF_8))))
                .isInstanceOf(ConnectionLostException.class);
    }

    private List<String> scanWithCut(boolean divided, boolean descending) throws IOException {
        return scanWithCut(divided, descending, KeyRange.all());
    }

    private List<String> scanWithCut(boolean divided, boolean descending, KeyRange range) throws IOException {
        List<String> found = new ArrayList<>();
        try (KvServer server = KvServer.start(new Node(served.service, divided), "127.0.0.1", 0);
                TcpProxy proxy = TcpProxy.to(server.port());
                KvClient client = KvClient.connect(proxy.address());
                Cursor cursor = descending ? client.scanReverse(range) : client.scan(range)) {
            while (cursor.next()) {
                found.add(new String(cursor.key(), UTF_8));
                if (found.size() == 2) {
                    proxy.cut();
                }
            }
        }
        return found;
    }

    private record Node(StoreService store, boolean isSharded) implements StoreService {
        @Override
        public CompletableFuture<HelloReply> hello(HelloRequest request) {
            return store.hello(request);
        }

        @Override
        public void ask(List<Request> requests, Consumer<Reply> answer) {
            store.ask(requests, answer);
        }

        @Override
        public CompletableFuture<Snapshot> snapshot(boolean forwarded) {
            return store.snapshot(forwarded);
        }
    }
}
