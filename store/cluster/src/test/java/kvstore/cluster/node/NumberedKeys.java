package kvstore.cluster.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import kvstore.net.KvClient;

/** Verifies keys such as {@code k0=v0}, {@code k1=v1} with pipelined reads. */
public final class NumberedKeys {
    private static final int MAX_IN_FLIGHT = 500;

    private NumberedKeys() {}

    /** Asserts that for each number below {@code count}, the key with that suffix has the value with that suffix. */
    public static void assertPresent(KvClient client, String keyPrefix, String valuePrefix, int count) {
        for (int first = 0; first < count; first += MAX_IN_FLIGHT) {
            List<CompletableFuture<byte[]>> values = IntStream.range(first, Math.min(count, first + MAX_IN_FLIGHT))
                    .mapToObj(i -> client.getAsync((keyPrefix + i).getBytes(UTF_8)))
                    .toList();
            for (int i = 0; i < values.size(); i++) {
                int number = first + i;
                assertThat(values.get(i).join())
                        .as("%s%d of %d", keyPrefix, number, count)
                        .isEqualTo((valuePrefix + number).getBytes(UTF_8));
            }
        }
    }
}
