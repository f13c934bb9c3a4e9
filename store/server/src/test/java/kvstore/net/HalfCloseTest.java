package kvstore.net;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import kvstore.net.v1.Get;
import kvstore.net.v1.Replies;
import kvstore.net.v1.Request;
import kvstore.net.v1.Requests;
import kvstore.net.v1.ScanPage;
import kvstore.net.v1.ScanRequest;
import kvstore.net.v1.StoreGrpc;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Streaming calls whose client half-closes right after its last request, as {@code grpcurl} does. */
@SuppressWarnings("NullAway.Init")
class HalfCloseTest {
    private static final int TIMEOUT_SECONDS = 30;
    private static final ScanRequest ONE_KEY =
            ScanRequest.newBuilder().setPageBytes(1).build();

    private static ServedMap served;
    private static ManagedChannel channel;
    private static StoreGrpc.StoreStub store;

    @BeforeAll
    static void serve() throws IOException {
        served = new ServedMap();
        for (String key : List.of("a", "b", "c")) {
            served.store.put(key.getBytes(UTF_8), key.getBytes(UTF_8));
        }
        channel = NettyChannelBuilder.forAddress("127.0.0.1", served.server.port())
                .usePlaintext()
                .build();
        store = StoreGrpc.newStub(channel);
    }

    @AfterAll
    static void close() throws IOException {
        channel.shutdownNow();
        served.close();
    }

    @Test
    void scanDeliversTheRequestedPage() throws Exception {
        List<ScanPage> pages =
                call(store::scan, List.of(ScanRequest.getDefaultInstance())).get(TIMEOUT_SECONDS, TimeUnit.SECONDS);

        assertThat(pages).hasSize(1);
        assertThat(pages.get(0).getEntriesCount()).isEqualTo(3);
        assertThat(pages.get(0).getEnd()).isTrue();
    }

    @Test
    void scanDeliversOnePagePerRequestAndThenCompletes() throws Exception {
        List<ScanPage> pages = call(store::scan, List.of(ONE_KEY, ONE_KEY)).get(TIMEOUT_SECONDS, TimeUnit.SECONDS);

        assertThat(pages)
                .map(page -> page.getEntries(0).getKey().toStringUtf8())
                .containsExactly("a", "b");
        assertThat(pages).noneMatch(ScanPage::getEnd);
    }

    @Test
    void scanDeliversItsFailure() throws Exception {
        ScanRequest unknownSnapshot =
                ScanRequest.newBuilder().setSnapshot(12_345).build();

        List<ScanPage> pages = call(store::scan, List.of(unknownSnapshot)).get(TIMEOUT_SECONDS, TimeUnit.SECONDS);

        assertThat(pages).singleElement().matches(ScanPage::hasFailure);
    }

    @Test
    void scanWithoutARequestFailsInsteadOfLookingEmpty() {
        assertThat(call(store::scan, List.of()))
                .failsWithin(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .withThrowableThat()
                .withMessageContaining("INVALID_ARGUMENT");
    }

    @Test
    void exchangeAnswersEveryRequest() throws Exception {
        Requests get = Requests.newBuilder()
                .addRequests(Request.newBuilder().setGet(Get.newBuilder().setKey(ByteString.copyFromUtf8("a"))))
                .build();

        List<Replies> replies =
                call(store::exchange, Collections.nCopies(3, get)).get(TIMEOUT_SECONDS, TimeUnit.SECONDS);

        assertThat(replies).flatMap(Replies::getRepliesList).hasSize(3);
    }

    /** Sends the requests, half-closes, and collects the responses until the server completes the call. */
    private static <Q, R> CompletableFuture<List<R>> call(
            Function<StreamObserver<R>, StreamObserver<Q>> method, List<Q> requests) {
        List<R> responses = new ArrayList<>();
        CompletableFuture<List<R>> completed = new CompletableFuture<>();
        StreamObserver<Q> sender = method.apply(new StreamObserver<>() {
            @Override
            public void onNext(R response) {
                responses.add(response);
            }

            @Override
            public void onError(Throwable failure) {
                completed.completeExceptionally(failure);
            }

            @Override
            public void onCompleted() {
                completed.complete(responses);
            }
        });
        requests.forEach(sender::onNext);
        sender.onCompleted();
        return completed;
    }
}
