package kvstore.replication;

import static kvstore.replication.Machine.catchUp;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import kvstore.Durability;
import kvstore.ForwardingStore;
import kvstore.KeyValueStore;
import kvstore.replication.v1.FetchReply;
import org.junit.jupiter.api.Test;

class ReplicationEndpointTest {
    private static final Duration FSYNC = Duration.ofMillis(10);

    /** A standby adds the wait to its freshness, but the reply lacks the writes that arrive during the fsync. */
    @Test
    void reportedWaitEndsBeforeTheChangesAreRead() throws IOException {
        Machine here = new Machine();
        List<Long> syncEdgesNanos = new CopyOnWriteArrayList<>();
        KeyValueStore slow = new ForwardingStore(here.open()) {
            @Override
            public void sync() {
                syncEdgesNanos.add(System.nanoTime());
                LockSupport.parkNanos(FSYNC.toNanos());
                syncEdgesNanos.add(System.nanoTime());
            }
        };
        try (LeadingStore leader = LeadingStore.open(
                        slow,
                        Machine.DIRECTORY,
                        here.options().withDurability(Durability.OS),
                        LeaderOptions.defaults());
                Standby standby = new Machine().follow(new DirectLink(leader));
                ReplicationEndpoint endpoint = new ReplicationEndpoint(leader)) {
            catchUp(standby, new DirectLink(leader));
            syncEdgesNanos.clear();
            CompletableFuture<FetchReply> reply = new CompletableFuture<>();

            endpoint.fetch(standby.request(1), new Receiver(reply));

            Duration waited = Duration.ofMillis(reply.join().getWaitedMillis());
            Duration betweenSyncs = Duration.ofNanos(syncEdgesNanos.get(2) - syncEdgesNanos.get(1));
            assertThat(waited).isLessThanOrEqualTo(betweenSyncs);
        }
    }

    private record Receiver(CompletableFuture<FetchReply> reply) implements StreamObserver<FetchReply> {
        @Override
        public void onNext(FetchReply value) {
            reply.complete(value);
        }

        @Override
        public void onError(Throwable failure) {
            reply.completeExceptionally(failure);
        }

        @Override
        public void onCompleted() {}
    }
}
