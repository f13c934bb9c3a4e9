package kvstore.simple.versions;

import static kvstore.simple.check.Fixtures.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import kvstore.simple.KeyValue;
import kvstore.simple.server.Command;
import kvstore.simple.server.Reply;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.Test;

class VersionCommandsTest {
    private final TestEngine engine = new TestEngine();
    private final VersionedStore store = new VersionedStore(engine.store);
    private final VersionCommands commands = new VersionCommands(store);

    @Test
    void commandsWriteRevisionsAndReadThem() throws IOException {
        assertThat(send("SET a 1 b 1")).isEqualTo(new Reply.Int(1));
        assertThat(send("DEL a")).isEqualTo(new Reply.Int(2));

        assertThat(send("REVISION")).isEqualTo(new Reply.Int(2));
        assertThat(send("GET a")).isEqualTo(Reply.nil());
        assertThat(send("GET a 1")).isEqualTo(new Reply.Bulk(bytes("1")));
        assertThat(send("RANGE a 10")).isEqualTo(array("b 1"));
        assertThat(send("RANGE a 10 1")).isEqualTo(array("a 1 b 1"));
        assertThat(send("WATCH a 0")).isEqualTo(array("1 SET a 1"));
        assertThat(send("WATCH a 1")).isEqualTo(array("2 DEL a"));
        assertThat(send("WATCH b 1")).isEqualTo(array("2"));
        assertThat(send("COMPACT 2")).isEqualTo(Reply.ok());
        assertThatThrownBy(() -> send("GET a 1")).isInstanceOf(CompactedRevisionException.class);
    }

    @Test
    void invalidCommandChangesNothing() throws IOException {
        String longKey = "k".repeat(VersionedStore.MAX_KEY_BYTES + 1);
        for (String line : List.of(
                "SET",
                "SET a 1 b",
                "SET a 1 " + longKey + " 1",
                "DEL",
                "GET",
                "GET a x",
                "GET a 0 0",
                "RANGE a 0",
                "WATCH a",
                "WATCH a 0 61",
                "COMPACT",
                "COMPACT 1",
                "COMPACT -1",
                "INCR a")) {
            assertThatThrownBy(() -> send(line)).as(line).isInstanceOf(IllegalArgumentException.class);
        }
        List<KeyValue> large = List.of(new KeyValue(bytes("a"), new byte[VersionedStore.MAX_REVISION_BYTES]));
        assertThatThrownBy(() -> store.write(large)).isInstanceOf(IllegalArgumentException.class);

        assertThat(engine.size()).isZero();
    }

    @Test
    void longestKeySurvivesAFlushAndARestart() throws IOException {
        byte[] key = new byte[VersionedStore.MAX_KEY_BYTES];
        commands.handle(Command.of("SET", key, "1"));
        engine.store.flush();

        assertThat(new VersionedStore(engine.restarted().store).get(key, 1)).isEqualTo(bytes("1"));
    }

    @Test
    void watchWaitsForAChangeToItsPrefix() throws Exception {
        FutureTask<Reply> watch = new FutureTask<>(() -> send("WATCH a 0 60"));
        Thread thread = new Thread(watch, "watch");
        thread.start();
        Eventually.isTrue(() -> thread.getState() == Thread.State.TIMED_WAITING);

        send("SET b 1");
        send("SET a 2");

        assertThat(watch.get()).isEqualTo(array("2 SET a 2"));
    }

    @Test
    void waitEndsAfterItsTimeout() throws Exception {
        assertThat(store.awaitAfter(0, Duration.ofMillis(1))).isFalse();
    }

    private Reply send(String line) throws IOException {
        return commands.handle(Command.of((Object[]) line.split(" ", -1)));
    }

    private static Reply array(String words) {
        return new Reply.Array(Command.of((Object[]) words.split(" ", -1)).words());
    }
}
