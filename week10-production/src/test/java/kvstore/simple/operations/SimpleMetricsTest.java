package kvstore.simple.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kvstore.simple.operations.Histogram.INFINITE;
import static kvstore.simple.operations.Stores.send;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.LongStream;
import kvstore.simple.server.Handler;
import kvstore.simple.server.Reply;
import org.junit.jupiter.api.Test;

class SimpleMetricsTest {
    private final Histogram histogram = new Histogram(10, 100, INFINITE);
    private final AtomicLong nanos = new AtomicLong(7_000_000_000L);

    @Test
    void valueIsCountedInTheFirstBucketThatHoldsIt() {
        LongStream.of(0, 10, 11, 100, 101, 5000).forEach(histogram::record);

        assertThat(LongStream.of(10, 100, INFINITE).map(histogram::countUpTo)).containsExactly(2L, 4L, 6L);
    }

    @Test
    void sumAddsTheValuesRatherThanTheirBounds() {
        LongStream.of(3, 40, 500).forEach(histogram::record);

        assertThat(histogram.sum()).isEqualTo(543);
    }

    @Test
    void p99IgnoresOneSlowValueOfAHundredButNotTwo() {
        LongStream.range(0, 99).forEach(i -> histogram.record(5));
        histogram.record(50);
        assertThat(histogram.percentile(99)).isEqualTo(10);

        histogram.record(50);
        assertThat(histogram.percentile(99)).isEqualTo(100);
    }

    @Test
    void percentileOfFewValuesIsRoundedUp() {
        LongStream.of(5, 50, 500).forEach(histogram::record);

        assertThat(histogram.percentile(50)).isEqualTo(100);
        assertThat(histogram.percentile(99)).isEqualTo(INFINITE);
    }

    @Test
    void percentileOfNoValuesIsZero() {
        assertThat(histogram.percentile(99)).isZero();
    }

    @Test
    void commandsAreCountedByNameAndKeepTheirReplies() throws IOException {
        Metrics metrics = new Metrics(command -> new Reply.Int(7), nanos::get);

        for (String name : List.of("get", "GET", "SET")) {
            assertThat(send(metrics, name)).isEqualTo(new Reply.Int(7));
        }

        assertThat(info(metrics)).contains("commands_GET:2", "commands_SET:1", "errors:0");
    }

    @Test
    void latencyIsTheTimeInTheNextHandlerInMicroseconds() throws IOException {
        Metrics metrics = taking(700_000, command -> Reply.ok());

        send(metrics, "GET");

        assertThat(info(metrics)).contains("latency_p99_micros:1000");
        assertThat(metrics.prometheus().lines())
                .contains(
                        "store_latency_seconds_bucket{le=\"0.0005\"} 0",
                        "store_latency_seconds_bucket{le=\"0.001\"} 1",
                        "store_latency_seconds_bucket{le=\"+Inf\"} 1",
                        "store_latency_seconds_sum 0.0007");
    }

    @Test
    void failureReplyIsCountedAsAnError() throws IOException {
        Metrics metrics = new Metrics(command -> new Reply.Failure("TRYAGAIN"), nanos::get);

        send(metrics, "SET");

        assertThat(info(metrics)).contains("commands_SET:1", "errors:1");
    }

    @Test
    void exceptionIsCountedTimedAndRethrown() throws IOException {
        for (Handler failing : List.<Handler>of(
                command -> {
                    throw new IOException("failed");
                },
                command -> {
                    throw new IllegalArgumentException("failed");
                })) {
            Metrics metrics = taking(700_000, failing);

            assertThatThrownBy(() -> send(metrics, "SET")).hasMessage("failed");

            assertThat(info(metrics)).contains("commands_SET:1", "errors:1", "latency_p99_micros:1000");
        }
    }

    @Test
    void unknownNamesShareOneLabel() throws IOException {
        Metrics metrics = new Metrics(command -> Reply.ok(), nanos::get);

        send(metrics, "GTE");
        send(metrics, "\"}");

        assertThat(metrics.prometheus().lines().filter(line -> line.startsWith("store_commands_total")))
                .containsExactly("store_commands_total{command=\"other\"} 2");
    }

    @Test
    void commandRunsWithoutTheLock() throws IOException {
        AtomicReference<Metrics> metrics = new AtomicReference<>();
        metrics.set(new Metrics(command -> new Reply.Status("locked=" + Thread.holdsLock(metrics.get())), nanos::get));

        assertThat(send(Objects.requireNonNull(metrics.get()), "GET")).isEqualTo(new Reply.Status("locked=false"));
    }

    private Metrics taking(long durationNanos, Handler next) {
        return new Metrics(
                command -> {
                    nanos.addAndGet(durationNanos);
                    return next.handle(command);
                },
                nanos::get);
    }

    private static List<String> info(Metrics metrics) throws IOException {
        byte[] text = send(metrics, "INFO").as(Reply.Bulk.class).value();
        return new String(Objects.requireNonNull(text), UTF_8).lines().toList();
    }
}
