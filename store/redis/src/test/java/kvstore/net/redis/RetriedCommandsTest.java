package kvstore.net.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import kvstore.net.RetryingService;
import kvstore.net.ScriptedService;
import kvstore.net.link.Failures;
import kvstore.net.v1.Failure;
import kvstore.net.v1.Failure.Reason;
import kvstore.net.v1.HelloReply;
import kvstore.net.v1.Reply;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands that the server retries for its clients while a cluster is unavailable. */
@Timeout(300)
class RetriedCommandsTest {
    private static final Failure NO_LEADER = Failures.of(Reason.UNAVAILABLE, "no leader");
    private static final Failure LEADER_LOST =
            NO_LEADER.toBuilder().setMaybeApplied(true).build();

    /** The failures of the next attempts. The last one repeats. */
    private final Queue<Failure> failures = new ConcurrentLinkedQueue<>();

    private final ScriptedService cluster = new ScriptedService(
            HelloReply.newBuilder().setClient(7).build(),
            request -> Reply.newBuilder().setFailure(failures.size() > 1 ? failures.remove() : failures.element()));
    private final RetryingService node = new RetryingService(cluster, Duration.ofHours(1));
    private final RedisServer server = RedisServer.start(node, "127.0.0.1", 0);
    private final RawClient client = new RawClient(server.port());

    RetriedCommandsTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        client.close();
        server.close();
        node.close();
    }

    private void block(String command, Failure... attempts) throws Exception {
        failures.addAll(List.of(attempts));
        client.send(command + "\r\n");
        Eventually.isTrue(() -> cluster.asked.size() > 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"SET a 1", "INCR a"})
    void retriesEndWhenTheClientCloses(String command) throws Exception {
        block(command, NO_LEADER);

        client.socket.shutdownOutput();

        assertThat(client.reply()).startsWith("-TRYAGAIN");
    }

    @Test
    void writeThatIsPipelinedAfterADroppedOneIsNotSent() throws Exception {
        block("SET a 1", NO_LEADER);

        client.send("SET b 1\r\n");
        client.socket.shutdownOutput();

        assertThat(List.of(client.reply(), client.reply())).allMatch(reply -> reply.startsWith("-TRYAGAIN"));
        assertThat(cluster.asked).containsOnly(cluster.asked.get(0));
    }

    @Test
    void writeThatMayHaveBeenAppliedDoesNotFailWithTryAgain() throws Exception {
        block("SET a 1", LEADER_LOST, NO_LEADER);

        client.socket.shutdownOutput();

        assertThat(client.reply()).startsWith("-ERR no leader; the write may have been applied");
    }

    @Test
    void batchThatMayHaveBeenAppliedIsNotSplitAndSentAgain() throws Exception {
        block("SET a 1\r\nSET b 1", LEADER_LOST, Failures.of(Reason.DISK_FULL, "full"));

        assertThat(List.of(client.reply(), client.reply())).allMatch(reply -> reply.contains("may have been applied"));
        assertThat(cluster.asked).hasSize(2);
    }
}
