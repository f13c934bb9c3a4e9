package kvstore.net.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.SnapshotLease;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SnapshotLeasesTest {
    /** Records requests and timers. */
    private static final class Connection implements ReadConnection {
        final List<Request> sent = new ArrayList<>();
        final List<BooleanSupplier> timers = new ArrayList<>();
        private final SnapshotLeases leases = new SnapshotLeases(this);

        @Override
        public CompletableFuture<Reply> ask(Request request) {
            sent.add(request);
            return new CompletableFuture<>();
        }

        @Override
        public void repeat(long everyMillis, BooleanSupplier work) {
            assertThat(everyMillis).isEqualTo(10_000);
            timers.add(work);
        }

        @Override
        public SnapshotLeases leases() {
            return leases;
        }

        @Override
        public PageStream pages() {
            throw new UnsupportedOperationException();
        }

        @Override
        public String cluster() {
            return "";
        }

        @Override
        public <T extends @Nullable Object> CompletableFuture<T> fromAnyServer(CompletableFuture<T> answer) {
            return answer;
        }

        @Override
        public void checkNotClosedHere() {}
    }

    @Test
    void oneTimerRenewsExactlyTheOpenSnapshots() {
        Connection connection = new Connection();
        for (long id = 1; id <= 3; id++) {
            connection.leases().add(lease(id));
        }
        connection.leases().release(2);
        connection.sent.clear();

        assertThat(connection.timers).singleElement().matches(BooleanSupplier::getAsBoolean);
        assertThat(connection.sent)
                .extracting(request -> request.getRenewSnapshot().getSnapshot())
                .containsExactlyInAnyOrder(1L, 3L);
    }

    @Test
    void aSnapshotIsClosedOnce() {
        Connection connection = new Connection();
        connection.leases().add(lease(1));

        connection.leases().release(1);
        connection.leases().release(1);

        assertThat(connection.sent).singleElement().matches(Request::hasCloseSnapshot);
    }

    private static SnapshotLease lease(long id) {
        return SnapshotLease.newBuilder().setSnapshot(id).setLeaseMillis(30_000).build();
    }
}
