package kvstore.production.s3;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.URI;
import java.nio.channels.UnresolvedAddressException;
import java.nio.file.NoSuchFileException;
import java.security.cert.CertificateException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.ApiCallAttemptTimeoutException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.SdkHttpResponse;

/** Decides which of the SDK's exceptions are retried, and translates them into messages with a suggested action. */
final class Failures {
    /** The error code that {@link ResultCheck} gives to a response of another kind of server. */
    static final String NOT_S3 = "NotS3";

    private static final Set<Integer> RETRYABLE_STATUSES = Set.of(408, 429, 500, 502, 503, 504);

    /** Error codes for requests that were too slow or were corrupted in transit. */
    private static final Set<String> RETRYABLE_CODES = Set.of(
            "RequestTimeout",
            "BadDigest",
            "XAmzContentSHA256Mismatch",
            "IncompleteBody",
            "InternalError",
            "OperationAborted",
            "SlowDown");

    /** An error in a response with status 200 is retried unless it has one of these codes. */
    private static final Set<String> PERMANENT_CODES = Set.of(
            NOT_S3,
            "AccessDenied",
            "EntityTooSmall",
            "InvalidPart",
            "InvalidPartOrder",
            "NoSuchBucket",
            "NoSuchKey",
            "NoSuchUpload");

    private static final int PROXY_AUTHENTICATION_REQUIRED = 407;

    /** Amazon's explanation of a denial quotes two ARNs before the reason. */
    private static final int MAX_DESCRIPTION_LENGTH = 1000;

    private final S3Account account;
    private final String bucket;
    private final URI uri;
    private final Optional<HttpsProxy> proxy;

    Failures(S3Account account, String bucket) {
        this.account = account;
        this.bucket = bucket;
        this.uri = account.uriOf(bucket);
        this.proxy = account.proxyFor(uri);
    }

    /** Every request of a {@link Bucket} is safe to repeat. */
    static boolean isRetryable(Throwable failure) {
        if (failure instanceof AwsServiceException refusal) {
            return refusal.statusCode() / 100 == 2
                    ? !PERMANENT_CODES.contains(code(refusal))
                    : RETRYABLE_STATUSES.contains(refusal.statusCode()) || RETRYABLE_CODES.contains(code(refusal));
        }
        return !isCausedBy(failure, CertificateException.class)
                && !Thread.currentThread().isInterrupted();
    }

    /** Returns the exception to report: a {@link NoSuchFileException} if the object or upload does not exist. */
    IOException explained(SdkException failure, String method, String object) {
        IOException explained;
        if (failure instanceof AwsServiceException refusal) {
            explained = code(refusal).matches("NoSuchKey|NoSuchUpload")
                    ? new NoSuchFileException(object)
                    : new IOException(refused(refusal, method + " of " + object));
        } else if (Thread.currentThread().isInterrupted()) {
            explained = new InterruptedIOException("interrupted before the object store answered");
        } else {
            explained = new IOException(unreachable(failure));
        }
        explained.initCause(failure);
        return explained;
    }

    /** Returns the message for a response that does not follow the S3 protocol. */
    String notS3() {
        return "the server does not answer as an S3 store does; check " + account.endpointVariable();
    }

    private String refused(AwsServiceException refusal, String request) {
        if (refusal.statusCode() == PROXY_AUTHENTICATION_REQUIRED) {
            return "the proxy requires a valid user and password; set "
                    + proxy.map(HttpsProxy::variable).orElse("HTTPS_PROXY") + "=http://user:password@host:port";
        }
        if (isRetryable(refusal)) {
            return "the object store has failed " + S3Clients.ATTEMPTS + " times, most recently with "
                    + describe(refusal) + "; try again later";
        }
        SdkHttpResponse response = refusal.awsErrorDetails().sdkHttpResponse();
        Optional<String> region =
                response.firstMatchingHeader("x-amz-bucket-region").filter(name -> !name.equals(account.region()));
        if (region.isPresent()) {
            return "the bucket " + bucket + " is in another region; set AWS_REGION=" + printable(region.get());
        }
        return switch (code(refusal)) {
            case NOT_S3 -> notS3();
            case "NoSuchBucket" ->
                "the object store has no bucket " + bucket + "; create it, or check " + account.endpointVariable();
            case "InvalidAccessKeyId" ->
                "the object store does not know this key; check AWS_ACCESS_KEY_ID and " + account.endpointVariable();
            case "SignatureDoesNotMatch" -> "the object store refuses the signature; check AWS_SECRET_ACCESS_KEY";
            case "ExpiredToken", "InvalidToken" ->
                "the object store refuses AWS_SESSION_TOKEN; get a new one, or unset it";
            case "RequestTimeTooSkewed" ->
                "this machine's clock differs too much from that of the object store"
                        + response.firstMatchingHeader("Date")
                                .map(date -> ", which has " + printable(date))
                                .orElse("")
                        + "; set the clock";
            case "AuthorizationHeaderMalformed", "PermanentRedirect" ->
                "the object store expects another region (" + describe(refusal) + "); check AWS_REGION";
            case "SecondLevelDomainForbidden", "PathStyleDomainForbidden" ->
                "the object store rejects path-style requests; set KV_S3_ADDRESSING_STYLE=virtual";
            case "AccessDenied" ->
                "the object store denies " + request + " (" + describe(refusal) + "); the key needs the rights to list,"
                        + " get, put, delete and abort uploads there, and to use the bucket's KMS key if it has one";
            default ->
                "the object store answers " + request + " with " + describe(refusal)
                        + (code(refusal).isEmpty() ? "; check " + account.endpointVariable() : "");
        };
    }

    private String unreachable(SdkException failure) {
        if (isCausedBy(failure, CertificateException.class)) {
            return "the certificate of " + uri.getAuthority() + " is not trusted (" + reason(failure) + "); check "
                    + account.endpointVariable()
                    + ", or set AWS_CA_BUNDLE to a PEM file with the certificate of its CA";
        }
        return "cannot reach the object store at " + uri.getAuthority()
                + proxy.map(via -> " through the proxy " + via).orElse("")
                + " (" + reason(failure) + "); check " + account.endpointVariable()
                + proxy.map(via -> ", " + via.variable() + ", NO_PROXY").orElse("") + " and the network";
    }

    /** The exceptions of the JDK's HTTP client often have no message. */
    private static String reason(SdkException failure) {
        if (failure instanceof ApiCallAttemptTimeoutException) {
            return "no answer in time";
        }
        if (isCausedBy(failure, UnresolvedAddressException.class)) {
            return "unknown host";
        }
        Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
        return printable(Objects.requireNonNullElse(
                cause.getMessage(), cause instanceof ConnectException ? "no connection" : cause.toString()));
    }

    private static String code(AwsServiceException refusal) {
        return Objects.requireNonNullElse(refusal.awsErrorDetails().errorCode(), "");
    }

    /** Returns the status, code and message that the object store sent. */
    private static String describe(AwsServiceException refusal) {
        String message = refusal.awsErrorDetails().errorMessage();
        return printable(("status " + refusal.statusCode() + " " + code(refusal)).strip()
                + (message == null ? "" : ": " + message));
    }

    private static String printable(String text) {
        return text.substring(0, Math.min(text.length(), MAX_DESCRIPTION_LENGTH))
                .replaceAll("\\p{Cc}", " ");
    }

    private static boolean isCausedBy(Throwable failure, Class<? extends Throwable> kind) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).anyMatch(kind::isInstance);
    }
}
