package kvstore.production.s3;

import java.io.ByteArrayInputStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.utils.http.SdkHttpUtils;

/** One request to a bucket. The body is held in memory so that the request can be retried. */
final class Request {
    private static final AwsV4HttpSigner SIGNER = AwsV4HttpSigner.create();

    private final String method;
    private final String key;
    private final Map<String, String> parameters = new TreeMap<>();
    private final Map<String, String> headers = new TreeMap<>();
    private byte[] body = new byte[0];
    private int answerBytes;
    private Optional<String> deferredResult = Optional.empty();

    /** @param key the object key; empty for the bucket itself */
    Request(String method, String key) {
        this.method = method;
        this.key = key;
    }

    Request parameter(String name, String value) {
        parameters.put(name, value);
        return this;
    }

    /** Requests a byte range of the object. */
    Request range(long position, int length) {
        headers.put("Range", "bytes=" + position + "-" + (position + length - 1));
        answerBytes = length;
        return this;
    }

    /** Sets the body without copying it. Adds an MD5, because some stores do not verify the signature's SHA-256. */
    Request body(byte[] content) {
        body = content;
        try {
            byte[] md5 = MessageDigest.getInstance("MD5").digest(content);
            headers.put("Content-MD5", Base64.getEncoder().encodeToString(md5));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has MD5", e);
        }
        return this;
    }

    /**
     * Marks a long-running request. The store may take minutes, and may send status 200 before it knows the outcome, so
     * only a complete result document proves success.
     *
     * @param root a regular expression for the name of that document's root element
     */
    Request deferredResult(String root) {
        deferredResult = Optional.of(root);
        return this;
    }

    Optional<String> deferredResult() {
        return deferredResult;
    }

    /** Returns whether the body of a successful response is the content of an object, which must not be interpreted. */
    boolean readsContent() {
        return answerBytes > 0;
    }

    String method() {
        return method;
    }

    String key() {
        return key;
    }

    /** Returns the approximate size of the request and response together. */
    long bytes() {
        return (long) body.length + answerBytes;
    }

    /** Returns the HTTP request, with a signature that is valid for some minutes from now. */
    HttpRequest.Builder signed(S3Account account, URI bucket) {
        SdkHttpRequest.Builder plain = SdkHttpRequest.builder()
                .method(SdkHttpMethod.fromValue(method))
                .uri(URI.create(bucket + "/" + SdkHttpUtils.urlEncodeIgnoreSlashes(key)));
        parameters.forEach(plain::putRawQueryParameter);
        headers.forEach(plain::putHeader);
        SdkHttpRequest signed = SIGNER.sign(request -> request.identity(account.key())
                        .request(plain.build())
                        .payload(() -> new ByteArrayInputStream(body))
                        .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, "s3")
                        .putProperty(AwsV4HttpSigner.REGION_NAME, account.region())
                        .putProperty(AwsV4HttpSigner.DOUBLE_URL_ENCODE, false)
                        .putProperty(AwsV4HttpSigner.NORMALIZE_PATH, false))
                .request();
        HttpRequest.Builder http = HttpRequest.newBuilder(signed.getUri())
                .method(
                        method,
                        body.length == 0
                                ? HttpRequest.BodyPublishers.noBody()
                                : HttpRequest.BodyPublishers.ofByteArray(body));
        signed.forEachHeader((name, values) -> {
            if (!name.equalsIgnoreCase("Host") && !name.equalsIgnoreCase("Content-Length")) { // the JDK sets these
                values.forEach(value -> http.header(name, value));
            }
        });
        return http;
    }
}
