package kvstore.net;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.util.function.UnaryOperator;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.WriteBatch;
import kvstore.net.client.RemoteSnapshot;
import kvstore.net.v1.ScanRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Counts by the server, over enough keys for several pages. */
@Timeout(300)
class RemoteCountTest {
    private static final int KEYS = 1_000;
    private static final int VALUE_BYTES = 1_000;

    private final ServedMap served = new ServedMap();

    RemoteCountTest() throws IOException {
        WriteBatch batch = new WriteBatch();
        for (int i = 0; i < KEYS; i++) {
            batch.put((i % 2 + ":" + i).getBytes(UTF_8), new byte[VALUE_BYTES]);
        }
        served.store.write(batch);
    }

    @AfterEach
    void close() throws IOException {
        served.close();
    }

    @Test
    void countIsThatOfTheRangeInTheSnapshot() throws IOException {
        try (StoreConnection connection = connect(request -> request);
                RemoteSnapshot snapshot = snapshot(connection)) {
            served.store.put("1:later".getBytes(UTF_8), new byte[0]);

            assertThat(snapshot.count(KeyRange.all())).isEqualTo(KEYS);
            assertThat(snapshot.count(KeyRange.prefix("1:".getBytes(UTF_8)))).isEqualTo(KEYS / 2);
            assertThat(snapshot.count(KeyRange.prefix("2:".getBytes(UTF_8)))).isZero();
        }
    }

    @Test
    void countingScanSendsNoEntries() throws IOException {
        try (StoreConnection connection = connect(
                        request -> request.toBuilder().setOnlyCount(true).build());
                RemoteSnapshot snapshot = snapshot(connection);
                Cursor cursor = snapshot.scan(KeyRange.all())) {
            assertThat(cursor.next()).isFalse();
        }
    }

    @Test
    void entriesOfAnOlderServerAreCounted() throws IOException {
        try (StoreConnection connection =
                        connect(request -> request.toBuilder().clearOnlyCount().build());
                RemoteSnapshot snapshot = snapshot(connection)) {
            assertThat(snapshot.count(KeyRange.all())).isEqualTo(KEYS);
        }
    }

    @Test
    void failureAfterTheFirstPageGivesNoPartialCount() throws IOException {
        UnaryOperator<ScanRequest> spoilLaterPages = request -> request.hasRange()
                ? request
                : request.toBuilder().setDescending(true).build();
        try (StoreConnection connection = connect(spoilLaterPages);
                RemoteSnapshot snapshot = snapshot(connection)) {
            assertThatThrownBy(() -> snapshot.count(KeyRange.all())).hasMessageContaining("start a new scan");
        }
    }

    private static RemoteSnapshot snapshot(StoreConnection connection) {
        return (RemoteSnapshot) connection.snapshot(false).join();
    }

    /** Connects with a change to each message of a scan. */
    private StoreConnection connect(UnaryOperator<ScanRequest> change) {
        return StoreConnection.open(served.server.address(), new ClientInterceptor() {
            @Override
            public <Q, R> ClientCall<Q, R> interceptCall(
                    MethodDescriptor<Q, R> method, CallOptions options, Channel channel) {
                return new SimpleForwardingClientCall<>(channel.newCall(method, options)) {
                    @Override
                    @SuppressWarnings("unchecked") // Q is ScanRequest
                    public void sendMessage(Q message) {
                        super.sendMessage(message instanceof ScanRequest scan ? (Q) change.apply(scan) : message);
                    }
                };
            }
        });
    }
}
