package kvstore.etcd.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import kvstore.etcd.v3.KeyValue;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LatestVersionsTest {
    @ParameterizedTest
    @CsvSource({"0, true", "1000, true", "3000, true", "1000000, false"})
    void eachLiveKeyIsSelectedOnceWithAnyMemoryLimit(long maxBytes, boolean needsSeveralScans) throws IOException {
        Random random = new Random(maxBytes);
        Deque<KeyValue> history = new ArrayDeque<>();
        Map<ByteString, KeyValue> live = new HashMap<>();
        for (int revision = 2; revision < 600; revision++) {
            ByteString key = ByteString.copyFrom(new byte[] {(byte) (2 * random.nextInt(128))});
            KeyValue previous = live.remove(key);
            long version = previous == null ? 1 : random.nextInt(3) == 0 ? 0 : previous.getVersion() + 1;
            history.push(KeyValue.newBuilder()
                    .setKey(key)
                    .setModRevision(revision)
                    .setVersion(version)
                    .build());
            if (version > 0) {
                live.put(key, history.getFirst());
            }
        }
        List<KeyValue> selected = new ArrayList<>();
        AtomicInteger scans = new AtomicInteger();

        LatestVersions.select(
                consumer -> {
                    scans.incrementAndGet();
                    for (KeyValue change : history) {
                        consumer.accept(change);
                    }
                },
                maxBytes,
                selected::add);

        assertThat(selected).containsExactlyInAnyOrderElementsOf(live.values());
        assertThat(scans.get() > 1).isEqualTo(needsSeveralScans);
    }
}
