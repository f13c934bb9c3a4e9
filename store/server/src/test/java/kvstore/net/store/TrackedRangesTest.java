package kvstore.net.store;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.assertj.core.api.Assertions.assertThat;

import kvstore.net.watches.WatchedKeys;
import org.junit.jupiter.api.Test;

class TrackedRangesTest {
    private static final WatchedKeys PREFIX = new WatchedKeys(false, copyFromUtf8("a/"));

    private final TrackedRanges ranges = new TrackedRanges();

    @Test
    void aRangeStaysTrackedUntilItHasBeenUnwatchedForTooLong() {
        ranges.add(PREFIX, 5);
        ranges.remove(PREFIX, 100);

        ranges.evict(100);
        assertThat(ranges.contains(copyFromUtf8("a/1"))).isTrue();
        ranges.evict(101);
        assertThat(ranges.contains(copyFromUtf8("a/1"))).isFalse();
    }

    @Test
    void aRangeThatIsWatchedAgainIsNotEvicted() {
        ranges.add(PREFIX, 5);
        ranges.remove(PREFIX, 100);
        ranges.add(PREFIX, 9);

        ranges.evict(1000);

        assertThat(ranges.isTrackedSince(PREFIX, 5)).isTrue();
        assertThat(ranges.isTrackedSince(PREFIX, 4)).isFalse();
    }

    @Test
    void aScannedPrefixCoversTheKeysInIt() {
        ranges.add(PREFIX, 5);
        assertThat(ranges.isTrackedSince(key("a/1"), 5)).isFalse();

        ranges.scanEnded(PREFIX, true);

        assertThat(ranges.isTrackedSince(key("a/1"), 5)).isTrue();
        assertThat(ranges.isTrackedSince(key("b/1"), 5)).isFalse();
    }

    @Test
    void anAbandonedScanInvalidatesEarlierCursors() {
        ranges.add(PREFIX, 5);
        ranges.remove(PREFIX, 100);
        assertThat(ranges.continueScan(PREFIX)).isFalse();

        ranges.add(PREFIX, 9);

        assertThat(ranges.isTrackedSince(PREFIX, 8)).isFalse();
        assertThat(ranges.isTrackedSince(PREFIX, 9)).isTrue();
    }

    @Test
    void theOldestUnwatchedRangesAreEvictedAboveTheMemoryLimit() {
        for (int i = 0; i < 30_000; i++) {
            ranges.add(key("lock" + i), 5);
            ranges.remove(key("lock" + i), 100);
        }

        ranges.evict(0);

        assertThat(ranges.contains(copyFromUtf8("lock0"))).isFalse();
        assertThat(ranges.contains(copyFromUtf8("lock29999"))).isTrue();
    }

    private static WatchedKeys key(String key) {
        return new WatchedKeys(true, copyFromUtf8(key));
    }
}
