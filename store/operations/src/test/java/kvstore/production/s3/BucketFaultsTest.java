package kvstore.production.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.Headers;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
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
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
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
        "403, AccessDenied, AccessDenied: as the test wants",
        "403, AccessDenied, KMS key",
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
        assertThat(store.requests()).hasSize(S3Clients.ATTEMPTS);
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
    void foreignKeyWithAControlCharacterDoesNotBreakTheListing() throws IOException {
        bucket.put("a\u0001 b+c", CONTENT);

        assertThat(bucket.list("")).containsOnlyKeys("a\u0001 b+c");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "<NextContinuationToken/>"})
    void truncatedListingWithoutATokenIsAnError(String token) {
        store.fault((request, exchange) -> MockStore.send(
                exchange, 200, "<ListBucketResult><IsTruncated>true</IsTruncated>" + token + "</ListBucketResult>"));

        assertThatThrownBy(() -> bucket.list("")).hasMessageContaining("does not answer as an S3 store does");
    }

    @Test
    void uploadsCarryOnlyTheChecksumThatEveryStoreAccepts() throws IOException {
        List<Headers> uploads = new CopyOnWriteArrayList<>();
        store.fault((request, exchange) -> {
            if (request.startsWith("PUT")) {
                uploads.add(exchange.getRequestHeaders());
            }
            exchange.getResponseHeaders().set("ETag", "\"1\"");
            return MockStore.send(exchange, 200, request.equals(COMPLETION) ? COMPLETED : BEGUN);
        });

        bucket.put("a", zeros(1));
        uploadInParts();

        assertThat(uploads).hasSize(3).allSatisfy(headers -> {
            assertThat(headers.getFirst("Content-MD5")).isEqualTo("k7iFrf4NoInN9jSQT9WfcQ==");
            assertThat(headers.getFirst("Content-Length")).isEqualTo("1");
            assertThat(headers.keySet()).noneMatch(name -> name.matches("(?i).*(checksum|trailer|encoding).*"));
        });
    }

    @Test
    void completionWhoseResponseWasLostSucceedsIfTheObjectExists() throws IOException {
        store.fault((request, exchange) -> {
            exchange.getResponseHeaders().set("ETag", "\"1\"");
            return request.equals(COMPLETION)
                    ? MockStore.refuse(exchange, 404, "NoSuchUpload")
                    : request.contains("?") && MockStore.send(exchange, 200, BEGUN);
        });
        assertThatThrownBy(this::uploadInParts).isInstanceOf(NoSuchFileException.class);

        bucket.put("a", new byte[2]);

        uploadInParts();
    }

    @Test
    void prefixWithAPercentSignIsListed() throws IOException {
        bucket.put("100%/a", CONTENT);

        assertThat(bucket.list("100%/")).containsOnlyKeys("a");
    }

    @Test
    void interruptEndsTheAttempts() {
        Thread caller = Thread.currentThread();
        store.fault((request, exchange) -> {
            caller.interrupt();
            new CountDownLatch(1).await(); // blocks until the mock store is closed
            return true;
        });

        assertThatThrownBy(() -> bucket.put("a", CONTENT)).isInstanceOf(InterruptedIOException.class);
        assertThat(Thread.interrupted()).isTrue();
        assertThat(store.requests()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "false, 404, Enabled, '', false",
        "true, 404, Enabled, '', true",
        "true, 403, Enabled, '', true",
        "true, 200, Enabled, '', false",
        "true, 200, Enabled, shop/, false",
        "true, 200, Enabled, other/, true",
        "true, 200, Disabled, '', true"
    })
    void deletedObjectsStayInAVersionedBucketUnlessARuleExpiresThem(
            boolean isVersioned, int rulesStatus, String ruleStatus, String prefix, boolean stay) throws IOException {
        String rules = """
                <LifecycleConfiguration><Rule><Status>%s</Status><Filter><Prefix>%s</Prefix></Filter>
                <NoncurrentVersionExpiration><NoncurrentDays>7</NoncurrentDays></NoncurrentVersionExpiration>
                </Rule></LifecycleConfiguration>""".formatted(ruleStatus, prefix);
        store.fault((request, exchange) -> {
            exchange.getResponseHeaders().set("x-amz-delete-marker", Boolean.toString(isVersioned));
            return request.contains("?lifecycle") && MockStore.send(exchange, rulesStatus, rules);
        });

        bucket.delete("a");

        assertThat(bucket.mayKeepDeletedObjects()).isEqualTo(stay);
    }

    @ParameterizedTest
    @CsvSource({
        "<Filter/>, <NewerNoncurrentVersions>3</NewerNoncurrentVersions>, true",
        "<Prefix>logs/</Prefix>, '', true",
        "<Prefix>shop/</Prefix>, '', false",
        "<Filter><ObjectSizeGreaterThan>1000000</ObjectSizeGreaterThan></Filter>, '', true",
        "<Filter><ObjectSizeLessThan>1000</ObjectSizeLessThan></Filter>, '', true",
        "<Filter><Tag><Key>a</Key><Value>b</Value></Tag></Filter>, '', true",
        "<Filter><And><Prefix>shop/</Prefix><Tag><Key>a</Key><Value>b</Value></Tag></And></Filter>, '', true",
        "<Filter><And><Prefix>shop/</Prefix><ObjectSizeLessThan>9</ObjectSizeLessThan></And></Filter>, '', true",
        "<Filter><And><Prefix>logs/</Prefix></And></Filter>, '', true",
        "<Filter><And><Prefix>shop/</Prefix><ObjectSizeGreaterThan>0</ObjectSizeGreaterThan></And></Filter>, '', false"
    })
    void ruleCountsOnlyIfItExpiresEveryDeletedObject(String scope, String kept, boolean stay) throws IOException {
        String rules = """
                <LifecycleConfiguration><Rule><Status>Enabled</Status>%s
                <NoncurrentVersionExpiration><NoncurrentDays>7</NoncurrentDays>%s</NoncurrentVersionExpiration>
                </Rule></LifecycleConfiguration>""".formatted(scope, kept);
        store.fault((request, exchange) -> {
            exchange.getResponseHeaders().set("x-amz-delete-marker", "true");
            return request.contains("?lifecycle") && MockStore.send(exchange, 200, rules);
        });

        bucket.delete("a");

        assertThat(bucket.mayKeepDeletedObjects()).isEqualTo(stay);
    }

    /** The SDK fails if it parses the malformed file or one of the settings. */
    @Test
    @ResourceLock(Resources.SYSTEM_PROPERTIES)
    void profilesAndSystemPropertiesOfTheSdkAreIgnored(@TempDir Path directory) throws IOException {
        String profile =
                Files.writeString(directory.resolve("config"), "[malformed").toString();
        Map<String, String> settings = Map.of(
                "aws.configFile", profile,
                "aws.sharedCredentialsFile", profile,
                "aws.defaultsMode", "malformed",
                "aws.retryMode", "malformed",
                "aws.endpointUrl", "mal formed",
                "aws.useFipsEndpoint", "malformed",
                "aws.requestChecksumCalculation", "malformed",
                "aws.accessKeyId", "other",
                "aws.secretAccessKey", "other",
                "aws.region", "other");
        AtomicReference<String> authorization = new AtomicReference<>("");
        store.fault((request, exchange) -> {
            authorization.set(exchange.getRequestHeaders().getFirst("Authorization"));
            return false;
        });
        settings.forEach(System::setProperty);
        try {
            store.bucket().put("a", CONTENT);
        } finally {
            settings.keySet().forEach(System::clearProperty);
        }

        assertThat(authorization.get()).containsPattern("Credential=key/\\d+/us-east-1/s3/");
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

        assertThatThrownBy(this::uploadInParts)
                .hasMessageContaining("most recently with status 200: the response has no result");
        assertThat(store.requests()).endsWith("DELETE shop/a?uploadId=7");
    }

    @Test
    void completionMayTakeLongerThanOtherRequests() throws IOException {
        Duration defaultTimeout = Duration.ofSeconds(1);
        store.fault((request, exchange) -> {
            if (!request.equals(COMPLETION)) {
                exchange.getResponseHeaders().set("ETag", "\"1\"");
                return MockStore.send(exchange, 200, BEGUN);
            }
            var _ = new CountDownLatch(1).await(2 * defaultTimeout.toMillis(), TimeUnit.MILLISECONDS);
            return MockStore.send(exchange, 200, COMPLETED);
        });

        MockStore.bucket(store.variables(), defaultTimeout).putInParts("a", zeros(2), 1);

        assertThat(store.requests()).filteredOn(COMPLETION::equals).hasSize(1);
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
        bucket.putInParts("a", zeros(2), 1);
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
