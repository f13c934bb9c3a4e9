package kvstore.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import kvstore.net.link.Failures;
import kvstore.net.v1.Failure;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Written;
import kvstore.ports.TcpProxy;
import kvstore.waiting.Eventually;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a client reports and retries after the first attempt of a numbered write has failed. */
@Timeout(300)
class WritesInDoubtTest {
    private static final byte[] KEY = {'k'};
    private static final HelloReply CLUSTER =
            HelloReply.newBuilder().setClient(7).build();

    @ParameterizedTest
    @CsvSource({"false, DISK_FULL, DISK_FULL", "true, DISK_FULL, FAILED", "true, DENIED, FAILED", ", DENIED, FAILED"})
    void rejectionIsDefiniteOnlyIfNoAttemptMayHaveBeenApplied(
            @Nullable Boolean maybeApplied, Reason last, Reason reported) throws IOException {
        Failure.Builder first = Failure.newBuilder().setReason(Reason.UNAVAILABLE);
        if (maybeApplied != null) {
            first.setMaybeApplied(maybeApplied);
        }
        Queue<Failure> failures = new ConcurrentLinkedQueue<>(List.of(first.build(), Failures.of(last, "rejected")));
        ScriptedService service =
                new ScriptedService(CLUSTER, request -> Reply.newBuilder().setFailure(failures.remove()));
        try (KvServer server = KvServer.start(service, "127.0.0.1", 0);
                KvClient client = KvClient.connect(server.address())) {
            assertThatThrownBy(() -> client.put(KEY, KEY))
                    .isInstanceOfSatisfying(
                            RefusedException.class, e -> assertThat(e.reason()).isEqualTo(reported));
        }
    }

    @Test
    void lostReplyLeavesTheWriteInDoubt() throws Exception {
        AtomicInteger attempts = new AtomicInteger();
        Reply.Builder full = Reply.newBuilder().setFailure(Failures.of(Reason.DISK_FULL, "full"));
        ScriptedService service =
                new ScriptedService(CLUSTER, request -> attempts.incrementAndGet() == 1 ? null : full);
        try (KvServer server = KvServer.start(service, "127.0.0.1", 0);
                TcpProxy proxy = TcpProxy.to(server.port());
                KvClient client = KvClient.connect(proxy.address())) {
            CompletableFuture<?> write = client.putAsync(KEY, KEY);
            Eventually.isTrue(() -> attempts.get() > 0);

            proxy.cut();

            assertThatThrownBy(write::join).hasMessageContaining("may have been applied");
        }
    }

    @Test
    void canceledWriteIsGivenUp() throws IOException {
        Reply.Builder noLeader = Reply.newBuilder().setFailure(Failures.of(Reason.UNAVAILABLE, "no leader"));
        ScriptedService service = new ScriptedService(
                CLUSTER, request -> request.getWrite().getNumber() == 1 ? noLeader : Reply.newBuilder());
        try (KvServer server = KvServer.start(service, "127.0.0.1", 0);
                KvClient client = KvClient.connect(server.address())) {
            client.putAsync(KEY, KEY).cancel(false);

            client.put(KEY, KEY);

            assertThat(service.asked).anyMatch(request -> request.getWrite().getWaitingFrom() == 2);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void canceledWriteIsGivenUpAfterItWasResent(boolean sessionExpired) throws Exception {
        Reply.Builder resend = sessionExpired
                ? Reply.newBuilder().setFailure(Failures.of(Reason.CLIENT_FORGOTTEN, "expired"))
                : Reply.newBuilder().setWritten(Written.newBuilder().setRefusedCondition(1));
        ScriptedService service =
                new ScriptedService(CLUSTER.toBuilder().addFeatures("ttl").build(), request -> switch ((int)
                        request.getWrite().getNumber()) {
                    case 1 -> resend;
                    case 2 -> null;
                    default -> Reply.newBuilder();
                });
        try (KvServer server = KvServer.start(service, "127.0.0.1", 0);
                KvClient client = KvClient.connect(server.address())) {
            CompletableFuture<?> write =
                    client.updateAsync(new Update().ifAbsent(KEY).put(KEY, KEY));
            Eventually.isTrue(() -> service.asked.size() == 2);
            client.put(KEY, KEY); // a round trip, so that the network thread has finished resending

            write.cancel(false);
            client.put(KEY, KEY);

            assertThat(service.asked).anyMatch(request -> request.getWrite().getWaitingFrom() == 4);
        }
    }
}
