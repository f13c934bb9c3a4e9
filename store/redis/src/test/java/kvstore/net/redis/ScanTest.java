package kvstore.net.redis;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import kvstore.net.Claim;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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
    void longScanDoesNotInvalidateAPausedOne() throws IOException {
        for (int i = 0; i < 11_000; i++) {
            served.store.put(("other:" + i).getBytes(StandardCharsets.US_ASCII), new byte[1]);
        }
        String paused = client.ask("SCAN 0 COUNT 10").split(" ", -1)[2];
        assertThat(client.ask("DEL key:110")).isEqualTo(":1");

        String cursor = "0";
        do {
            cursor = client.ask("SCAN " + cursor + " COUNT 1").split(" ", -1)[2];
        } while (!cursor.equals("0"));

        assertThat(client.ask("SCAN " + paused + " COUNT 1")).endsWith("key:111");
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

    @ParameterizedTest
    @CsvSource({"key:*, 1, 100", "key:*, 3, 100", "*, 10, 100", "key:1?7, 7, 10", "key:15*, 2, 10"})
    void pagesFromKeysReadAheadEqualThoseOfANewSeek(String pattern, int count, int matches) throws IOException {
        int found = 0;
        String cursor = "0";
        do {
            String command = "SCAN " + cursor + " MATCH " + pattern + " COUNT " + count;
            String page = client.ask(command);
            other.ask("SCAN 0"); // discards what the other server has read ahead
            assertThat(page).isEqualTo(other.ask(command));
            cursor = cursorOf(page);
            found += page.split("key:", -1).length - 1;
        } while (!cursor.equals("0"));

        assertThat(found).isEqualTo(matches);
    }

    @Test
    void scanNeverUsesKeysThatWereReadBeforeItsStart() throws IOException {
        String second = cursorOf(client.ask("SCAN 0"));
        String third = cursorOf(client.ask("SCAN " + second));
        other.ask("DEL key:125");
        other.ask("SET key:1250 1");

        assertThat(cursorOf(client.ask("SCAN 0 COUNT 20"))).isEqualTo(third);

        assertThat(client.ask("SCAN " + third)).contains("key:1250").doesNotContain("key:125 ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"DEL key:125", "RENAME key:125 key:1250", "PEXPIREAT key:125 1", "FLUSHDB"})
    void pageNeverHasAKeyThatAnEarlierCommandDeleted(String deletion) throws IOException {
        String second = cursorOf(client.ask("SCAN 0"));
        String third = cursorOf(client.ask("SCAN " + second));

        client.ask(deletion);

        assertThat(client.ask("SCAN " + third)).startsWith("*2").doesNotContain("key:125 ");
    }

    @Test
    void keysReadAheadAreBoundedAndExpire() {
        List<Runnable> timers = new ArrayList<>();
        ScanReadAhead readAhead = new ScanReadAhead(timers::add);
        ScanReadAhead.Keys keys = new ScanReadAhead.Keys(List.of(), true, 0, readAhead.generation());
        IntStream.range(0, 100).forEach(position -> readAhead.put(pageAt(position), keys));

        assertThat(readAhead.take(pageAt(0))).isNull();
        assertThat(readAhead.take(pageAt(99))).isEqualTo(keys);

        assertThat(timers).hasSize(1);
        timers.getFirst().run();
        readAhead.put(pageAt(99), keys);

        assertThat(readAhead.take(pageAt(98))).isNull();
        assertThat(readAhead.take(pageAt(99))).isNull();
    }

    private static ScanReadAhead.Page pageAt(long position) {
        return new ScanReadAhead.Page(position, ByteString.EMPTY, Claim.UNCHECKED);
    }

    private static String cursorOf(String page) {
        return page.split(" ", -1)[2];
    }

    /** Clients keep these numbers across server upgrades. */
    @Test
    void aKeyHasTheSameNumberInEveryVersion() {
        assertThat(ScanPositions.number(new byte[] {'a'})).isEqualTo(1_086_646_154_029_559L);
    }
}
