package kvstore.cluster.hosting;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import kvstore.StoreOptions;
import kvstore.cluster.state.BitFlips;
import kvstore.cluster.state.GroupStore;
import kvstore.cluster.state.StoreIntegrity;
import kvstore.io.RealDisk;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplicaScrubTest {
    private static final Duration INTERVAL = Duration.ofHours(12);
    private static final long NOW = Duration.ofDays(1_000).toMillis();

    @TempDir
    private Path directory;

    private GroupStore store;

    @BeforeEach
    void writeThreeTables() throws IOException {
        store = GroupStore.open(
                directory.resolve("store"), StoreOptions.defaults().withoutCompaction());
        for (String key : List.of("a", "b", "c")) {
            addTable(key);
        }
    }

    @AfterEach
    void close() throws IOException {
        store.close();
    }

    @Test
    void restartResumesThePass() throws IOException {
        assertThat(restart().verifyNext(StoreIntegrity.of(store), NOW, bytes -> {}))
                .isTrue();

        assertThat(tablesVerifiedAt(NOW)).isEqualTo(2);
    }

    @Test
    void newTablesDoNotProlongAPass() throws IOException {
        assertThat(restart().verifyNext(StoreIntegrity.of(store), NOW, bytes -> {}))
                .isTrue();
        addTable("d");

        assertThat(tablesVerifiedAt(NOW)).isEqualTo(2);
    }

    @Test
    void nextPassStartsAfterTheInterval() throws IOException {
        assertThat(tablesVerifiedAt(NOW)).isEqualTo(3);
        assertThat(tablesVerifiedAt(NOW + INTERVAL.toMillis() - 1)).isZero();
        assertThat(tablesVerifiedAt(NOW + INTERVAL.toMillis())).isEqualTo(3);
    }

    @Test
    void clockThatIsSetBackDoesNotPostponeThePass() throws IOException {
        assertThat(tablesVerifiedAt(2 * NOW)).isEqualTo(3);
        assertThat(tablesVerifiedAt(NOW)).isEqualTo(3);
    }

    @Test
    void corruptPositionStartsANewPass() throws IOException {
        assertThat(tablesVerifiedAt(NOW)).isEqualTo(3);
        BitFlips.flip(directory.resolve("SCRUB"), 15);

        assertThat(tablesVerifiedAt(NOW)).isEqualTo(3);
    }

    private void addTable(String key) throws IOException {
        store.apply(1, store.progress().getIndex() + 1, BitFlips.put(key));
        store.flush();
    }

    private ReplicaScrub restart() throws IOException {
        return new ReplicaScrub(directory, RealDisk.instance(), INTERVAL);
    }

    private int tablesVerifiedAt(long millis) throws IOException {
        ReplicaScrub scrub = restart();
        int tables = 0;
        while (scrub.verifyNext(StoreIntegrity.of(store), millis, bytes -> {})) {
            tables++;
        }
        return tables;
    }
}
