package kvstore.net.client;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import kvstore.net.link.Failures;
import kvstore.net.link.MessageSizes;
import kvstore.net.v1.Change;
import kvstore.net.v1.Failure;
import kvstore.net.v1.Found;
import kvstore.net.v1.Get;
import kvstore.net.v1.Replies;
import kvstore.net.v1.Reply;
import kvstore.net.v1.Request;
import kvstore.net.v1.Requests;
import kvstore.net.v1.Write;
import kvstore.repeat.Setting;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Request multiplexing on one connection. The test acts as the network thread, gRPC and the server, so it never waits.
 */
@SuppressWarnings("FutureReturnValueIgnored") // some tests check only the requests that the server receives
class RequestStreamTest {
    private final Queue<Runnable> work = new ArrayDeque<>();
    private final Server server = new Server();
    private final RequestStream stream =
            RequestStream.open(server, CallOptions.DEFAULT, work::add, status -> "the connection was lost");

    @Test
    void everyCallerGetsTheReplyToItsOwnRequest() {
        CompletableFuture<Reply> fig = stream.ask(get("fig"));
        CompletableFuture<Reply> pear = stream.ask(get("pear"));
        networkThreadWorks();

        server.send(reply(server.received("pear"), "green"), reply(server.received("fig"), "ripe"));

        assertThat(answer(fig)).as("the answer to 'get fig'").isEqualTo("ripe");
        assertThat(answer(pear)).as("the answer to 'get pear'").isEqualTo("green");
    }

    @Test
    void requestsThatWaitAreSentAsOneMessage() {
        List.of("fig", "pear", "plum").forEach(key -> stream.ask(get(key)));

        networkThreadWorks();

        assertThat(server.messages).as("messages for three requests").hasSize(1);
        assertThat(server.received())
                .extracting(request -> request.getGet().getKey().toStringUtf8())
                .containsExactly("fig", "pear", "plum");
    }

    @Test
    void noTwoRequestsInFlightHaveTheSameNumber() {
        stream.ask(get("fig"));
        stream.ask(get("pear"));
        networkThreadWorks();
        server.send(reply(server.received("fig"), "ripe"));

        stream.ask(get("plum"));
        networkThreadWorks();

        assertThat(server.received("plum").getId())
                .as("the number of 'get plum', while 'get pear' waits for its answer")
                .isNotEqualTo(server.received("pear").getId());
    }

    @Test
    void theNextMessageIsAskedForEachTime() {
        stream.ask(get("fig"));
        networkThreadWorks();
        assertThat(server.messagesAskedFor).isEqualTo(1);

        server.send(reply(server.received("fig"), "ripe"));

        assertThat(server.messagesAskedFor)
                .as("messages asked for; gRPC delivers no more than that, and then all callers wait forever")
                .isEqualTo(2);
    }

    @Test
    void replyCarriesTheRequestIdOfTheCaller() {
        CompletableFuture<Reply> fig =
                stream.ask(get("fig").toBuilder().setId(77).build());
        networkThreadWorks();

        server.send(reply(server.received("fig"), "ripe"));

        assertThat(answer(fig)).isEqualTo("ripe");
        assertThat(fig.join().getId()).isEqualTo(77);
    }

    @Test
    void replyWithAFailureIsDeliveredLikeAnyOther() {
        CompletableFuture<Reply> fig = stream.ask(get("fig"));
        networkThreadWorks();
        Failure failure = Failures.of(Failure.Reason.UNAVAILABLE, "the server is being stopped");

        server.send(Failures.reply(server.received("fig").getId(), failure));

        assertThat(fig).isCompletedWithValueMatching(reply -> reply.getFailure().equals(failure));
    }

    @Test
    void replyWithoutAWaiterIsIgnored() {
        CompletableFuture<Reply> fig = stream.ask(get("fig"));
        networkThreadWorks();

        server.send(reply(Request.newBuilder().setId(99).build(), "nobody's"));
        server.send(reply(server.received("fig"), "ripe"));
        server.send(reply(server.received("fig"), "late"));

        assertThat(answer(fig)).isEqualTo("ripe");
    }

    @Test
    void aServerThatHasAnsweredAllIsNotGivenUp() {
        stream.ask(get("fig"));
        networkThreadWorks();
        server.send(reply(server.received("fig"), "ripe"));

        stream.endIfSilent(Duration.ofSeconds(-1)); // the response timeout has expired
        networkThreadWorks();

        assertThat(server.wasGivenUp)
                .as(
                        "whether the connection was given up; all is answered, but a request was still taken for unanswered")
                .isFalse();
    }

    @Test
    void requestsExceedingOneMessageAreSplit() {
        String half = "x".repeat(MessageSizes.FULL_MESSAGE_BYTES / 2);
        List.of(half, half, half + half, "small").forEach(value -> stream.ask(put(value)));

        networkThreadWorks();

        assertThat(server.messages)
                .extracting(Requests::getRequestsCount)
                .as("requests in each message; the third one is too large for any, and so it is sent alone")
                .containsExactly(1, 1, 1, 1);
    }

