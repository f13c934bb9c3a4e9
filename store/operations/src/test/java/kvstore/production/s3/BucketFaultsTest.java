package kvstore.production.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import kvstore.io.ReadFile;
import kvstore.ports.FreePorts;
import kvstore.repeat.LongTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a client does when the object store refuses, fails or hangs. */
@Timeout(300)
@LongTest
class BucketFaultsTest {
    private static final byte[] CONTENT = "apples".getBytes(UTF_8);
    private static final String BEGUN =
            "<InitiateMultipartUploadResult><UploadId>7</UploadId></InitiateMultipartUploadResult>";

    private static final String COMPLETION = "POST shop/a?uploadId=7";
    private static final String COMPLETED = "\n  <?xml version=\"1.0\"?>\n  <CompleteMultipartUploadResult/>";

    private final MockStore store = new MockStore();
    private final Bucket bucket = store.bucket();

    BucketFaultsTest() throws IOException {}

    @AfterEach
    void stop() {
        store.close();
    }

    @ParameterizedTest
    @CsvSource({
        "403, InvalidAccessKeyId, check AWS_ACCESS_KEY_ID",
        "403, SignatureDoesNotMatch, check AWS_SECRET_ACCESS_KEY",
        "400, ExpiredToken, refuses AWS_SESSION_TOKEN",
        "404, NoSuchBucket, has no bucket backups",
        "403, RequestTimeTooSkewed, GMT; set the clock",
        "400, AuthorizationHeaderMalformed, check AWS_REGION",
        "403, AccessDenied, denies PUT of s3://backups/shop/a",
        "403, SecondLevelDomainForbidden, set KV_S3_ADDRESSING_STYLE=virtual",
        "200, AccessDenied, denies PUT of s3://backups/shop/a",
        "400, SomethingNew, status 400 SomethingNew: as the test wants"
    })
    void aRefusalIsExplainedAndNotRepeated(int status, String code, String advice) {
        store.fault((request, exchange) -> MockStore.refuse(exchange, status, code));

        assertThatThrownBy(() -> bucket.put("a", CONTENT)).hasMessageContaining(advice);
        assertThat(store.requests()).hasSize(1);
    }

    @Test
    void theRegionOfTheBucketIsNamed() {
        store.fault((request, exchange) -> {
            exchange.getResponseHeaders().set("x-amz-bucket-region", "eu-north-1");
            return MockStore.refuse(exchange, 301, "PermanentRedirect");
        });

        assertThatThrownBy(() -> bucket.list("")).hasMessageContaining("set AWS_REGION=eu-north-1");
    }

    @ParameterizedTest
    @CsvSource({"503, SlowDown", "500, InternalError", "429, TooMany", "400, BadDigest", "200, ServiceUnavailable"})
    void aFailureThatPassesIsNotNoticed(int status, String code) throws IOException {
        AtomicInteger failures = new AtomicInteger(3);
        store.fault((request, exchange) -> failures.getAndDecrement() > 0 && MockStore.refuse(exchange, status, code));

        bucket.put("a", CONTENT);

        assertThat(bucket.read("a", 0, CONTENT.length)).isEqualTo(CONTENT);
    }

    @Test
    void aFailureThatStaysEndsTheAttempts() {
        store.fault((request, exchange) -> MockStore.refuse(exchange, 503, "SlowDown"));

        assertThatThrownBy(() -> bucket.put("a", CONTENT))
                .hasMessageContaining("most recently with status 503 SlowDown");
        assertThat(store.requests()).hasSize(RetryingSender.ATTEMPTS);
    }

    @Test
    void anAnswerThatIsCutOffIsAskedForAgain() throws IOException {
        bucket.put("a", CONTENT);
        AtomicInteger failures = new AtomicInteger(2);
        store.fault((request, exchange) -> {
            if (failures.getAndDecrement() <= 0) {
                return false;
            }
            exchange.sendResponseHeaders(206, CONTENT.length);
            exchange.getResponseBody().write(CONTENT, 0, 2);
            exchange.getResponseBody().flush();
            throw new IOException("as the test wants");
        });

        assertThat(bucket.read("a", 0, CONTENT.length)).isEqualTo(CONTENT);
    }

    @Test
    void stalledResponseTimesOut() {
        store.fault((request, exchange) -> {
            exchange.sendResponseHeaders(206, CONTENT.length);
            exchange.getResponseBody().flush();
            new CountDownLatch(1).await(); // blocks until the mock store is closed
            return true;
        });
        Bucket impatient = MockStore.bucket(store.variables(), Duration.ofMillis(100));

        assertThatThrownBy(() -> impatient.read("a", 0, CONTENT.length)).hasMessageContaining("no answer in time");
    }

    @Test
    void aStoreThatCannotBeReachedIsNamed() throws IOException {
        String nobody = "127.0.0.1:" + FreePorts.one();

        assertThatThrownBy(() -> with("AWS_ENDPOINT_URL", "http://" + nobody).list(""))
                .hasMessageContaining("cannot reach the object store at " + nobody);
    }

    @Test
    void thePageOfAnotherServerIsNotTakenForAnEmptyList() {
        store.fault((request, exchange) -> MockStore.send(exchange, 200, "<html>Welcome</html>"));

        assertThatThrownBy(() -> bucket.list("")).hasMessageContaining("does not answer as an S3 store does");
    }

