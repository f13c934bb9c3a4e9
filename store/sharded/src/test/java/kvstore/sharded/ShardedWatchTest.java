package kvstore.sharded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import kvstore.net.Update;
import kvstore.net.Watch;
import kvstore.net.WatchEvent;
import kvstore.net.WatchNews;
import kvstore.net.WatchQuery;
import kvstore.repeat.GateTest;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests watches on sharded servers, including during a move. */
@Timeout(300)
class ShardedWatchTest {
    private static final WatchQuery ALL = WatchQuery.prefix(new byte[0]);
    private static final Duration DAY = Duration.ofDays(1);
    private static final List<byte[]> KEYS =
            IntStream.range(0, 30).mapToObj(i -> bytes("k" + i)).toList();

    private final NetworkServers servers;
    private final ShardedStore store;

    ShardedWatchTest() throws IOException {
        servers = new NetworkServers();
        store = servers.open("ab");
    }

    @AfterEach
    void close() throws IOException {
        try (servers;
                store) {
            return;
        }
    }

    @Test
    void aWatchBeginsWithTheEntriesOfAllServersAndOneReset() throws Exception {
        putAll("old");

        try (Watch watch = store.watch(ALL)) {
            assertThat(watch.cursor()).isEmpty();
            Copy copy = new Copy();
            copy.followUntilSame(watch);

            assertThat(copy.resets).isEqualTo(1);
            assertThat(copy.changes).isEmpty();
            assertThat(watch.cursor()).isPresent();
        }
    }

    @Test
    @LongTest
    void aMoveIsNoChangeAndLosesNone() throws Exception {
        putAll("old");
        List<String> made = new ArrayList<>();
        try (Watch watch = store.watch(ALL)) {
            Copy copy = new Copy();
            copy.followUntilSame(watch);

            for (String list : List.of("abc", "bc", "ab")) {
                servers.move(list, () -> {
                    String key = "k" + made.size() * 7 % KEYS.size();
                    String value = "new " + made.size();
                    made.add("PUT " + key + " " + value);
                    store.put(bytes(key), bytes(value));
                    copy.followUntilSame(watch);
                });
            }

            assertThat(made).containsSubsequence(copy.changes);
            assertThat(copy.changes).doesNotHaveDuplicates().isNotEmpty();
            assertThat(copy.resets).isEqualTo(4);
            for (byte[] key : KEYS) {
                assertThat(copy.versions.get(new String(key, UTF_8)))
                        .isLessThanOrEqualTo(store.getEntry(key).version());
            }
        }
    }

    @Test
    void aWatchOfAKeyFollowsItToAServerThatItDidNotKnow() throws Exception {
        byte[] key = KEYS.stream()
                .filter(each -> servers.list("abc").serverOf(each).name().equals("c"))
                .findFirst()
                .orElseThrow();
        try (Watch watch = store.watch(WatchQuery.key(key).onlyNew())) {
            servers.move("abc");
            try (ShardedStore other = servers.open("abc")) {
                long version = other.update(new Update().put(key, key)).version();

                WatchNews notification = watch.next();

                assertThat(notification.isReset()).isTrue();
                assertThat(notification.events())
                        .extracting(WatchEvent::version)
                        .containsExactly(version);
            }
        }
    }

    @Test
    void anotherClientResumesAtTheCursor() throws Exception {
        putAll("old");
        Copy copy = new Copy();
        String cursor;
        try (Watch watch = store.watch(ALL)) {
            copy.followUntilSame(watch);
            cursor = watch.cursor().orElseThrow();
        }
        putAll("new");

        try (ShardedStore other = servers.open("ba");
                Watch watch = other.watch(ALL.after(cursor))) {
            copy.followUntilSame(watch);
        }

        assertThat(copy.resets).isEqualTo(1);
        assertThat(copy.changes).hasSameSizeAs(KEYS);
    }

    @Test
    @GateTest
    void aCursorFromBeforeAMoveLeadsToAResetAlsoIfTheListIsTheSameAgain() throws Exception {
        putAll("old");
        String cursor;
        try (Watch watch = store.watch(ALL.onlyNew())) {
            cursor = watch.cursor().orElseThrow();
        }
        servers.move("abc");
        servers.move("ab");

        try (Watch watch = store.watch(ALL.onlyNew().after(cursor))) {
            Copy copy = new Copy();
            copy.followUntilSame(watch);

            assertThat(copy.resets).isEqualTo(1);
            assertThat(copy.changes).isEmpty();
        }
    }

    @Test
    void afterTheRestartOfOneServerTheEntriesOfAllComeAgain() throws Exception {
        putAll("old");
        try (Watch watch = store.watch(ALL)) {
            Copy copy = new Copy();
            copy.followUntilSame(watch);

            servers.restart('b');
            while (copy.resets < 2) {
                copy.take(watch.next());
            }

            copy.followUntilSame(watch);
            assertThat(copy.changes).isEmpty();
        }
    }

    @Test
    void anEntryThatHasMovedExpiresOnce() throws Exception {
        for (byte[] key : KEYS) {
            store.put(key, key, DAY);
        }
        servers.move("abc");
        try (Watch watch = store.watch(ALL)) {
            Copy copy = new Copy();
            copy.followUntilSame(watch);

            servers.pass(DAY.multipliedBy(2));
            copy.followUntilSame(watch);

            assertThat(copy.changes).hasSameSizeAs(KEYS).allMatch(change -> change.startsWith("EXPIRE"));
        }
    }

    @Test
    void closingEndsTheWait() throws Exception {
        Watch watch = store.watch(ALL.onlyNew());
        FutureTask<WatchNews> waiting = new FutureTask<>(watch::next);
        new Thread(waiting).start();

        watch.close();

        assertThatThrownBy(waiting::get).hasCauseInstanceOf(IllegalStateException.class);
    }

    private void putAll(String value) throws IOException {
        for (byte[] key : KEYS) {
            store.put(key, bytes(value));
        }
    }

    /** Client-side state built only from watch events. */
    private final class Copy {
        private final Map<String, String> entries = new TreeMap<>();
        private final Map<String, Long> versions = new HashMap<>();
        private final List<String> changes = new ArrayList<>();
        private int resets;
        private boolean ready;

        void followUntilSame(Watch watch) throws IOException {
            Map<String, String> expected = LocalServers.entries(store);
            try {
                while (!ready || !entries.equals(expected)) {
                    take(watch.next());
                }
            } catch (InterruptedException e) {
                throw new AssertionError("the watch has " + entries + ", and the store " + expected, e);
            }
        }

        void take(WatchNews notification) {
            if (notification.isReset()) {
                entries.clear();
                resets++;
                ready = false;
            }
            for (WatchEvent event : notification.events()) {
                String key = new String(event.key(), UTF_8);
                byte[] bytes = event.value();
                String value = bytes == null ? null : new String(bytes, UTF_8);
                entries.compute(key, (same, old) -> value);
                assertThat(event.version()).isGreaterThanOrEqualTo(versions.getOrDefault(key, 1L));
                versions.put(key, event.version());
                if (ready) {
                    changes.add(event.kind() + " " + key + " " + value);
                }
            }
            ready |= notification.isReady();
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
