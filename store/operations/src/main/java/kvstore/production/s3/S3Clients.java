package kvstore.production.s3;

import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import kvstore.net.http.HttpClients;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.endpoints.Endpoint;
import software.amazon.awssdk.endpoints.EndpointUrl;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.DefaultRetryStrategy;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.retries.api.RetryStrategy;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.auth.scheme.S3AuthSchemeProvider;

/**
 * Configures the SDK's client. Every source of settings is explicit: the SDK's defaults read system properties and
 * {@code ~/.aws}, and query the instance metadata service for credentials, the region and the defaults mode.
 */
final class S3Clients {
    static final int ATTEMPTS = 7;

    private S3Clients() {}

    /** @param firstPause the delay before the first retry, which doubles with each further retry */
    static S3Client open(S3Account account, String bucket, Duration firstPause) {
        URI uri = account.uriOf(bucket);
        Optional<HttpsProxy> proxy = account.proxyFor(uri);
        ProfileFile noProfiles = ProfileFile.aggregator().build();
        return buildWithoutProfiles(S3Client.builder()
                .credentialsProvider(StaticCredentialsProvider.create(account.key()))
                .authSchemeProvider(S3AuthSchemeProvider.defaultProvider())
                .region(Region.of(account.region()))
                .defaultsMode(DefaultsMode.STANDARD)
                .dualstackEnabled(false)
                .fipsEnabled(false)
                .endpointOverride(uri)
                // The SDK's rules give some bucket names another host and another kind of signature.
                .endpointProvider(parameters -> CompletableFuture.completedFuture(
                        Endpoint.builder().endpointUrl(EndpointUrl.fromUri(uri)).build()))
                .httpClient(new JdkTransport(
                        HttpClients.open(account.caBundleFor(uri), proxy.map(HttpsProxy::address)),
                        proxy.flatMap(HttpsProxy::authorization)))
                // Many stores reject trailing checksums and chunked encoding. Uploads carry Content-MD5 instead.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false)
                        .expectContinueEnabled(false)
                        .useArnRegionEnabled(false)
                        .multiRegionEnabled(false)
                        .profileFile(noProfiles))
                .overrideConfiguration(client -> client.defaultProfileFile(noProfiles)
                        .retryStrategy(retries(firstPause))
                        .addExecutionInterceptor(new ResultCheck())));
    }

    /**
     * The SDK parses the user's profile files even when it is given others, and fails if they are malformed. It skips
     * a path that is not a regular file, and only system properties can supply one.
     */
    private static synchronized S3Client buildWithoutProfiles(S3ClientBuilder builder) {
        Map<String, Optional<String>> previous = new HashMap<>();
        for (String property : List.of("aws.configFile", "aws.sharedCredentialsFile")) {
            previous.put(property, Optional.ofNullable(System.setProperty(property, ".")));
        }
        try {
            return builder.build();
        } finally {
            previous.forEach((property, value) -> value.ifPresentOrElse(
                    path -> System.setProperty(property, path), () -> System.clearProperty(property)));
        }
    }

    private static RetryStrategy retries(Duration firstPause) {
        BackoffStrategy backoff = BackoffStrategy.exponentialDelayWithoutJitter(firstPause, Duration.ofMinutes(1));
        return DefaultRetryStrategy.standardStrategyBuilder()
                .useClientDefaults(false)
                .retryOnException(Failures::isRetryable)
                .maxAttempts(ATTEMPTS)
                .backoffStrategy(backoff)
                .throttlingBackoffStrategy(backoff)
                .circuitBreakerEnabled(false)
                .build();
    }
}
