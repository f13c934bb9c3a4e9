package kvstore.etcd.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KeySpanTest {
    @Test
    void keysAreOrderedAsUnsignedBytesWithPrefixesFirst() {
        List<ByteString> ascending = Stream.of("", "00", "0000", "007f", "0080", "7f", "80", "ff", "ff00")
                .map(hex -> ByteString.fromHex("aa" + hex).substring(1)) // a view with an offset
                .toList();

        for (int i = 0; i < ascending.size(); i++) {
            for (int j = 0; j < ascending.size(); j++) {
                assertThat(Integer.signum(KeySpan.KEY_ORDER.compare(ascending.get(i), ascending.get(j))))
                        .as("keys %d and %d", i, j)
                        .isEqualTo(Integer.signum(i - j));
            }
        }
    }
}
