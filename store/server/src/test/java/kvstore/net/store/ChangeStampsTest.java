package kvstore.net.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChangeStampsTest {
    private static final ByteString KEY = ByteString.copyFromUtf8("key");
    private static final ByteString OTHER = ByteString.copyFromUtf8("other");

    private final ChangeStamps stamps = new ChangeStamps();

    @Test
    void noStampOfAKeyLastsWhileItIsWritten() {
        long before = stamps.of(KEY);
        long other = stamps.of(OTHER);

        stamps.begin(List.of(KEY));
        List<Long> during = List.of(stamps.of(KEY), stamps.of(KEY));
        stamps.end();

        long after = stamps.of(KEY);
        assertThat(List.of(before, during.get(0), during.get(1), after)).doesNotHaveDuplicates();
        assertThat(stamps.of(KEY)).isEqualTo(after);
        assertThat(stamps.of(OTHER)).isEqualTo(other);
    }

    @Test
    void evictedKeyAppearsChanged() {
        long before = stamps.of(KEY);

        for (int i = 0; i <= ChangeStamps.MAX_BYTES / ChangeStamps.bytes(ByteString.EMPTY); i++) {
            stamps.of(ByteString.copyFromUtf8("key" + i));
        }

        assertThat(stamps.of(KEY)).isNotEqualTo(before);
    }
}
