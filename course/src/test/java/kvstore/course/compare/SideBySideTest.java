package kvstore.course.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import kvstore.Cursor;
import kvstore.KeyRange;
import kvstore.KeyValueStore;
import kvstore.StorageEngine;
import kvstore.StoreOptions;
import kvstore.net.KvServer;
import kvstore.net.ServedStore;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SuppressWarnings("NullAway.Init")
@LongTest
class SideBySideTest {
    private static final Duration TURN = Duration.ofMillis(5);

    @TempDir
    Path temporary;

    private KeyValueStore one;
    private KeyValueStore other;
    private KvServer ours;
    private KvServer theirs;

    @BeforeEach
    void start() throws IOException {
        one = open("one");
        other = open("other");
        ours = KvServer.start(new ServedStore(one, "map"), "127.0.0.1", 0);
        theirs = KvServer.start(new ServedStore(other, "map"), "127.0.0.1", 0);
    }

    private KeyValueStore open(String name) throws IOException {
        return StorageEngine.named("map").open(temporary.resolve(name), StoreOptions.defaults());
    }

    @AfterEach
    void stop() throws IOException {
        ours.close();
        theirs.close();
        one.close();
        other.close();
    }

    private static boolean isEmpty(KeyValueStore store) throws IOException {
        try (Cursor cursor = store.scan(KeyRange.all())) {
            return !cursor.next();
        }
    }

    @Test
    void bothStoresAreMeasuredAndEmptyAgain() throws Exception {
        List<String> lines = SideBySide.compare(ours.address(), theirs.address(), 1, TURN);

        assertThat(lines)
                .hasSize(10)
                .startsWith(
                        "64 keys, values of 100 bytes; 1 run",
                        "each store has its server's settings, including durability");
        assertThat(lines.get(3)).contains("--connect", "--beside");
        assertThat(lines.subList(4, 10))
                .allMatch(line -> line.matches("(puts|gets), \\d+ in flight( +[\\d,]+){2} +\\S+"));
        assertThat(isEmpty(one)).isTrue();
        assertThat(isEmpty(other)).isTrue();
    }

    @Test
    void keysOfOtherClientsSurvive() throws Exception {
        other.put(new byte[] {1}, new byte[] {2});

        SideBySide.compare(ours.address(), theirs.address(), 1, TURN);

        assertThat(other.get(new byte[] {1})).containsExactly(2);
        assertThat(isEmpty(one)).isTrue();
    }
}
