package kvstore.net.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BlackHoleDetectorTest {
    private final List<CompletableFuture<String>> pings = new ArrayList<>();
    private final BlackHoleDetector detector = new BlackHoleDetector(() -> {
        CompletableFuture<String> ping = new CompletableFuture<>();
        pings.add(ping);
        return ping;
    });

    @Test
    void connectionToAPausedServerIsKept() {
        assertThat(isDeadWithin(1_000)).isFalse();
        assertThat(detector.tick(false)).isFalse();

        assertThat(pings).hasSize(1).allMatch(CompletableFuture::isCancelled);
    }

    @Test
    void connectionIsDeadOnlyAfterANewOneHasResponded() {
        assertThat(isDeadWithin(1)).isFalse();
        pings.get(0).completeExceptionally(new IOException("unreachable"));
        assertThat(isDeadWithin(1)).isFalse();
        pings.get(1).complete("pong");

        assertThat(isDeadWithin(9)).isFalse();
        assertThat(isDeadWithin(1)).isTrue();
    }

    @Test
    void congestedLinkGetsALongerGracePeriod() {
        assertThat(isDeadWithin(8)).isFalse();
        pings.get(0).complete("pong");

        assertThat(isDeadWithin(30)).isFalse();
    }

    private boolean isDeadWithin(int silentTicks) {
        return IntStream.range(0, silentTicks).anyMatch(tick -> detector.tick(true));
    }
}
