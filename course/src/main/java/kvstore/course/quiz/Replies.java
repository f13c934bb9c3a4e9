package kvstore.course.quiz;

import java.io.IOException;
import java.util.List;
import kvstore.simple.server.Command;
import kvstore.simple.server.Handler;
import kvstore.simple.server.Reply;

/** Sends commands, whose words are separated by spaces, to the handlers of weeks 4 to 10. */
final class Replies {
    static final String ERROR = "an error";

    private Replies() {}

    static Reply run(Handler server, String line) throws IOException {
        return server.handle(Command.of((Object[]) line.split(" ", -1)));
    }

    /** Observes a command's reply or its failure. */
    static Observation observe(Handler server, String line) {
        return observe(server, line, "");
    }

    /** @param place follows the command in the description */
    static Observation observe(Handler server, String line, String place) {
        String answer;
        String detail = "";
        try {
            answer = shown(run(server, line));
        } catch (IOException | IllegalArgumentException e) { // the server turns both into failure replies
            answer = ERROR;
            detail = " (" + e.getMessage() + ")";
        }
        return new Observation(answer, List.of(line + place + ": " + answer + detail));
    }

    private static String shown(Reply reply) throws IOException {
        return switch (reply) {
            case Reply.Int number -> Long.toString(number.value());
            case Reply.Bulk bulk -> EngineFixture.text(bulk.value());
            case Reply.Array array ->
                EngineFixture.shown(
                        array.items().stream().map(EngineFixture::text).toList());
            default -> reply.as(Reply.Status.class).text();
        };
    }
}
