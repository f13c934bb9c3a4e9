package kvstore.net.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kvstore.net.redis.BatchDriver.Sent;
import kvstore.net.v1.Failure.Reason;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Pipelines of one server do not compete for the locks of two-phase commit. */
class OverlappingWritesTest {
    private static final int CLIENTS = 20;

    private final BatchDriver server = new BatchDriver();
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final List<List<String>> replies = new ArrayList<>();
    private int writes;

    OverlappingWritesTest() throws IOException {
        server.sharded = true;
    }

    @AfterEach
    void close() throws IOException {
        server.close();
    }

    @Test
    void pipelinesWithACommonKeyShareACommit() {
        sendDuringACommit("INCR a; SET own# 1", Optional.empty());

        assertThat(writes)
                .as("the first commit, the head of the queue, and all others")
                .isEqualTo(3);
        for (int client = 0; client < CLIENTS; client++) {
            assertThat(replies.get(client)).containsExactly(":" + (client + 2), "+OK");
        }
    }

    @Test
    void failedCommitReleasesTheQueueAndTheKeys() {
        sendDuringACommit("SET a 1; SET own# 1", Optional.of(Reason.UNAVAILABLE));
        assertThat(replies).allSatisfy(own -> assertThat(own).hasSize(2).allMatch(reply -> reply.startsWith("-")));
        server.beforeWrite = write -> Optional.empty();

        assertThat(start(0, "SET a 1; SET b 1")).containsExactly("+OK", "+OK");
    }

    @Test
    void pipelinesWithoutACommonKeyStayIndependent() {
        sendDuringACommit("SET own# 1; SET other# 1", Optional.empty());

        assertThat(writes).isEqualTo(1 + CLIENTS);
    }

    @Test
    void pipelinesWithinOneSlotStayIndependent() {
        sendDuringACommit("SET a 1; SET {a}# 1", Optional.empty());

        assertThat(writes).isEqualTo(1 + CLIENTS);
    }

    /** Each client sends the pipeline, with its number for {@code #}, while a write of a and b is being committed. */
    private void sendDuringACommit(String pipeline, Optional<Reason> failure) {
        server.beforeWrite = write -> {
            if (++writes == 1) {
                for (int client = 1; client <= CLIENTS; client++) {
                    replies.add(start(client, pipeline.replace("#", Integer.toString(client))));
                }
            }
            return failure;
        };
        server.ask(0, "SET a 1", "SET b 1");
        channel.runPendingTasks();
        channel.checkException();
    }

    private List<String> start(int client, String pipeline) {
        return server.start(
                channel,
                Stream.of(pipeline.split("; "))
                        .map(command -> new Sent(client, command))
                        .toList());
    }
}
