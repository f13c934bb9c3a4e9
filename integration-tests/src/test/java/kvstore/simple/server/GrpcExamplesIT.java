package kvstore.simple.server;

import static kvstore.docs.WorkedExample.command;
import static kvstore.docs.WorkedExample.emptyStore;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import kvstore.docs.WorkedExample;
import kvstore.net.v1.Change;
import kvstore.net.v1.Get;
import kvstore.net.v1.Request;
import kvstore.net.v1.Requests;
import kvstore.net.v1.Write;
import kvstore.repeat.Project;
import org.junit.jupiter.api.Test;

/** Checks the schema and the worked example of chapter 4.2. This module's unit tests have no gRPC on their class path. */
class GrpcExamplesIT {
    @Test
    void requestsBecomeTheShownCommands() throws IOException {
        WorkedExample example = WorkedExample.of("simple-grpc");
        Commands commands = new Commands(emptyStore());
        List<Command> executed = new ArrayList<>();
        GrpcService service = new GrpcService(command -> {
            executed.add(command);
            return commands.handle(command);
        });
        List<Request.Builder> requests = List.of(
                write(put("a", "1")),
                get("a"),
                get("b"),
                write(put("b", "2"), put("c", "3")),
                write(put("a", "").setKind(Change.Kind.DELETE)));
        List<String> names = List.of("put a=1", "get a", "get b", "put b=2 and c=3", "delete a");

        for (int i = 0; i < requests.size(); i++) {
            Requests message = Requests.newBuilder()
                    .addRequests(requests.get(i).setId(i + 1))
                    .build();
            var reply = service.executeAll(message).getReplies(0);
            example.hasRow(reply.getId(), names.get(i), executed.isEmpty() ? "none" : executed.remove(0), shown(reply));
        }
    }

    @Test
    void shownFieldsAreThoseOfTheSchema() throws IOException {
        String chapter = Files.readString(Project.root().resolve("docs/week4/02-many-requests.md"));
        String schema =
                Files.readString(Project.root().resolve("common/protocol/src/main/proto/kvstore/v1/store.proto"));

        assertThat(Pattern.compile("(\\w+ )+= \\d+;|rpc .*;").matcher(chapter).results())
                .map(MatchResult::group)
                .isNotEmpty()
                .allSatisfy(declaration -> assertThat(schema).contains(declaration));
    }

    private static String shown(kvstore.net.v1.Reply reply) {
        if (reply.hasFound()) {
            return reply.getFound().hasValue()
                    ? "found with the value " + reply.getFound().getValue().toStringUtf8()
                    : "found without a value";
        }
        return reply.hasWritten()
                ? "written"
                : "failure with the reason " + reply.getFailure().getReason();
    }

    private static Request.Builder get(String key) {
        return Request.newBuilder().setGet(Get.newBuilder().setKey(ByteString.copyFromUtf8(key)));
    }

    private static Request.Builder write(Change.Builder... changes) {
        Write.Builder write = Write.newBuilder();
        List.of(changes).forEach(write::addChanges);
        return Request.newBuilder().setWrite(write);
    }

    private static Change.Builder put(String key, String value) {
        return Change.newBuilder().setKey(ByteString.copyFromUtf8(key)).setValue(ByteString.copyFromUtf8(value));
    }
}
