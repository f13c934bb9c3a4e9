package kvstore.simple.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.List;
import kvstore.net.v1.Change;
import kvstore.net.v1.Failure;
import kvstore.net.v1.Get;
import kvstore.net.v1.Replies;
import kvstore.net.v1.Request;
import kvstore.net.v1.Requests;
import kvstore.net.v1.Write;
import org.junit.jupiter.api.Test;

class SimpleGrpcTest {
    private static final ByteString KEY = ByteString.copyFrom(new byte[] {-1, 0});
    private static final Request GET =
            Request.newBuilder().setId(9).setGet(Get.newBuilder().setKey(KEY)).build();
    private static final Request DELETE = write(Change.newBuilder().setKind(Change.Kind.DELETE));

    private final GrpcService service;

    SimpleGrpcTest() throws IOException {
        service = new GrpcService(new Commands(SimpleCommandsTest.newStore()));
    }

    @Test
    void eachReplyHasTheIdAndResultOfItsRequest() {
        Replies replies = service.executeAll(requests(write(Change.newBuilder().setValue(KEY)), GET));

        assertThat(replies.getRepliesList()).map(reply -> reply.getId()).containsExactly(7L, 9L);
        assertThat(replies.getReplies(0).hasWritten())
                .as("the put has a result")
                .isTrue();
        assertThat(replies.getReplies(1).getFound().getValue()).isEqualTo(KEY);
    }

    @Test
    void deletedKeyDiffersFromAnEmptyValue() {
        Replies replies = service.executeAll(requests(write(Change.newBuilder()), GET, DELETE, GET));

        assertThat(replies.getReplies(1).getFound().hasValue())
                .as("found after the put")
                .isTrue();
        assertThat(replies.getReplies(3).getFound().hasValue())
                .as("found after the delete")
                .isFalse();
    }

    @Test
    void unsupportedOrOversizedRequestFailsAlone() {
        Request expiring = write(Change.newBuilder().setTtlMillis(1));
        Request oversized =
                write(Change.newBuilder().setValue(ByteString.copyFrom(new byte[Command.MAX_WORD_BYTES + 1])));

        Replies replies = service.executeAll(requests(expiring, oversized, Request.getDefaultInstance(), GET));

        assertThat(replies.getRepliesList().subList(0, 3))
                .map(reply -> reply.getFailure().getReason())
                .containsOnly(Failure.Reason.INVALID);
        assertThat(replies.getReplies(3).hasFound()).as("the get has a result").isTrue();
    }

    @Test
    void failureReplyIsNotReportedAsSuccess() {
        GrpcService failing = new GrpcService(command -> new Reply.Failure("ERR disk full"));

        Replies replies = failing.executeAll(requests(write(Change.newBuilder()), DELETE, GET));

        assertThat(replies.getRepliesList())
                .map(reply -> reply.getFailure().getMessage())
                .containsOnly("ERR disk full");
    }

    private static Request write(Change.Builder change) {
        return Request.newBuilder()
                .setId(7)
                .setWrite(Write.newBuilder().addChanges(change.setKey(KEY)))
                .build();
    }

    private static Requests requests(Request... requests) {
        return Requests.newBuilder().addAllRequests(List.of(requests)).build();
    }
}
