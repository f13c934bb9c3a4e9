package kvstore.etcd.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import kvstore.net.link.Leases;
import kvstore.net.link.LimitLog;
import kvstore.net.link.MemoryBudget;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RequestBodyTest {
    private static final int MAX_BYTES = 100;
    private static final int MEMORY_BYTES = 1 << 20;

    private final CallMemory memory = new CallMemory(
            MEMORY_BYTES, new Leases(new MemoryBudget(MEMORY_BYTES)), () -> 0, new LimitLog(warning -> {}));
    private final RequestBody stream = new RequestBody(true, MAX_BYTES, memory.open(() -> {}));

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
        memory.open(() -> {}).hold(MEMORY_BYTES);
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
