package kvstore.production.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import kvstore.Snapshot;
import kvstore.net.StoreService;
import kvstore.net.v1.Condition;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.HelloRequest;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.Successor;
import kvstore.net.v1.Unchanged;
import kvstore.net.v1.Write;
import kvstore.net.v1.Written;
import org.junit.jupiter.api.Test;

class RequestMetricsTest {
    @Test
    void onlyCommitsOfTransactionsAreCountedByOutcome() {
        Condition read = Condition.newBuilder()
                .setUnchanged(Unchanged.getDefaultInstance())
                .build();
        Condition absent = Condition.newBuilder().setAbsent(true).build();
        RequestMetrics metrics = new RequestMetrics();

        metrics.around(new RefusingOddIds(), "grpc")
                .ask(
                        List.of(write(1, read), write(2, read), write(3, absent), write(4, absent), write(6, read)),
                        reply -> {});

        assertThat(metrics.transactions())
                .hasEntrySatisfying("committed", count -> assertThat(count).hasValue(2))
                .hasEntrySatisfying("conflict", count -> assertThat(count).hasValue(1));
    }

    @Test
    void eachAppliedSuccessorCountsAsAWrite() {
        Successor next = Successor.getDefaultInstance();
        Request request = Request.newBuilder()
                .setWrite(Write.getDefaultInstance())
                .addAllSuccessors(List.of(next, next))
                .build();
        RequestMetrics metrics = new RequestMetrics();

        metrics.around(new RefusingOddIds(), "grpc").ask(List.of(request), reply -> {});

        assertThat(Arrays.stream(metrics.of("grpc").writes().counts()).sum()).isEqualTo(3);
    }

    private static Request write(long id, Condition condition) {
        return Request.newBuilder()
                .setId(id)
                .setWrite(Write.newBuilder().addConditions(condition))
                .build();
    }

    private static final class RefusingOddIds implements StoreService {
        @Override
        public void ask(List<Request> requests, Consumer<Reply> answer) {
            for (Request request : requests) {
                answer.accept(Reply.newBuilder()
                        .setId(request.getId())
                        .setWritten(Written.newBuilder().setRefusedCondition((int) (request.getId() % 2)))
                        .addAllSuccessorVersions(Collections.nCopies(request.getSuccessorsCount(), 1L))
                        .build());
            }
        }

        @Override
        public CompletableFuture<HelloReply> hello(HelloRequest request) {
            throw new AssertionError("only writes are expected");
        }

        @Override
        public CompletableFuture<Snapshot> snapshot(boolean forwarded) {
            throw new AssertionError("only writes are expected");
        }
    }
}