    @Test
    void aListHasAllItsPages() throws IOException {
        for (int i = 0; i < 12; i++) {
            bucket.put("files/" + i, CONTENT);
        }

        assertThat(bucket.list("files/")).hasSize(12);
    }

    @Test
    void aSessionTokenIsSentAndSigned() throws IOException {
        AtomicReference<String> seen = new AtomicReference<>("");
        store.fault((request, exchange) -> {
            seen.set(exchange.getRequestHeaders().getFirst("X-Amz-Security-Token") + " "
                    + exchange.getRequestHeaders().getFirst("Authorization"));
            return false;
        });

        with("AWS_SESSION_TOKEN", "token").put("a", CONTENT);

        assertThat(seen.get()).startsWith("token ").contains("x-amz-security-token");
    }

    @Test
    void anUploadThatFailsAfterStatus200IsAborted() {
        store.fault((request, exchange) -> {
            exchange.getResponseHeaders().set("ETag", "\"1\"");
            return request.equals("POST shop/a?uploadId=7")
                    ? MockStore.refuse(exchange, 200, "InvalidPart")
                    : MockStore.send(exchange, 200, BEGUN);
        });

        assertThatThrownBy(() -> bucket.put("a", zeros(Bucket.PART_BYTES + 1L))).hasMessageContaining("InvalidPart");
        assertThat(store.requests()).endsWith("DELETE shop/a?uploadId=7");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<Error><Code>ServiceUnavailable</Code></Error>",
                "  <?xml version=\"1.0\"?><Error><Code>SomethingNew</Code></Error>",
                "",
                "   ",
                "<CompleteMultipartUploadResult><Key>"
            })
    void completionWithStatus200IsRetriedUntilItHasAResult(String firstBody) throws IOException {
        respondToCompletions(firstBody, COMPLETED);

        uploadInParts();

        assertThat(store.requests()).filteredOn(COMPLETION::equals).hasSize(2);
    }

    @Test
    void completionThatNeverHasAResultFailsTheUpload() {
        respondToCompletions("", "");

        assertThatThrownBy(this::uploadInParts).hasMessageContaining("most recently with status 200 without a result");
        assertThat(store.requests()).endsWith("DELETE shop/a?uploadId=7");
    }

    @Test
    void completionMayTakeLongerThanOtherRequests() throws IOException {
        Duration defaultTimeout = Duration.ofSeconds(1);
        store.fault((request, exchange) -> {
            var unused = new CountDownLatch(1).await(2 * defaultTimeout.toMillis(), TimeUnit.MILLISECONDS);
            return MockStore.send(exchange, 200, COMPLETED);
        });

        sender(defaultTimeout).send(new Request("POST", "shop/a").deferredResult("CompleteMultipartUploadResult"));

        assertThat(store.requests()).hasSize(1);
    }

    @Test
    void objectThatLooksLikeAnErrorIsReadAsData() throws IOException {
        byte[] content = "<Error><Code>InternalError</Code></Error>".getBytes(UTF_8);
        bucket.put("a", content);

        assertThat(bucket.read("a", 0, content.length)).isEqualTo(content);
    }

    @Test
    void errorNamesTheEndpointVariableInEffect() {
        store.fault((request, exchange) -> MockStore.refuse(exchange, 404, "NoSuchBucket"));
        Bucket specific = with("AWS_ENDPOINT_URL_S3", store.variables().getOrDefault("AWS_ENDPOINT_URL", ""));

        assertThatThrownBy(() -> specific.list("")).hasMessageEndingWith("check AWS_ENDPOINT_URL_S3");
    }

    @Test
    void aFileWithTooManyPartsIsRefusedBeforeAnythingIsSent() {
        assertThatThrownBy(() -> bucket.put("a", zeros(200L << 30))).hasMessageContaining("too large");
        assertThat(store.requests()).isEmpty();
    }

    private void respondToCompletions(String firstBody, String laterBody) {
        AtomicReference<String> next = new AtomicReference<>(firstBody);
        store.fault((request, exchange) -> {
            exchange.getResponseHeaders().set("ETag", "\"1\"");
            return MockStore.send(exchange, 200, request.equals(COMPLETION) ? next.getAndSet(laterBody) : BEGUN);
        });
    }

    private void uploadInParts() throws IOException {
        new Upload(sender(Duration.ofMinutes(2)), "shop/a", 1).send(zeros(2));
    }

    private RetryingSender sender(Duration timeout) {
        return new RetryingSender(
                new S3Account(store.variables()),
                "backups",
                new RetryingSender.RetryPolicy(timeout, Duration.ofMillis(1)));
    }

    private Bucket with(String variable, String value) {
        Map<String, String> variables = new HashMap<>(store.variables());
        variables.put(variable, value);
        return MockStore.bucket(variables, Duration.ofMinutes(2));
    }

    private static ReadFile zeros(long size) {
        return new ReadFile() {
            @Override
            public void read(long position, byte[] bytes, int offset, int length) {
                Arrays.fill(bytes, offset, offset + length, (byte) 0);
            }

            @Override
            public long size() {
                return size;
            }

            @Override
            public void close() {}
        };
    }
}
