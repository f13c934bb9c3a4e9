package kvstore.production.s3;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.channels.UnresolvedAddressException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import kvstore.cluster.contacts.RetryDelay;
import kvstore.net.link.HttpClients;

/**
 * Sends requests to a bucket, and retries transient failures with exponential backoff. Every request is safe to repeat.
 */
final class RetryingSender {
    static final int ATTEMPTS = 7;

    /** A connection that is slower than this counts as broken. */
    private static final long MIN_BYTES_PER_MILLI = 100;

    /**
     * A long-running request gets this many times the usual timeout, which makes 15 minutes. Not all stores send
     * keep-alive bytes.
     */
    private static final int LONG_RUNNING_FACTOR = 30;

    private static final int PROXY_AUTHENTICATION_REQUIRED = 407;

    private final HttpClient http;
    private final Optional<HttpsProxy> proxy;
    private final S3Account account;
    private final String bucket;
    private final URI uri;
    private final RetryPolicy policy;

    /**
     * Timeout and backoff settings.
     *
     * @param answer the timeout for the complete response to a small request
     * @param firstPause the delay before the first retry, which doubles with each further retry
     */
    record RetryPolicy(Duration answer, Duration firstPause) {
        static final RetryPolicy DEFAULT = new RetryPolicy(Duration.ofSeconds(30), Duration.ofMillis(250));
    }

    RetryingSender(S3Account account, String bucket, RetryPolicy policy) {
        this.account = account;
        this.bucket = bucket;
        this.uri = account.uriOf(bucket);
        this.policy = policy;
        this.proxy = account.proxyFor(uri);
        this.http = HttpClients.open(account.caBundleFor(uri), proxy.map(HttpsProxy::address));
    }

    /** Returns the response to a request that succeeded. */
    HttpResponse<byte[]> send(Request request) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                HttpResponse<byte[]> answer = sendOnce(request);
                if (answer.statusCode() == PROXY_AUTHENTICATION_REQUIRED) {
                    throw new IOException("the proxy requires a valid user and password; set "
                            + proxy.map(HttpsProxy::variable).orElse("HTTPS_PROXY")
                            + "=http://user:password@host:port");
                }
                Optional<ErrorResponse> refusal = ErrorResponse.in(request, answer);
                if (refusal.isEmpty()) {
                    return answer;
                }
                if (!refusal.get().isRetryable()) {
                    throw refusal.get().explained(request, bucket, account);
                }
                if (attempt == ATTEMPTS) {
                    throw new IOException("the object store has failed " + ATTEMPTS + " times, most recently with "
                            + refusal.get() + "; try again later");
                }
            } catch (ExecutionException | TimeoutException e) {
                if (isCausedBy(e, CertificateException.class)) {
                    throw new IOException(
                            "the certificate of " + uri.getAuthority() + " is not trusted (" + reason(e) + "); check "
                                    + account.endpointVariable()
                                    + ", or set AWS_CA_BUNDLE to a PEM file with the certificate of its CA",
                            e);
                }
                if (attempt == ATTEMPTS) {
                    throw unreachable(e);
                }
            }
            RetryDelay.millis(policy.firstPause().toMillis() << (attempt - 1), "the object store was asked again");
        }
    }

    /** Returns the exception for a response that does not follow the S3 protocol. */
    IOException noObjectStore() {
        return new IOException("the server does not answer as an S3 store does; check " + account.endpointVariable());
    }

    private IOException unreachable(Exception cause) {
        String route = proxy.map(via -> " through the proxy " + via).orElse("");
        String settings = account.endpointVariable()
                + proxy.map(via -> ", " + via.variable() + ", NO_PROXY").orElse("");
        return new IOException(
                "cannot reach the object store at " + uri.getAuthority() + route + " (" + reason(cause) + "); check "
                        + settings + " and the network",
                cause);
    }

    /** Enforces the timeout itself, because that of {@link HttpClient} covers only the headers of the response. */
    private HttpResponse<byte[]> sendOnce(Request request)
            throws ExecutionException, TimeoutException, InterruptedIOException {
        HttpRequest.Builder signed = request.signed(account, uri);
        // HttpClient sends this header only to the proxy, with CONNECT.
        proxy.flatMap(HttpsProxy::authorization).ifPresent(value -> signed.header("Proxy-Authorization", value));
        long timeoutMillis =
                policy.answer().toMillis() * (request.deferredResult().isPresent() ? LONG_RUNNING_FACTOR : 1)
                        + request.bytes() / MIN_BYTES_PER_MILLI;
        CompletableFuture<HttpResponse<byte[]>> answer =
                http.sendAsync(signed.build(), HttpResponse.BodyHandlers.ofByteArray());
        try {
            return answer.get(timeoutMillis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted before the object store answered");
        } finally {
            answer.cancel(true); // closes the connection unless the response is complete
        }
    }

    /** Describes a failure. The exceptions of {@link HttpClient} often have no message. */
    private static String reason(Exception failure) {
        if (failure instanceof TimeoutException) {
            return "no answer in time";
        }
        if (isCausedBy(failure, UnresolvedAddressException.class)) {
            return "unknown host";
        }
        Throwable cause = failure.getCause() == null ? failure : failure.getCause();
        if (cause.getMessage() != null) {
            return cause.getMessage();
        }
        return cause instanceof ConnectException ? "no connection" : cause.toString();
    }

    private static boolean isCausedBy(Throwable failure, Class<? extends Throwable> kind) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (kind.isInstance(cause)) {
                return true;
            }
        }
        return false;
    }
}