    @Test
    void requestsOfRandomSizesFillMessagesAndGetTheirRepliesInAnyOrder() {
        Random random = new Random(Setting.seed());
        int unit = MessageSizes.FULL_MESSAGE_BYTES / 100;
        Map<String, CompletableFuture<Reply>> calls = new LinkedHashMap<>();
        List<Integer> expectedCounts = new ArrayList<>();
        int units = 0;
        for (int i = 0; i < 30; i++) {
            int size = 3 * (1 + random.nextInt(7)); // multiples of 3 never sum to 100, so framing bytes never matter
            String key = i + "x".repeat(size * unit);
            calls.put(
                    key,
                    stream.ask(get(key).toBuilder().setId(random.nextInt(3)).build()));
            units += size;
            if (i == 0 || units > 100) {
                expectedCounts.add(0);
                units = size;
            }
            expectedCounts.set(expectedCounts.size() - 1, expectedCounts.getLast() + 1);
        }
        networkThreadWorks();
        assertThat(server.messages)
                .extracting(Requests::getRequestsCount)
                .as("requests in each message; a message takes requests as long as they fit")
                .isEqualTo(expectedCounts);

        List<Reply> replies = new ArrayList<>();
        for (String key : calls.keySet()) {
            replies.add(reply(server.received(key), key.replace("x", "")));
            replies.add(reply(Request.newBuilder().setId(-1).build(), "for a request that was sent elsewhere"));
        }
        Collections.shuffle(replies, random);
        for (int from = 0; from < replies.size(); from += 10) {
            server.send(replies.subList(from, from + 10).toArray(Reply[]::new));
        }

        calls.forEach((key, call) -> assertThat(answer(call)).isEqualTo(key.replace("x", "")));
        assertThat(server.messagesAskedFor)
                .as("messages requested: one at the start, and one for each that arrived")
                .isEqualTo(1 + replies.size() / 10);
    }

    private static Request get(String key) {
        return Request.newBuilder()
                .setGet(Get.newBuilder().setKey(copyFromUtf8(key)))
                .build();
    }

    private static Reply reply(Request request, String value) {
        return Reply.newBuilder()
                .setId(request.getId())
                .setFound(Found.newBuilder().setValue(copyFromUtf8(value)))
                .build();
    }

    private static Request put(String value) {
        Change.Builder change = Change.newBuilder().setKey(copyFromUtf8("key")).setValue(copyFromUtf8(value));
        return Request.newBuilder()
                .setWrite(Write.newBuilder().addChanges(change))
                .build();
    }

    private void networkThreadWorks() {
        for (Runnable next = work.poll(); next != null; next = work.poll()) {
            next.run();
        }
    }

    private static String answer(CompletableFuture<Reply> reply) {
        assertThat(reply)
                .as("a call whose reply has arrived; until its future is complete, the caller waits")
                .isCompleted();
        return reply.join().getFound().getValue().toStringUtf8();
    }

    /** A fake gRPC call and its server. */
    private static final class Server extends Channel {
        private final List<Requests> messages = new ArrayList<>();
        private int messagesAskedFor;
        private boolean wasGivenUp;
        private ClientCall.@Nullable Listener<Replies> client;

        private List<Request> received() {
            return messages.stream()
                    .flatMap(message -> message.getRequestsList().stream())
                    .toList();
        }

        private Request received(String key) {
            return received().stream()
                    .filter(request -> request.getGet().getKey().equals(copyFromUtf8(key)))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError("the request 'get " + key + "' was not sent"));
        }

        private void send(Reply... replies) {
            if (client != null) {
                client.onMessage(
                        Replies.newBuilder().addAllReplies(List.of(replies)).build());
            }
        }

        @Override
        @SuppressWarnings("unchecked") // the stream calls only one RPC method
        public <T, R> ClientCall<T, R> newCall(MethodDescriptor<T, R> method, CallOptions options) {
            return (ClientCall<T, R>) new Call();
        }

        @Override
        public String authority() {
            return "test";
        }

        private final class Call extends ClientCall<Requests, Replies> {
            @Override
            public void start(Listener<Replies> listener, Metadata headers) {
                client = listener;
            }

            @Override
            public void request(int count) {
                messagesAskedFor += count;
            }

            @Override
            public void sendMessage(Requests message) {
                assertThat(message.getRequestsCount())
                        .as("requests in a message, while some wait")
                        .isPositive();
                assertThat(messages.size())
                        .as("messages for a few requests; a request that was sent must not stay in the queue")
                        .isLessThan(10);
                messages.add(message);
            }

            @Override
            public void cancel(@Nullable String message, @Nullable Throwable cause) {
                wasGivenUp = true;
            }

            @Override
            public void halfClose() {}
        }
    }
}
