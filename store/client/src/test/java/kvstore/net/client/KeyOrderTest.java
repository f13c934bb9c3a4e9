package kvstore.net.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import kvstore.net.Address;
import kvstore.net.Login;
import kvstore.net.RefusedException;
import kvstore.net.v1.Change;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.Write;
import kvstore.net.v1.Written;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class KeyOrderTest {
    private static final Written WRITTEN = Written.getDefaultInstance();

    private record Call(List<ClusterWrite> successors, CompletableFuture<Written> reply) {}

    /** Never connects. Without a retry timeout, every waiting write is overdue. */
    private final Route route =
            new Route(List.of(Address.parse("127.0.0.1:27999")), new HandshakeState(Login.NONE), Duration.ZERO);

    private final Queue<Call> calls = new ArrayDeque<>();
    private final KeyOrder order = new KeyOrder(
            route,
            (write, successors, deadline) -> {
                Call call = new Call(successors, new CompletableFuture<>());
                calls.add(call);
                return call.reply();
            },
            write -> {});

    @AfterEach
    void close() {
        route.close();
    }

    @Test
    void wholeBacklogIsSentOnlyAfterASuccessorWasApplied() {
        backlog("a", 10);
        Call probe = calls.remove();
        assertThat(probe.successors()).hasSize(1);

        acknowledgeAll(probe);

        assertThat(calls.remove().successors()).hasSize(7);
    }

    @Test
    void ignoredSuccessorMakesOtherKeysProbeToo() {
        backlog("a", 4);
        acknowledgeAll(calls.remove());
        calls.remove().reply().complete(WRITTEN);
        calls.clear();

        backlog("b", 10);

        assertThat(calls.remove().successors()).hasSize(1);
    }

    @Test
    void overdueWriteIsInDoubtOnlyIfItWasSent() {
        var puts = backlog("a", 3);
        Call call = calls.remove();
        call.successors().get(0).attempts.beginAsSuccessor();

        call.reply().completeExceptionally(new RefusedException(Reason.UNAVAILABLE, "no leader"));

        assertFails(puts.get(1), Reason.FAILED, "may have been applied");
        assertFails(puts.get(2), Reason.UNAVAILABLE, "was not applied");
    }

    /** Returns writes that have waited for a successful one. */
    private List<CompletableFuture<Written>> backlog(String key, int size) {
        Write put = Write.newBuilder()
                .addChanges(Change.newBuilder().setKey(ByteString.copyFromUtf8(key)))
                .build();
        var puts = Stream.generate(() -> order.send(new ClusterWrite(put, ""), CallStyle.ASYNCHRONOUS))
                .limit(size + 1L)
                .toList();
        acknowledgeAll(calls.remove());
        return puts.subList(1, puts.size());
    }

    private static void acknowledgeAll(Call call) {
        call.successors().forEach(next -> next.acknowledged = WRITTEN);
        call.reply().complete(WRITTEN);
    }

    private static void assertFails(CompletableFuture<Written> write, Reason reason, String message) {
        assertThatThrownBy(() -> write.getNow(WRITTEN))
                .cause()
                .hasMessageContaining(message)
                .isInstanceOfSatisfying(
                        RefusedException.class, e -> assertThat(e.reason()).isEqualTo(reason));
    }
}
