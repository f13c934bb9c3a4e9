package kvstore.etcd.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RequestBodyTest {
    private static final int MAX_BYTES = 100;

    private long heldBytes;
    private final RequestBody stream = new RequestBody(true, MAX_BYTES, (bytes, isIncomplete) -> heldBytes = bytes);

    private List<String> receive(String text, boolean isLast) {
        stream.append(HttpCall.bytes(text), isLast);
        List<String> requests = new ArrayList<>();
        for (String next = stream.poll(); next != null; next = stream.poll()) {
            requests.add(next);
        }
        return requests;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 7, 50})
    void streamOfAnyLengthIsSplitIntoItsObjects(int chunk) {
        List<String> sent = Collections.nCopies(50, "{\"a\": {\"b\": \"}\\\"'{\\\\\"}}");
        String text = String.join("\r\n", sent);
        List<String> received = new ArrayList<>();

        for (int i = 0; i < text.length(); i += chunk) {
            received.addAll(receive(text.substring(i, Math.min(text.length(), i + chunk)), false));
        }

        assertThat(received).isEqualTo(sent);
    }

    @Test
    void streamBetweenRequestsIsNotStalled() {
        assertThat(receive("{}\n", false)).containsExactly("{}");

        assertThat(stream.awaitsClient()).isFalse();
        assertThat(heldBytes).isZero();
    }

    @Test
    void truncatedLastObjectReachesTheParser() {
        assertThat(receive("{} {", true)).containsExactly("{}", "{");
    }

    @Test
    void backlogIsBounded() {
        assertThat(receive("{".repeat(MAX_BYTES), false)).isEmpty();

        assertThatThrownBy(() -> receive("{", false)).hasMessageContaining("too large");
    }
}
