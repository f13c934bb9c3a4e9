package kvstore.etcd.watch;

import static kvstore.etcd.testing.Requests.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import kvstore.etcd.mvcc.KeySpan;
import kvstore.repeat.Sample;
import kvstore.repeat.Setting;
import org.junit.jupiter.api.Test;

/** The interval tree of watched spans. */
class SpanIndexTest {
    private final SpanIndex<KeySpan> index = new SpanIndex<>();

    @Test
    void findsExactlyTheSpansThatContainAKey() {
        Random random = new Random(Setting.seed());
        Supplier<ByteString> keys = () -> ByteString.copyFrom(new byte[] {(byte) (16 * random.nextInt(16))});
        Set<KeySpan> model = new HashSet<>();
        for (int i = 0; i < Sample.of(2_000, 50_000); i++) {
            KeySpan span = new KeySpan(keys.get(), random.nextInt(8) == 0 ? ByteString.EMPTY : keys.get());
            if (random.nextInt(4) == 0) {
                model.add(index.computeIfAbsent(span, () -> span));
            } else {
                model.remove(span);
                index.remove(span);
            }
            ByteString key = keys.get();
            List<KeySpan> found = new ArrayList<>();

            index.forEachContaining(key, found::add);

            assertThat(found)
                    .containsExactlyInAnyOrderElementsOf(
                            model.stream().filter(each -> each.contains(key)).toList());
        }
    }

    @Test
    void lookupExaminesFewOfManyPrefixes() {
        index.computeIfAbsent(KeySpan.ALL, () -> KeySpan.ALL);
        for (int i = 10_000; i < 30_000; i++) {
            KeySpan span = KeySpan.prefix(bytes(i + "/"));
            index.computeIfAbsent(span, () -> span);
        }

        for (String key : List.of("0", "20000/a", "20000a", "x")) {
            assertThat(index.forEachContaining(bytes(key), span -> {})).isLessThan(200);
        }
    }
}
