package kvstore.net.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kvstore.net.redis.BatchDriver.Sent;
import kvstore.net.v1.Failure.Reason;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Concurrent {@code APPEND}s and {@code SETRANGE}s of a key rewrite its value together. */
class SharedAppendsTest {
    private final BatchDriver server = new BatchDriver();
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private int writes;

    SharedAppendsTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        server.close();
    }

    @Test
    void concurrentPatchesShareAWriteInArrivalOrder() {
        failWrite(0);

        assertThat(send("APPEND k a", "APPEND k b; APPEND k c", "SETRANGE k 1 X", "APPEND k d"))
                .containsExactly(":1", ":2 :3", ":3", ":4");

        assertThat(writes).as("the head of the queue, and all others").isEqualTo(2);
        assertThat(server.ask(0, "GET k")).isEqualTo("$4 aXcd");
    }

    @Test
    void failedWriteFailsAllItsAppendsAndReleasesTheKey() {
        failWrite(2);

        List<String> replies = send("APPEND k a", "APPEND k b", "APPEND k c");

        assertThat(replies.get(0)).isEqualTo(":1");
        assertThat(replies.subList(1, 3)).allMatch(reply -> reply.startsWith("-"));
        assertThat(server.ask(0, "APPEND k d")).isEqualTo(":2");
        assertThat(server.ask(0, "GET k")).isEqualTo("$2 ad");
    }

    @Test
    void unexpectedErrorFailsTheAppendsOfItsWriteAndReleasesTheKey() {
        server.beforeWrite = write -> {
            if (++writes == 2) {
                throw new StackOverflowError("injected");
            }
            return Optional.empty();
        };

        List<String> replies = send("APPEND k a", "APPEND k b", "APPEND k c");

        assertThat(replies.subList(1, 3)).allMatch(reply -> reply.startsWith("-ERR internal error"));
        assertThat(server.ask(0, "APPEND k d")).isEqualTo(":2");
    }

    @Test
    void queuedAppendsAreRepeatedAfterAnotherClientsWrite() {
        server.beforeWrite = write -> {
            if (++writes == 2) {
                server.ask(9, "SET k new");
            }
            return Optional.empty();
        };

        assertThat(send("APPEND k a", "APPEND k b", "APPEND k c")).containsExactly(":1", ":4", ":5");

        assertThat(server.ask(0, "GET k")).isEqualTo("$5 newbc");
    }

    @Test
    void pipelineWithAnotherKeyStaysIndependent() {
        failWrite(1);

        List<String> replies = send("APPEND k a", "APPEND k b; APPEND other b", "APPEND k c");

        assertThat(replies.get(1)).startsWith("-");
        assertThat(server.ask(0, "GET k")).isEqualTo("$2 ac");
    }

    /** Counts the writes, and fails the one with this number. */
    private void failWrite(int number) {
        server.beforeWrite = write -> ++writes == number ? Optional.of(Reason.FAILED) : Optional.empty();
    }

    /** Delivers the pipelines of several clients in one turn of the network thread, and returns each one's replies. */
    private List<String> send(String... pipelines) {
        List<List<String>> replies = Stream.of(pipelines)
                .map(pipeline -> Stream.of(pipeline.split("; "))
                        .map(command -> new Sent(0, command))
                        .toList())
                .map(batch -> server.start(channel, batch))
                .toList();
        channel.runPendingTasks();
        channel.checkException();
        return replies.stream().map(own -> String.join(" ", own)).toList();
    }
}
