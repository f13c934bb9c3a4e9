package kvstore.net.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Scans that resume on another server with the same data, which to a client is the same as a restart. */
@Timeout(300)
@SuppressWarnings("NullAway.Init")
class ScanTest {
    private ServedRedis served;
    private RedisServer otherServer;
    private RawClient client;
    private RawClient other;

    @BeforeEach
    void start() throws IOException {
        served = new ServedRedis();
        otherServer = RedisServer.start(served.service, "127.0.0.1", 0);
        client = served.connect();
        other = new RawClient(otherServer.port());
        for (int i = 100; i < 200; i++) {
            client.ask("SET key:" + i + " 1");
        }
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        other.close();
        otherServer.close();
        served.close();
    }

    @Test
    void everyKeyIsReturnedThoughTheServerChanges() throws IOException {
        List<String> found = new ArrayList<>();
        String cursor = "0";
        do {
            other.ask("SCAN 0 COUNT 70"); // An unrelated scan, which must not interfere with this one.
            String page = (found.size() % 20 == 0 ? client : other).ask("SCAN " + cursor + " COUNT 10");
            String[] words = page.split(" ", -1);
            cursor = words[2];
            for (int i = 5; i < words.length; i += 2) {
                found.add(words[i]);
            }
        } while (!cursor.equals("0"));

        assertThat(found)
                .containsExactlyElementsOf(
                        IntStream.range(100, 200).mapToObj(i -> "key:" + i).toList());
    }

    @Test
    void scanWithAnUnknownCursorIsRejected() throws IOException {
        String cursor = client.ask("SCAN 0 COUNT 10").split(" ", -1)[2];
        client.ask("DEL key:110");

        assertThat(client.ask("SCAN " + cursor)).contains("key:111");
        assertThat(other.ask("SCAN " + cursor))
                .isEqualTo("-ERR invalid cursor: the server does not remember this scan; begin again with SCAN 0");
    }

    /** Clients keep these numbers across server upgrades. */
    @Test
    void aKeyHasTheSameNumberInEveryVersion() {
        assertThat(ScanPositions.number(new byte[] {'a'})).isEqualTo(1_086_646_154_029_559L);
    }
}
