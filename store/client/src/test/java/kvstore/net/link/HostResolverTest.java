package kvstore.net.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import kvstore.waiting.Eventually;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HostResolverTest {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final String UNKNOWN = "";

    private final AtomicInteger lookups = new AtomicInteger();
    private final HostResolver resolver = new HostResolver(this::lookUp);

    /** Lookups block until this is complete. */
    private volatile CompletableFuture<String> response = new CompletableFuture<>();

    private List<InetAddress> lookUp(String name) throws UnknownHostException {
        CompletableFuture<String> current = response;
        lookups.incrementAndGet();
        if (current.join().equals(UNKNOWN)) {
            throw new UnknownHostException(name);
        }
        return List.of(InetAddress.getByName(current.join()));
    }

    @AfterEach
    void releaseLookups() {
        response.complete(UNKNOWN);
    }

    private String resolve(String host, Duration timeout) throws IOException {
        return resolver.resolve(host, timeout, timeout).get(0).getHostAddress();
    }

    private String resolveWith(String address) throws IOException {
        response = CompletableFuture.completedFuture(address);
        return resolve("kv1", LONG);
    }

    @Test
    void keepsTheLastAddressUntilTheNameResolvesAgain() throws IOException {
        resolveWith("10.0.0.1");

        assertThat(resolveWith(UNKNOWN)).isEqualTo("10.0.0.1");
        assertThat(resolver.problem("kv1"))
                .hasValue("the name kv1 does not resolve, so its last known address is used: 10.0.0.1");
        assertThat(resolveWith("10.0.0.2")).isEqualTo("10.0.0.2");
        assertThat(resolver.problem("kv1")).isEmpty();
    }

    @Test
    void hangingLookupBlocksNoCallerAndItsLateResultIsUsed() throws Exception {
        resolveWith("10.0.0.1");
        CompletableFuture<String> late = new CompletableFuture<>();
        response = late;

        for (int i = 0; i < 100; i++) {
            assertThat(resolve("kv1", Timeouts.DNS_FALLBACK_TO_NODE)).isEqualTo("10.0.0.1");
        }
        Eventually.isTrue(() -> lookups.get() == 2);

        response = new CompletableFuture<>();
        late.complete("10.0.0.2");
        Eventually.isTrue(() -> resolve("kv1", Duration.ZERO).equals("10.0.0.2"));
    }

    @Test
    void nameThatNeverResolvedFailsWithTheCause() {
        assertThatThrownBy(() -> resolve("kv1", Duration.ofMillis(1)))
                .isInstanceOf(UnknownHostException.class)
                .hasMessage("the name kv1 does not resolve in time");
        response.complete(UNKNOWN);
        assertThatThrownBy(() -> resolve("kv1", LONG)).hasMessage("the name kv1 does not resolve");
    }

    @Test
    void prefetchedNameSurvivesAnOutage() throws Exception {
        response.complete("10.0.0.1");
        resolver.prefetch("kv1");
        Eventually.isTrue(() -> lookups.get() == 1);

        assertThat(resolveWith(UNKNOWN)).isEqualTo("10.0.0.1");
    }

    @Test
    void evictsTheLeastRecentlyUsedName() throws IOException {
        resolveWith("10.0.0.1");
        for (int i = 0; i < HostResolver.MAX_NAMES; i++) {
            assertThat(resolver.problem("other" + i)).isEmpty();
        }

        assertThatThrownBy(() -> resolveWith(UNKNOWN)).isInstanceOf(UnknownHostException.class);
    }

    @Test
    void literalsNeedNoLookupAndKeepOnlyALinkLocalScope() throws IOException {
        assertThat(resolve("10.0.0.1", LONG)).isEqualTo("10.0.0.1");
        assertThat(resolve("fd00::1%absent0", LONG)).isEqualTo("fd00:0:0:0:0:0:0:1");
        assertThat(resolve("fe80::1%1", LONG)).isEqualTo("fe80:0:0:0:0:0:0:1%1");
        assertThat(lookups).hasValue(0);
    }
}
