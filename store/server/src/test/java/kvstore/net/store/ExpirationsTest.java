package kvstore.net.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import kvstore.net.watches.WatchedKeys;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ExpirationsTest {
    private static final ByteString KEY = ByteString.copyFromUtf8("a/1");
    private static final WatchedKeys WATCHED = new WatchedKeys(false, ByteString.copyFromUtf8("a/"));

    private final Expirations expirations = new Expirations();

    @BeforeEach
    void follow() {
        expirations.follow(WATCHED, 0);
    }

    @Test
    void anEntryIsThereAtItsLastMoment() {
        expirations.written(KEY, 10);

        assertThat(expirations.take(10)).isEmpty();
        assertThat(expirations.take(11)).containsExactly(KEY);
        assertThat(expirations.take(11)).isEmpty();
    }

    @Test
    void theLastDeadlineCounts() {
        expirations.written(KEY, 10);
        expirations.written(KEY, 20);
        assertThat(expirations.take(15)).isEmpty();
        expirations.written(KEY, 17);

        assertThat(expirations.take(18)).containsExactly(KEY);
        assertThat(expirations.take(99)).isEmpty();
    }

    @Test
    void writeDuringTheInitialScanTakesPrecedence() {
        ByteString other = ByteString.copyFromUtf8("a/2");
        expirations.settled(KEY);
        expirations.written(other, 20);

        expirations.found(KEY, 10);
        expirations.found(other, 10);
        expirations.searched(WATCHED, true);

        assertThat(expirations.take(15)).isEmpty();
        assertThat(expirations.take(21)).containsExactly(other);
        assertThat(expirations.isEmpty()).isFalse();
        expirations.unfollow(WATCHED, 0);
        expirations.forgetUnwatched(1);
        assertThat(expirations.isEmpty()).isTrue();
    }

    @Test
    void unwatchedKeysAreNotTracked() {
        expirations.written(ByteString.copyFromUtf8("b"), 10);

        assertThat(expirations.take(11)).isEmpty();
    }
}
