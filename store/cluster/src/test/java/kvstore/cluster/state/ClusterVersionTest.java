package kvstore.cluster.state;

import static kvstore.cluster.state.ClusterVersion.HELD;
import static kvstore.cluster.state.ClusterVersion.HOLD;
import static kvstore.cluster.state.ClusterVersion.OLDEST;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kvstore.net.v1.Write;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterVersionTest {
    private static final int NEXT = OLDEST + 1;

    private TestStore store;

    @BeforeEach
    void open(@TempDir Path directory) throws IOException {
        store = TestStore.open(directory);
    }

    @AfterEach
    void close() throws IOException {
        store.close();
    }

    @Test
    void versionIsThatOfTheOldestMemberAndNeverDecreases() throws IOException {
        assertThat(raise(NEXT, OLDEST, NEXT)).isEqualTo(OLDEST);
        assertThat(raise(NEXT, NEXT, NEXT)).isEqualTo(NEXT);
        assertThat(raise(OLDEST, NEXT, NEXT)).isEqualTo(NEXT);
    }

    @Test
    void reportsAreAwaitedUntilAllMembersAreSupported() throws IOException {
        raise(OLDEST, OLDEST - 1);
        assertThat(ClusterVersion.awaitsReports(settings())).isTrue();

        raise(ClusterVersion.NEWEST);
        assertThat(ClusterVersion.awaitsReports(settings())).isFalse();
    }

    @Test
    void holdKeepsTheVersionUntilItEnds() throws IOException {
        store.once(0, Settings.change(HOLD, ByteString.EMPTY, HELD));
        assertThat(raise(NEXT)).isEqualTo(OLDEST);

        store.once(0, Settings.change(HOLD, HELD, ByteString.EMPTY));
        assertThat(raise(NEXT)).isEqualTo(NEXT);
    }

    @Test
    void holdWinsOverARaiseThatFollowsItInTheLog() throws IOException {
        Write proposed = proposal(NEXT).orElseThrow();

        store.once(0, Settings.change(HOLD, ByteString.EMPTY, HELD));
        store.once(0, proposed);

        assertThat(ClusterVersion.of(settings())).isEqualTo(OLDEST);
    }

    @Test
    void versionThatAnUnsupportedReleaseRecordedCountsAsTheOldestAndRises() throws IOException {
        store.once(0, Settings.change(ClusterVersion.SETTING, ByteString.EMPTY, ByteString.copyFromUtf8("8")));

        assertThat(ClusterVersion.of(settings())).isEqualTo(OLDEST);
        assertThat(raise(NEXT)).isEqualTo(NEXT);
    }

    @Test
    void raiseDoesNotEnableTheEtcdApi() throws IOException {
        raise(NEXT);

        assertThat(Settings.hasExtension(settings())).isFalse();
    }

    private int raise(Integer... reported) throws IOException {
        Optional<Write> write = proposal(reported);
        if (write.isPresent()) {
            store.once(0, write.get());
        }
        return ClusterVersion.of(settings());
    }

    private Optional<Write> proposal(Integer... reported) {
        return ClusterVersion.raise(settings(), List.of(reported));
    }

    private Map<String, ByteString> settings() {
        return store.store().settings();
    }
}
