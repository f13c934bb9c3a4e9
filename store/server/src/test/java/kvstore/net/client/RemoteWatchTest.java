package kvstore.net.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import kvstore.Snapshot;
import kvstore.net.KvClient;
import kvstore.net.KvServer;
import kvstore.net.StoreService;
import kvstore.net.Watch;
import kvstore.net.WatchQuery;
import kvstore.net.WatchReceiver;
import kvstore.net.link.Failures;
import kvstore.net.v1.Event;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.GroupRevision;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.HelloRequest;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.WatchCursor;
import kvstore.net.v1.WatchReply;
import kvstore.net.v1.WatchRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class RemoteWatchTest {
    @Test
    void brokenWatchResumesAfterTheLastChangeRead() throws Exception {
        try (KvServer server = KvServer.start(new OneChangeAtATime(), "127.0.0.1", 0);
                KvClient client = KvClient.connect(server.address());
                Watch watch = client.watch(WatchQuery.prefix(new byte[0]).onlyNew())) {
            List<Long> versions = new ArrayList<>();

            while (versions.size() < 4) {
                watch.next().events().forEach(event -> versions.add(event.version()));
            }

            assertThat(versions).containsExactly(1L, 2L, 3L, 4L);
        }
    }

    /** Delivers the next change, then ends the watch. */
    private static final class OneChangeAtATime implements StoreService {
        @Override
        public WatchReceiver.Source watch(WatchRequest request, WatchReceiver client) {
            long next = 1
                    + request.getAfter().getRevisionsList().stream()
                            .mapToLong(GroupRevision::getRevision)
                            .sum();
            client.send(WatchReply.newBuilder()
                    .addEvents(Event.newBuilder()
                            .setKey(ByteString.copyFromUtf8("k"))
                            .setVersion(next))
                    .setCursor(WatchCursor.newBuilder()
                            .addRevisions(
                                    GroupRevision.newBuilder().setGroup("g").setRevision(next)))
                    .build());
            client.fail(Failures.of(Reason.UNAVAILABLE, "this server is being stopped"));
            return WatchReceiver.NOTHING;
        }

        @Override
        public CompletableFuture<HelloReply> hello(HelloRequest request) {
            return CompletableFuture.completedFuture(
                    HelloReply.newBuilder().addFeatures("watch").build());
        }

        @Override
        public void ask(List<Request> requests, Consumer<Reply> answer) {
            throw new UnsupportedOperationException("this server only tells of changes");
        }

        @Override
        public CompletableFuture<Snapshot> snapshot(boolean forwarded) {
            return CompletableFuture.failedFuture(new UnsupportedOperationException("this server has no snapshots"));
        }
    }
}
