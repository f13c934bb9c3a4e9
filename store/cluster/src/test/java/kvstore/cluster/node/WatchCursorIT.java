package kvstore.cluster.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kvstore.net.ClusterStore;
import kvstore.net.Watch;
import kvstore.net.WatchNews;
import kvstore.net.WatchQuery;
import kvstore.repeat.LongTest;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Resuming watches from a cursor. The rules are in {@code docs/contracts/cluster.md}. */
@LongTest
@Timeout(600)
@Execution(ExecutionMode.CONCURRENT)
class WatchCursorIT {
    @TempDir
    private Path directory;

    @Test
    @DisplayName("Rule 13: a watch resumes on another node when its node stops, and misses nothing")
    void aWatchSurvivesItsNode() throws Exception {
        try (TestCluster cluster = TestCluster.started(3, directory);
                ClusterStore store = cluster.client();
                Watch watch = store.watch(WatchQuery.prefix(bytes("k")).onlyNew())) {
            List<String> expected =
                    IntStream.range(0, 300).mapToObj(i -> "PUT k=" + i).toList();
            List<String> received = new CopyOnWriteArrayList<>();
            FutureTask<Boolean> writing = new FutureTask<>(() -> {
                for (int i = 0; i < 300; i++) {
                    store.put(bytes("k"), bytes("" + i));
                    if (i % 100 == 50) {
                        String name = "n" + (i / 100 + 1);
                        int written = i + 1;
                        cluster.stop(name);
                        // A restarted node has no change history, and would reset a watch that resumes further back.
                        Eventually.isTrue(() -> received.size() >= written);
                        cluster.start(name);
                    }
                }
                return true;
            });
            new Thread(writing).start();
            while (received.size() < 300) {
                received.addAll(ClusterWatchIT.texts(watch, 1));
            }

            assertThat(received).isEqualTo(expected);
            writing.get(5, TimeUnit.MINUTES);
        }
    }

    @Test
    @DisplayName("Rule 13: a cursor from before the known changes leads to a reset, all current entries, and ready")
    void anOldCursorLeadsToAReset() throws Exception {
        try (TestCluster cluster = TestCluster.started(1, directory)) {
            String cursor;
            try (ClusterStore store = cluster.client();
                    Watch watch = store.watch(WatchQuery.prefix(bytes("a")))) {
                store.put(bytes("a1"), bytes("old"));
                assertThat(ClusterWatchIT.texts(watch, 1)).containsExactly("PUT a1=old");
                cursor = watch.cursor().orElseThrow();
                store.put(bytes("a1"), bytes("new"));
                store.put(bytes("a2"), bytes("new"));
            }
            cluster.stop("n1");
            cluster.start("n1");

            try (ClusterStore store = cluster.client();
                    Watch watch = store.watch(WatchQuery.prefix(bytes("a")).after(cursor))) {
                WatchNews notification = watch.next();
                store.put(bytes("a3"), bytes("later"));

                assertThat(notification.isReset()).isTrue();
                assertThat(notification.isReady()).isTrue();
                assertThat(notification.events())
                        .extracting(ClusterWatchIT::text)
                        .containsExactly("PUT a1=new", "PUT a2=new");
                assertThat(ClusterWatchIT.texts(watch, 1)).containsExactly("PUT a3=later");
            }
        }
    }

    @Test
    @DisplayName("Rule 13: resuming from the cursor of an unread watch misses nothing")
    void aCursorIsFromWhatWasRead() throws Exception {
        try (TestCluster cluster = TestCluster.started(1, directory);
                ClusterStore store = cluster.client()) {
            WatchQuery query = WatchQuery.key(bytes("a"));
            String cursor;
            try (Watch watch = store.watch(query.onlyNew())) {
                cursor = watch.cursor().orElseThrow();
            }
            store.put(bytes("a"), bytes("1"));
            try (Watch unread = store.watch(query.after(cursor))) {
                cursor = unread.cursor().orElseThrow();
            }

            try (Watch watch = store.watch(query.after(cursor))) {
                assertThat(ClusterWatchIT.texts(watch, 1)).containsExactly("PUT a=1");
            }
        }
    }

    @Test
    @DisplayName("Rule 13: a cursor from after a backup leads to a reset when the backup is restored")
    void aRestoredBackupLeadsToAReset() throws Exception {
        try (TestCluster cluster = TestCluster.started(1, directory.resolve("cluster"))) {
            Path node = cluster.directoryOf("n1");
            Path backup = directory.resolve("backup");
            String cursor;
            try (ClusterStore store = cluster.client()) {
                store.put(bytes("a"), bytes("old"));
            }
            cluster.stop("n1");
            copy(node, backup);
            cluster.start("n1");
            try (ClusterStore store = cluster.client();
                    Watch watch = store.watch(WatchQuery.prefix(bytes("a")))) {
                store.put(bytes("a"), bytes("lost"));
                assertThat(ClusterWatchIT.texts(watch, 2)).containsExactly("PUT a=old", "PUT a=lost");
                cursor = watch.cursor().orElseThrow();
            }
            cluster.stop("n1");
            remove(node);
            copy(backup, node);
            cluster.start("n1");

            try (ClusterStore store = cluster.client();
                    Watch watch = store.watch(WatchQuery.prefix(bytes("a")).after(cursor))) {
                assertThat(watch.next()).hasToString("reset [PUT a, version 1] ready");
                store.put(bytes("a"), bytes("new"));
                assertThat(ClusterWatchIT.texts(watch, 1)).containsExactly("PUT a=new");
            }
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }

    private static void remove(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
